import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import zoobreak.Client;
import zoobreak.Zoobreak;
import zoobreak.ZoobreakTest;

class HostsTest {
    /** The JDK reads the property only at the first use of the network. */
    @ZoobreakTest(clients = 1, seeds = 1)
    void namesItsOwnHostsFile(Client me) throws Exception {
        Path hosts = Files.write(Files.createTempFile("hosts", ""), Collections.singleton("127.0.0.9 chosen.test"));
        System.setProperty("jdk.net.hosts.file", hosts.toString());
        Zoobreak.always("the file applies", InetAddress.getByName("chosen.test").getHostAddress().equals("127.0.0.9"));
    }
}

import java.io.File;
import java.nio.file.Files;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

public class TicketsTest {
    public static void main(String[] arguments) throws Exception {
        System.setProperty("zookeeper.preAllocSize", "64");
        System.setProperty("zookeeper.jmx.log4j.disable", "true");
        File data = Files.createTempDirectory("zookeeper").toFile();
        ZooKeeperServer server = new ZooKeeperServer(data, data, 2000);
        ServerCnxnFactory.createFactory(2181, 10).startup(server);
        CuratorFramework zk = CuratorFrameworkFactory.newClient("localhost:2181", new RetryNTimes(5, 500));
        zk.start();
        zk.create().forPath("/tickets");
        System.out.println("zoobreak: reachable the test begins");
        Tickets.open(zk);
        Tickets.issue(zk);
        System.exit(server.getZKDatabase().getNode("/tickets").getChildren().size() == 1 ? 0 : 1);
    }
}

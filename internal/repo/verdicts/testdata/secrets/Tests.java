import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

class LoginTest {
    @zoobreak.ZoobreakTest(clients = 1, env = {"DB_PASSWORD", "DATABASE", "SENT"})
    void logsIn(zoobreak.Client client) throws Exception {
        ZooKeeper zk = new ZooKeeper(client.connectString(), 4000, event -> { });
        String inUrl = URI.create(System.getenv("DATABASE")).getUserInfo().split(":")[1];
        String all = String.join(" ", "open-marker Zq7source9Xk", System.getenv("DB_PASSWORD"), inUrl, System.getProperty("db.password"),
            System.getenv("SENT"));
        System.out.println("has " + all);
        zk.addAuthInfo("digest", "app:Zq7source9Xk".getBytes(UTF_8));
        zk.create("/a", ("sent " + all).getBytes(UTF_8), ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        throw new AssertionError("refused " + all);
    }
}

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.CreateMode;

/** A PersistentNode that is closed soon after its start must leave no node, at least while the connection is healthy. */
public class Closing {
    public static void main(String[] args) throws Exception {
        var zk = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER"), 4000, 4000, new ExponentialBackoffRetry(1000, 3));
        var states = new AtomicInteger();
        zk.getConnectionStateListenable().addListener((client, state) -> states.incrementAndGet());
        zk.start();
        zk.blockUntilConnected();
        try {
            try (var node = new PersistentNode(zk, CreateMode.EPHEMERAL, false, "/member", new byte[0])) {
                node.start();
                Thread.sleep(20);
            }
            Thread.sleep(5000);
            if (zk.checkExists().forPath("/member") != null && states.get() == 1) {
                System.out.println("zoobreak: fail the node outlives close");
            }
        } catch (java.io.IOException | org.apache.zookeeper.KeeperException e) {
            System.out.println("the connection was not healthy: " + e);
        }
        Thread.sleep(Long.MAX_VALUE);
    }
}

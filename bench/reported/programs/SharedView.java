import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.shared.SharedValue;
import org.apache.curator.retry.RetryForever;

/** A SharedValue follows a node. */
public class SharedView {
    public static void main(String[] args) throws Exception {
        var zk = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER"), 4000, 4000, new RetryForever(500));
        zk.start();
        var value = new SharedValue(zk, "/config", "first".getBytes());
        value.start();
        while (true) {
            System.out.println("zoobreak: view /config " + new String(value.getValue()));
            Thread.sleep(500);
        }
    }
}

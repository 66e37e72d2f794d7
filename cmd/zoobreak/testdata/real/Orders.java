import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Places one order, and retries that blindly. The order is ephemeral, so an expiry would hide the mistake. */
public class Orders {
    public static void main(String[] args) throws Exception {
        ZooKeeper zk = new ZooKeeper(System.getenv("ZOOKEEPER"), 4000, event -> System.out.println(event.getState()));
        String name = "order" + System.getenv("ZOOBREAK_INSTANCE") + "-";
        for (boolean placed = false; true; Thread.sleep(200)) {
            try {
                placed = placed || place(zk, name);
                if (zk.getChildren("/", false).stream().filter(child -> child.startsWith(name)).count() > 1) {
                    System.out.println("zoobreak: fail placed twice");
                    return;
                }
            } catch (KeeperException.ConnectionLossException e) {
                retry();
            }
        }
    }

    static boolean place(ZooKeeper zk, String name) throws Exception {
        return zk.create("/" + name, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL) != null;
    }

    static void retry() {
        System.out.println("retrying");
    }
}

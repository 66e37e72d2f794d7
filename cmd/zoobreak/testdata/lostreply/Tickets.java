import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;

class Tickets {
    static void open(CuratorFramework zk) throws Exception {
        zk.setData().forPath("/tickets", "open".getBytes());
    }

    static void issue(CuratorFramework zk) throws Exception {
        zk.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/tickets/t");
    }
}

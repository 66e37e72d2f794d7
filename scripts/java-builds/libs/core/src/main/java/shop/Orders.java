package shop;

import org.apache.curator.framework.CuratorFramework;

/** The tests forbid the node /order, so a report must name the line that creates it. */
public class Orders {
    public static void place(CuratorFramework zk, String path) throws Exception {
        zk.checkExists().forPath(path);
        zk.create().forPath(path);
    }
}

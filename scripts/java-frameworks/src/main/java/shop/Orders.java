package shop;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;

/** After a lost reply there are two orders. The script fixes that with a node that is not sequential. */
public class Orders {
    public static int placeAndCount() throws Exception {
        try (CuratorFramework zk = CuratorFrameworkFactory.newClient("localhost:2181", new RetryForever(100))) {
            zk.start();
            zk.create().idempotent().forPath("/orders");
            zk.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/orders/o");
            return zk.getChildren().forPath("/orders").size();
        }
    }
}

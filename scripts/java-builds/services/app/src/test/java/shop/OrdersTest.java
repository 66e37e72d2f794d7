package shop;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import zoobreak.Always;
import zoobreak.Client;
import zoobreak.Tree;
import zoobreak.ZoobreakTest;

class OrdersTest {
    private CuratorFramework zk;

    @BeforeAll
    static void showVersion() {
        System.out.println("runs on Java " + System.getProperty("java.specification.version").replace("1.8", "8"));
    }

    @BeforeEach
    void connect(Client me) {
        zk = CuratorFrameworkFactory.newClient(me.connectString(), new RetryForever(500));
        zk.start();
    }

    @ZoobreakTest(clients = 1)
    void placesOrders() throws Exception {
        Orders.place(zk, "/order");
    }

    @ZoobreakTest(clients = 1, env = "JAVA_TOOL_OPTIONS=-Xshare:auto")
    void readsItsNode() throws Exception {
        Orders.place(zk, "/draft");
        assertNotNull(zk.checkExists().forPath("/draft"));
    }

    @Always
    void thereIsNoOrder(Tree tree) {
        assertFalse(tree.get("/order").exists());
    }
}

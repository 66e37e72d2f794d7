package shop

import kotlinx.coroutines.delay
import org.apache.curator.framework.CuratorFrameworkFactory
import org.apache.curator.retry.RetryForever
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertNotNull
import org.junit.jupiter.api.BeforeAll
import zoobreak.Always
import zoobreak.Client
import zoobreak.Tree
import zoobreak.ZoobreakTest

class OrdersTest(me: Client) {
    private val zk = CuratorFrameworkFactory.newClient(me.connectString(), RetryForever(500)).apply { start() }

    @ZoobreakTest(clients = 1)
    suspend fun placesOrders() {
        delay(100)
        Orders.place(zk, "/order")
    }

    @ZoobreakTest(clients = 1, env = ["JAVA_TOOL_OPTIONS=-Xshare:auto"])
    suspend fun readsItsNode() {
        Orders.place(zk, "/draft")
        assertNotNull(zk.checkExists().forPath("/draft"))
    }

    companion object {
        @JvmStatic
        @BeforeAll
        fun showVersion() = println("runs on Java " + System.getProperty("java.specification.version"))

        @Always
        fun `there is no order`(tree: Tree) = assertFalse(tree.get("/order").exists())
    }
}

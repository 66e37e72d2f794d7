import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.dubbo.common.URL;
import org.apache.dubbo.registry.Registry;
import org.apache.dubbo.registry.zookeeper.ZookeeperRegistry;
import org.apache.dubbo.remoting.zookeeper.curator.CuratorZookeeperTransporter;
import zoobreak.Client;
import zoobreak.Eventually;
import zoobreak.Tree;
import zoobreak.ZoobreakTest;

/** A provider that has registered is in the registry for as long as it runs. */
class RegistryTest {
    @ZoobreakTest(clients = 1)
    void provider(Client me) throws InterruptedException {
        Registry registry = connect(me.connectString());
        // With check=false, Dubbo retries a failed registration in the background.
        registry.register(URL.valueOf("dubbo://provider:20880/Greeter?check=false"));
        me.awaitEnd();
        registry.destroy();
    }

    @Eventually
    void theProviderIsRegistered(Tree tree) {
        assertEquals(1, tree.children("/dubbo/Greeter/providers").size());
    }

    private static Registry connect(String servers) throws InterruptedException {
        URL url = URL.valueOf("zookeeper://" + servers.replaceFirst(",", "?backup="));
        while (true) {
            try {
                return new ZookeeperRegistry(url, new CuratorZookeeperTransporter());
            } catch (IllegalStateException notConnected) {
                Thread.sleep(1000);
            }
        }
    }
}

import io.seata.discovery.registry.RegistryService;
import io.seata.discovery.registry.zk.ZookeeperRegistryProvider;
import java.net.InetSocketAddress;
import org.I0Itec.zkclient.exception.ZkException;

/** A coordinator of Seata registers, and follows the list of coordinators. */
public class SeataRegistry {
    public static void main(String[] args) throws Exception {
        RegistryService<?> registry = new ZookeeperRegistryProvider().provide();
        while (true) {
            try {
                registry.register(new InetSocketAddress("127.0.0.1", 8091));
                registry.lookup("payments");
                System.out.println("zoobreak: registered /registry/zk/default");
                Thread.sleep(Long.MAX_VALUE);
            } catch (ZkException e) {
                Thread.sleep(1000);
            }
        }
    }
}

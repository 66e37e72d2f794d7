import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceType;
import zoobreak.Zoobreak;

/** A service registers, and updates its payload when it is ready. The registry must come to say so. */
public class UpdatedService {
    private static final String ID = "web-" + System.currentTimeMillis();

    public static void main(String[] args) throws Exception {
        var zk = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER"), 4000, 4000, new RetryNTimes(3, 500));
        zk.start();
        var discovery = ServiceDiscoveryBuilder.builder(String.class).client(zk).basePath("/services").build();
        Zoobreak.eventually("I am registered", false);
        discovery.start();
        Retry.untilDone("register", () -> discovery.registerService(instance("starting")));
        Thread.sleep(2000);
        Retry.untilDone("update", () -> discovery.updateService(instance("ready")));
        while (true) {
            Retry.untilDone("query", () -> {
                var found = discovery.queryForInstance("web", ID);
                Zoobreak.eventually("I am registered", found != null);
                Zoobreak.eventually("my payload is the latest", found == null || found.getPayload().equals("ready"));
            });
            Thread.sleep(1000);
        }
    }

    private static ServiceInstance<String> instance(String state) {
        return new ServiceInstance<>("web", ID, "localhost", 8080, null, state, 0, ServiceType.DYNAMIC, null);
    }
}

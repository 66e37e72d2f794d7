import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;

/** Candidates come and go, and keep asking who leads. A client that retries for ever must get an answer. */
public class WhoLeads {
    public static void main(String[] args) throws Exception {
        var zk = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER"), 4000, 4000, new RetryForever(500));
        zk.start();
        zk.newNamespaceAwareEnsurePath("/latch").ensure(zk.getZookeeperClient());
        while (true) {
            try (var latch = new LeaderLatch(zk, "/latch")) {
                latch.start();
                for (int i = 0; i < 4; i++) {
                    Thread.sleep(200 + (long) (200 * Math.random()));
                    System.out.println("zoobreak: sometimes \"a leader is known\" " + latch.getLeader().isLeader());
                }
            }
        }
    }
}

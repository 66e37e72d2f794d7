import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;

/** Three periodic tasks share one client, as the parts of a service do. Each becomes the leader, and resigns at once. */
public class SharedClient {
    private static final int TASKS = 3;

    public static void main(String[] args) throws Exception {
        var zk = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER"), 4000, 4000, new RetryForever(500));
        zk.start();
        zk.create().orSetData().forPath("/latch");
        var threads = Executors.newFixedThreadPool(TASKS);
        for (int round = 0; ; round++) {
            System.out.println("zoobreak: within \"each contender gets its turn\" " + round + " 2s");
            for (var task : threads.invokeAll(Collections.nCopies(TASKS, turn(zk)))) {
                task.get();
            }
            System.out.println("zoobreak: happened \"each contender gets its turn\" " + round);
            Thread.sleep(500);
        }
    }

    private static Callable<Void> turn(CuratorFramework zk) {
        return () -> {
            Thread.sleep((long) (20 * Math.random()));
            try (var latch = new LeaderLatch(zk, "/latch")) {
                latch.start();
                latch.await();
            }
            return null;
        };
    }
}

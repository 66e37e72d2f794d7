import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;

/** Each path names the line that uses it, so a wrong call site shows. It also makes garbage, and a loop that gets compiled. */
public final class Sites {
    static byte[] garbage;

    static String here() {
        return "/line-" + new Throwable().getStackTrace()[1].getLineNumber();
    }

    static void rarely(CuratorFramework zk, int turn) throws Exception {
        if (turn % 20_000 == 0) {
            zk.checkExists().forPath(here());
        }
    }

    public static void main(String[] args) throws Exception {
        CuratorFramework zk = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER"), 4000, 1000, new RetryForever(200));
        zk.start();
        new LeaderLatch(zk, here()).start();
        ExecutorService pool = Executors.newSingleThreadExecutor();
        pool.submit(() -> Integer.parseInt("unread in " + here()));
        try {
            pool.submit(() -> Integer.parseInt("read")).get();
        } catch (ExecutionException expected) {
            System.out.println("printed in " + here());
        }
        for (int round = 0; round < 6; round++) {
            zk.create().creatingParentsIfNeeded().inBackground().forPath(here() + "/" + round + "/a");
            zk.getData().inBackground((client, event) -> zk.getChildren().inBackground().forPath(here())).forPath(here());
            zk.delete().guaranteed().inBackground().forPath(here());
            pool.submit(() -> zk.checkExists().forPath(here()));
            for (int i = 0; i < 100; i++) {
                garbage = new byte[300_000];
            }
            for (int i = 0; i < 40_000; i++) {
                rarely(zk, i);
            }
            Thread.sleep(1000);
        }
        System.out.println("zoobreak: fail declared in " + here());
    }
}

import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.KeeperException;

/** Workers in a namespace take a mutex in turns. Their client gives up soon, and they then try again. */
public class NamespacedMutex {
    public static void main(String[] args) throws Exception {
        var zk = CuratorFrameworkFactory.builder().connectString(System.getenv("ZOOKEEPER")).namespace("app")
            .sessionTimeoutMs(10_000).connectionTimeoutMs(1000).retryPolicy(new RetryOneTime(100)).build();
        zk.start();
        while (true) {
            takeTurn(new InterProcessMutex(zk, "/lock"));
            Thread.sleep(500);
        }
    }

    private static void takeTurn(InterProcessMutex mutex) throws Exception {
        System.out.println("zoobreak: acquiring /app/lock");
        try {
            mutex.acquire();
        } catch (KeeperException e) {
            System.out.println("zoobreak: acquire-failed " + e);
            return;
        }
        System.out.println("zoobreak: acquired");
        Thread.sleep(200);
        System.out.println("zoobreak: released");
        try {
            mutex.release();
        } catch (KeeperException e) {
            System.out.println("Curator deletes the node later: " + e);
        }
    }
}

import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.locks.*;
import org.apache.curator.retry.RetryForever;

/** Workers take a semaphore, which contains a mutex, in turns, with the workarounds for Curator's known defects. */
public class Workaround {
    public static void main(String[] args) throws Exception {
        while (true) {
            // The end of the session removes the nodes that curator/double-create and curator/abandoned-node leave.
            try (var zk = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER"), 4000, 4000, new RetryForever(500))) {
                zk.start();
                zk.blockUntilConnected();
                while (takeTurn(zk, new InterProcessSemaphoreMutex(zk, "/lock"))) Thread.sleep(1000);
            } catch (Exception e) { // curator/null-path and curator/semaphore-no-node
                System.out.println("starts again after " + e);
            }
        }
    }

    static boolean takeTurn(CuratorFramework zk, InterProcessLock lock) throws Exception {
        long session = zk.getZookeeperClient().getZooKeeper().getSessionId();
        System.out.println("zoobreak: acquiring /lock/leases");
        if (!lock.acquire(10, TimeUnit.SECONDS)) return false; // curator/semaphore-deadlock
        if (session == 0 || zk.getZookeeperClient().getZooKeeper().getSessionId() != session) return false; // curator/stale-grant
        System.out.println("zoobreak: acquired");
        Thread.sleep(200);
        System.out.println("zoobreak: released");
        lock.release();
        return true;
    }
}

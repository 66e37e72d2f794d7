import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.springframework.integration.zookeeper.lock.ZookeeperLockRegistry;

/**
 * Each request tries a lock of Spring Integration for two seconds. A call that begins without a connection may fail, but must return
 * in time. Other calls have no limit, because the fixed release also blocks if the connection breaks during a call.
 */
public class TimedLock {
    public static void main(String[] args) throws InterruptedException {
        var zk = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER"), 4000, 4000, new ExponentialBackoffRetry(1000, 3));
        zk.start();
        zk.blockUntilConnected();
        var locks = new ZookeeperLockRegistry(zk, "/locks");
        for (int request = 0; ; request++) {
            String id = "request-" + request;
            new Thread(() -> serve(locks.obtain(id), id, !zk.getZookeeperClient().isConnected())).start();
            Thread.sleep(2500);
        }
    }

    private static void serve(Lock lock, String id, boolean limited) {
        try {
            if (limited ? tryInTime(lock, id) : lock.tryLock(2, TimeUnit.SECONDS)) {
                lock.unlock();
            }
        } catch (RuntimeException | InterruptedException e) {
            System.out.println(id + " has failed: " + e);
        }
    }

    private static boolean tryInTime(Lock lock, String id) throws InterruptedException {
        System.out.println("zoobreak: within \"tryLock returns in time\" " + id + " 3s during-faults");
        try {
            return lock.tryLock(2, TimeUnit.SECONDS);
        } finally {
            System.out.println("zoobreak: happened \"tryLock returns in time\" " + id);
        }
    }
}

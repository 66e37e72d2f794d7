package jobs;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.zookeeper.KeeperException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends accepted jobs to ZooKeeper in the background, each exactly once. */
final class Submitter {
    private static final Logger LOG = LoggerFactory.getLogger(Submitter.class);
    private static final long PERIOD_MILLIS = 500;

    private final CuratorFramework zk;
    private final Queue<String> accepted = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();

    Submitter(CuratorFramework zk) {
        this.zk = zk;
    }

    void start() {
        executor.scheduleWithFixedDelay(this::flush, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    void stop() {
        executor.shutdownNow();
    }

    void accept(String job) {
        accepted.add(job);
    }

    private void flush() {
        try {
            while (!accepted.isEmpty()) {
                send(accepted.peek());
                accepted.remove();
            }
        } catch (Exception e) {
            if (Mistake.PERIODIC_TASK_DIES.isMade()) {
                throw new IllegalStateException(e);
            }
            LOG.warn("{} is not submitted yet: {}", accepted.peek(), e.toString());
        }
    }

    private void send(String job) throws Exception {
        CuratorOp receipt = zk.transactionOp().create().forPath(Layout.RECEIPTS + "/" + job);
        CuratorOp open = zk.transactionOp().create().forPath(Layout.OPEN + "/" + job);
        try {
            if (Mistake.SUBMIT_WITHOUT_RECEIPT.isMade()) {
                zk.transaction().forOperations(open);
            } else {
                zk.transaction().forOperations(receipt, open);
            }
        } catch (KeeperException.NodeExistsException replyWasLost) {
            // An earlier attempt has submitted it.
        }
    }
}

package jobs;

import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Does the jobs in the inbox of this node's current member. */
final class Worker {
    private static final long JOB_MILLIS = 300;

    final Loop loop = new Loop("worker", this::work);

    private final CuratorFramework zk;
    private volatile String member;

    Worker(CuratorFramework zk) {
        this.zk = zk;
    }

    void serve(String newMember) {
        member = newMember;
        loop.wake();
    }

    private void work() throws Exception {
        if (member == null) {
            return;
        }
        String inbox = Layout.inbox(member);
        if (Mistake.WATCH_AFTER_WORK.isMade()) {
            doJobs(inbox, zk.getChildren().forPath(inbox));
            zk.getChildren().usingWatcher(loop).forPath(inbox);
        } else {
            doJobs(inbox, zk.getChildren().usingWatcher(loop).forPath(inbox));
        }
    }

    private void doJobs(String inbox, List<String> jobs) throws Exception {
        for (String job : jobs) {
            Thread.sleep(JOB_MILLIS);
            try {
                finish(job, List.of(zk.transactionOp().delete().forPath(inbox + "/" + job)));
            } catch (KeeperException.NoNodeException takenBack) {
                if (Mistake.FINISH_TAKEN_JOB.isMade()) {
                    finish(job, List.of());
                }
            }
        }
    }

    /** Records and counts the job in one transaction, which begins with the given operations. */
    private void finish(String job, List<CuratorOp> first) throws Exception {
        while (true) {
            Stat stat = new Stat();
            int count = Layout.decode(zk.getData().storingStatIn(stat).forPath(Layout.COUNTER));
            int version = Mistake.BLIND_COUNTER.isMade() ? -1 : stat.getVersion();
            List<CuratorOp> all = new ArrayList<>(first);
            all.add(zk.transactionOp().create().forPath(Layout.DONE + "/" + job));
            all.add(zk.transactionOp().setData().withVersion(version).forPath(Layout.COUNTER, Layout.encode(count + 1)));
            try {
                zk.transaction().forOperations(all);
                return;
            } catch (KeeperException.BadVersionException anotherWorkerWasFaster) {
                // Read the counter again.
            }
        }
    }
}

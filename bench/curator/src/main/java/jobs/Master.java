package jobs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.zookeeper.KeeperException;

/** While this node leads, it gives open jobs to the members in turn, and takes jobs back from those that have left. */
final class Master implements LeaderLatchListener {
    final Loop loop = new Loop("master", this::balance);

    private final CuratorFramework zk;
    private final int number;
    private final Set<String> seen = new HashSet<>();
    private volatile LeaderLatch latch;
    private int epoch = -1;
    private int turn;

    Master(CuratorFramework zk, int number) {
        this.zk = zk;
        this.number = number;
    }

    /** Enters the election, unless this node is in it. */
    synchronized void join() {
        if (latch != null && latch.getState() == LeaderLatch.State.STARTED) {
            return;
        }
        latch = new LeaderLatch(zk, Layout.ELECTION, "node" + number);
        latch.addListener(this);
        try {
            latch.start();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    synchronized void resign() {
        try {
            if (latch != null && latch.getState() == LeaderLatch.State.STARTED) {
                latch.close();
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void isLeader() {
        loop.wake();
    }

    @Override
    public void notLeader() {
        // Each round asks the latch, and the epoch stops a round that has begun.
    }

    private void balance() throws Exception {
        if (latch == null || !latch.hasLeadership()) {
            return;
        }
        // A deposed master's claim can arrive late, so the master watches its own and renews it.
        if (zk.checkExists().usingWatcher(loop).forPath(Layout.MASTER).getVersion() != epoch) {
            epoch = zk.setData().forPath(Layout.MASTER, Layout.encode(number)).getVersion();
        }
        List<String> places = zk.getChildren().forPath(Layout.PLACES);
        List<String> members = new ArrayList<>(zk.getChildren().usingWatcher(loop).forPath(Layout.MEMBERS));
        members.sort(null);
        seen.addAll(members);
        for (String place : places) {
            if (place.startsWith("node") && !members.contains(place)) {
                reclaim(place);
            }
        }
        for (String job : zk.getChildren().usingWatcher(loop).forPath(Layout.OPEN)) {
            if (!members.isEmpty()) {
                move(job, Layout.OPEN, Layout.inbox(members.get(turn++ % members.size())));
            }
        }
    }

    private void reclaim(String member) throws Exception {
        if (Mistake.RECLAIM_ONLY_SEEN.isMade() && !seen.contains(member)) {
            return;
        }
        for (String job : zk.getChildren().forPath(Layout.inbox(member))) {
            move(job, Layout.inbox(member), Layout.OPEN);
        }
    }

    private void move(String job, String from, String to) throws Exception {
        CuratorOp delete = zk.transactionOp().delete().forPath(from + "/" + job);
        CuratorOp create = zk.transactionOp().create().forPath(to + "/" + job);
        try {
            if (Mistake.MOVE_IN_TWO_STEPS.isMade()) {
                commit(delete);
                commit(create);
            } else {
                commit(delete, create);
            }
        } catch (KeeperException.NoNodeException alreadyMoved) {
            // A worker has finished the job, or the reply to an earlier attempt was lost.
        }
    }

    private void commit(CuratorOp... operations) throws Exception {
        List<CuratorOp> all = new ArrayList<>(List.of(operations));
        if (!Mistake.WRITE_WITHOUT_EPOCH.isMade()) {
            all.add(0, zk.transactionOp().check().withVersion(epoch).forPath(Layout.MASTER));
        }
        zk.transaction().forOperations(all);
    }
}

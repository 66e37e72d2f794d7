package jobs;

import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;

/** One node of a job scheduler. Every node accepts jobs and does jobs, and one of them is the master. */
final class Node implements AutoCloseable {
    private static final int SESSION_MILLIS = 1000 * Integer.getInteger("session", 4);
    private static final int CONNECT_MILLIS = 1000;

    private final CuratorFramework zk;
    private final Master master;
    private final Submitter submitter;
    private final List<Loop> loops;

    Node(String connectString, int number) {
        zk = CuratorFrameworkFactory.newClient(connectString, SESSION_MILLIS, CONNECT_MILLIS, new RetryNTimes(2, 200));
        master = new Master(zk, number);
        submitter = new Submitter(zk);
        Worker worker = new Worker(zk);
        loops = List.of(new Membership(zk, number, worker::serve).loop, worker.loop, master.loop);
    }

    /** Waits until ZooKeeper can be reached. */
    void start() throws Exception {
        zk.start();
        while (!tryToCreateLayout()) {
            Thread.sleep(CONNECT_MILLIS);
        }
        zk.getConnectionStateListenable().addListener((client, state) -> connectionChanged(state));
        master.join();
        submitter.start();
        loops.forEach(Loop::wake);
    }

    /** Accepts a job, whose name must be unique. */
    void submit(String job) {
        submitter.accept(job);
    }

    @Override
    public void close() {
        submitter.stop();
        loops.forEach(Loop::stop);
        master.resign();
        zk.close();
    }

    private boolean tryToCreateLayout() throws Exception {
        try {
            Layout.create(zk);
            return true;
        } catch (KeeperException unreachable) {
            return false;
        }
    }

    private void connectionChanged(ConnectionState state) {
        if (state.isConnected()) {
            loops.forEach(Loop::wake); // a new session has no member and no watches
            if (!Mistake.RESIGN_FOR_GOOD.isMade()) {
                master.join();
            }
        } else if (state == ConnectionState.LOST || Mistake.RESIGN_FOR_GOOD.isMade()) {
            master.resign(); // the latch would go on with its node, which the servers delete when they expire the old session
        }
    }
}

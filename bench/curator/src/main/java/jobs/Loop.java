package jobs;

import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a round of work on a thread of its own after each event, so that no listener blocks. */
final class Loop implements Watcher {
    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);
    private static final long RETRY_MILLIS = 500;

    interface Round {
        void run() throws Exception;
    }

    private final String name;
    private final Round round;
    private final ScheduledExecutorService executor;
    private final AtomicBoolean pending = new AtomicBoolean();

    Loop(String name, Round round) {
        this.name = name;
        this.round = round;
        executor = Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, name));
    }

    @Override
    public void process(WatchedEvent event) {
        wake();
    }

    void wake() {
        wakeAfter(0);
    }

    void stop() {
        executor.shutdownNow();
    }

    private void wakeAfter(long millis) {
        try {
            if (pending.compareAndSet(false, true)) {
                executor.schedule(this::runRound, millis, TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException stopped) {
            // Events still arrive while the client closes.
        }
    }

    private void runRound() {
        if (!Mistake.WAKEUP_LOST.isMade()) {
            pending.set(false);
        }
        boolean succeeded = tryRound();
        if (Mistake.WAKEUP_LOST.isMade()) {
            pending.set(false);
        }
        if (!succeeded && !Mistake.FAILED_ROUND_DROPPED.isMade()) {
            wakeAfter(RETRY_MILLIS);
        }
    }

    private boolean tryRound() {
        try {
            round.run();
            return true;
        } catch (Exception e) {
            LOG.warn("a round of the {} failed: {}", name, e.toString());
            return false;
        }
    }
}

package zoobreak;

import java.util.concurrent.CountDownLatch;

/** One simulated process of a {@link ZoobreakTest}. The test method, its constructor and its {@code @BeforeEach} methods can take it. */
public final class Client {
    /** Stands for the client in JVMs that are not simulated. It refuses every call, so that nothing connects from there. */
    static final Client ABSENT = new Client(0, null);

    private final int index;
    private final String connectString;
    private final CountDownLatch end = new CountDownLatch(1);

    Client(int index, String connectString) {
        this.index = index;
        this.connectString = connectString;
    }

    /** Returns the number of this client, from 1. {@link Tree#author()} and {@link Znode#owner()} use the same numbers. */
    public int index() {
        requireSimulated();
        return index;
    }

    /** Returns the connect string of the simulated ensemble. */
    public String connectString() {
        requireSimulated();
        return connectString;
    }

    /** Reports whether the run goes on. It ends when the faults are over and all properties are decided. */
    public boolean running() {
        requireSimulated();
        return end.getCount() > 0;
    }

    /** Waits until {@link #running()} is false. */
    public void awaitEnd() throws InterruptedException {
        requireSimulated();
        end.await();
    }

    void end() {
        end.countDown();
    }

    private void requireSimulated() {
        if (this == ABSENT) {
            throw new IllegalStateException("zoobreak: a Client exists only in the simulated JVMs of a @ZoobreakTest without a scenario file");
        }
    }
}

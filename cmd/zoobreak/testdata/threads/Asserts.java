package example;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Without an argument a thread fails. With one, a task of an executor fails, on purpose, in a check, or if a worker is late. */
public class Asserts {
    public static void main(String[] args) {
        if (args.length > 0 && args[0].equals("late")) {
            watchWorkers();
            return;
        }
        if (args.length > 0) {
            ExecutorService pool = Executors.newSingleThreadExecutor();
            pool.execute(args[0].equals("purpose") ? () -> {
                throw new AssertionError("on " + args[0]);
            } : () -> {
                if (args.length == 1) throw new AssertionError("overbooked");
            });
            pool.shutdown();
            return;
        }
        new Thread(() -> {
            throw new AssertionError("overbooked");
        }).start();
    }

    private static void watchWorkers() {
        pause(1000); // delays begin after the start-up
        ExecutorService pool = Executors.newCachedThreadPool();
        for (int i = 0; i < 20; i++) {
            Thread worker = new Thread(() -> pause(1));
            worker.start();
            pause(3);
            if (worker.isAlive()) {
                pool.execute(() -> {
                    throw new AssertionError("the timeout must not fire");
                });
            }
        }
        pool.shutdown();
    }

    private static void pause(long milliseconds) { java.util.concurrent.locks.LockSupport.parkNanos(milliseconds * 1_000_000); }
}

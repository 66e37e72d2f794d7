package example;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Without an argument a thread fails. With one, a task of an executor fails, either on purpose or in a check. */
public class Asserts {
    public static void main(String[] args) {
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
}

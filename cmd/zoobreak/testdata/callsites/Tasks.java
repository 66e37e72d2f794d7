import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Lets tasks fail, and takes care of only some. */
public final class Tasks {
    private static void refresh() {
        throw new IllegalStateException("never again");
    }

    private static void forgotten() {
        throw new IllegalStateException("never read");
    }

    private static void handled() {
        throw new IllegalStateException("taken care of");
    }

    public static void main(String[] arguments) throws InterruptedException {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        executor.scheduleAtFixedRate(Tasks::refresh, 3, 1, TimeUnit.SECONDS);
        System.out.println("zoobreak: reachable started");
        Thread.sleep(4000);
        executor.execute(Tasks::forgotten);
        try {
            executor.submit(Tasks::handled).get();
        } catch (ExecutionException e) {
            e.printStackTrace();
        }
        executor.shutdown();
    }
}

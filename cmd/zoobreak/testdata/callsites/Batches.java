import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Waits for tasks with methods of the JDK that ask their futures, and pass on only some exceptions. */
public final class Batches {
    private static int fail(String message) throws InterruptedException {
        Thread.sleep(10);
        switch (message) {
            case "dropped by invokeAll":
                throw new AssertionError(message);
            case "dropped by invokeAny":
                throw new IllegalStateException(message);
            default:
                throw new IllegalArgumentException(message);
        }
    }

    private static int succeed() throws InterruptedException {
        Thread.sleep(100);
        return 1;
    }

    public static void main(String[] arguments) throws Exception {
        System.out.println("zoobreak: reachable started");
        ExecutorService pool = Executors.newFixedThreadPool(2);
        Callable<Integer> handled = () -> fail("taken care of");
        try {
            pool.invokeAll(Arrays.asList(handled)).get(0).get();
        } catch (ExecutionException e) {
            System.out.println("it has failed");
        }
        try {
            pool.invokeAny(Arrays.asList(handled));
        } catch (ExecutionException e) {
            System.out.println("all have failed");
        }
        pool.submit(Batches::succeed).get();
        pool.invokeAll(Arrays.<Callable<Integer>>asList(() -> fail("dropped by invokeAll")));
        pool.invokeAny(Arrays.<Callable<Integer>>asList(() -> fail("dropped by invokeAny"), Batches::succeed));
        pool.shutdown();
    }
}

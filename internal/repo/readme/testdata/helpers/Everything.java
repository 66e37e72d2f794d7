import static zoobreak.Zoobreak.*;

import java.time.Duration;
import java.util.List;
import java.util.Map;

class Everything {
    public static void main(String[] args) throws Exception {
        always("a \"quoted\" name", true, "two\nlines");
        sometimes("é", false);
        reachable("here");
        acquiring("/lock");
        acquireFailed("timed out");
        acquiring("/lock");
        lease(Duration.ofMillis(1500));
        leaseGranted();
        acquired("/lock", 7, 0);
        if (read("n") != 3 || read("n", 7) != null || write("n", 4, 7)) throw new AssertionError();
        releasing();
        released();
        permits("s", 2);
        acquiredShared("r");
        releasing("r");
        released("r");
        leading("/e");
        notLeading("/e");
        registered("/r");
        view("/v", "a b");
        missing("/v");
        children("/c", List.of("b", "a"));
        retract("/c");
        arrived("/b", 1);
        passed("/b");
        leaving("/b");
        left("/b");
        enqueuing("/q", "job 1");
        enqueued("/q", "job 1");
        processed("/q", "job 1");
        atMostOnce("/q");
        eventually("I am listed", false);
        within("a job is done", "job 1", Duration.ofSeconds(2));
        withinDuringFaults("a call returns", "call 1", Duration.ofSeconds(2));
        happened("a job is done", "job 1");
        leads(2);
        follows();
        node("/v", "x");
        deleted("/v");
        call("t", "put", "k", "1");
        returned("t", Outcome.UNKNOWN, null);
        done("5");
        for (Runnable wrong : List.<Runnable>of(() -> view("/v", "a\nb"), () -> missing("/a b"))) {
            try {
                wrong.run();
            } catch (IllegalArgumentException e) {
                System.out.println("refused");
            }
        }
        Connect<AutoCloseable> connect = host -> {
            System.out.println("open " + host);
            return () -> System.out.println("close");
        };
        drive(connect, Map.of(
            "add", (c, a) -> true,
            "read", (c, a) -> Map.of(0, "10".getBytes()),
            "txn", (c, a) -> List.of(List.of(7, 8), List.of()),
            "dequeue", (c, a) -> null,
            "cas", (c, a) -> a.get(1).equals("1"),
            "enqueue", (c, a) -> { throw a.get(0).equals("1") ? new Failed("full") : new Lost(); }));
    }

    @SuppressWarnings("serial")
    static class Lost extends Exception {
        @Override public String toString() { return "lost"; }
    }
}

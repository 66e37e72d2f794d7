import java.lang.management.ManagementFactory;
import java.security.SecureRandom;
import java.util.UUID;

/** Prints what must differ between the lives of a client, and how old its readings of the clock are, in seconds. */
public class Life {
    private static final long INITIALIZED = System.currentTimeMillis();

    public static void main(String[] arguments) throws Exception {
        new Life().live(null);
    }

    void live(zoobreak.Client client) throws Exception {
        System.out.println("pid=" + ProcessHandle.current().pid());
        System.out.println("uuid=" + UUID.randomUUID());
        System.out.println("random=" + Math.random());
        System.out.println("local=" + java.util.concurrent.ThreadLocalRandom.current().nextLong());
        System.out.println("secure=" + new SecureRandom().nextLong());
        System.out.println("library=" + org.slf4j.LoggerFactory.ID);
        long now = System.currentTimeMillis();
        System.out.println("age.class=" + (now - INITIALIZED) / 1e3);
        System.out.println("age.library=" + (now - org.slf4j.LoggerFactory.INITIALIZED) / 1e3);
        System.out.println("age.start=" + (now - ManagementFactory.getRuntimeMXBean().getStartTime()) / 1e3);
        System.out.println("age.uptime=" + ManagementFactory.getRuntimeMXBean().getUptime() / 1e3);
        Thread.sleep(1_000_000);
    }
}

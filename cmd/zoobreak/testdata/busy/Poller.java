import java.nio.channels.Selector;
import java.util.concurrent.locks.LockSupport;

/** One thread polls in the way that the argument names. Another ticks beside it, and must never be blamed. */
public class Poller {
    static volatile Object garbage;

    static void poll(String way) throws Exception {
        Selector selector = Selector.open();
        while (true) {
            switch (way) {
                case "select": selector.selectNow(); break;
                case "yield": Thread.yield(); break;
                case "clock": System.nanoTime(); break;
                case "allocate": garbage = new byte[4096]; break;
                case "sleep": Thread.sleep(1); break;
                default:
            }
        }
    }

    public static void main(String[] args) throws Exception {
        new Thread(() -> {
            while (true) LockSupport.parkNanos(50_000_000);
        }, "ticker").start();
        Thread.currentThread().setName("poller");
        poll(args[0]);
    }
}

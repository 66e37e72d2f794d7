import org.apache.zookeeper.KeeperException;
import zoobreak.Zoobreak;

/** Repeats a call that may fail only because of a fault. */
final class Retry {
    private Retry() {}

    static void untilDone(String name, Zoobreak.Action<Exception> call) throws Exception {
        while (true) {
            try {
                Zoobreak.attempt(name, call);
                return;
            } catch (KeeperException e) {
                Thread.sleep(1000);
            }
        }
    }
}

package bookkeepertest;

import java.io.IOException;
import java.util.List;
import org.apache.bookkeeper.client.BKException;

/** Again and again takes the writer for dead, and recovers its newest ledger. */
final class Rival {
    private Rival() {}

    public static void main(String[] arguments) throws InterruptedException, IOException {
        Ledgers ledgers = Ledgers.connect();
        while (true) {
            Thread.sleep(2300);
            List<Long> ids = Ledgers.ids();
            try {
                if (!ids.isEmpty()) {
                    ledgers.recover(ids.get(ids.size() - 1));
                }
            } catch (BKException e) {
                System.out.println("cannot recover: " + e);
            }
        }
    }
}

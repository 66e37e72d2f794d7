package bookkeepertest;

import java.io.IOException;
import java.util.List;
import org.apache.bookkeeper.client.BKException;

/** Reads the two newest ledgers, if they are closed. */
final class Reader {
    private Reader() {}

    public static void main(String[] arguments) throws InterruptedException, IOException {
        Ledgers ledgers = Ledgers.connect();
        while (true) {
            Thread.sleep(1700);
            List<Long> ids = Ledgers.ids();
            for (int i = ids.size() - 1; i >= Math.max(0, ids.size() - 2); i--) {
                try {
                    ledgers.readIfClosed(ids.get(i));
                } catch (BKException e) {
                    System.out.println("cannot read: " + e);
                }
            }
        }
    }
}

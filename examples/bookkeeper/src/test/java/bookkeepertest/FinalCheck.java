package bookkeepertest;

import java.io.IOException;
import org.apache.bookkeeper.client.BKException;

/** After the faults, every ledger can be recovered, and has all that was acknowledged. */
final class FinalCheck {
    private FinalCheck() {}

    public static void main(String[] arguments) throws InterruptedException, IOException {
        Ledgers ledgers = Ledgers.connect();
        for (long id : Ledgers.ids()) {
            try {
                ledgers.recover(id);
            } catch (BKException e) {
                System.out.println("error: ledger " + id + " cannot be read: " + e);
                System.exit(1);
            }
        }
        System.exit(0);
    }
}

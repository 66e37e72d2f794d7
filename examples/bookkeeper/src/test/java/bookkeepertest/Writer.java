package bookkeepertest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.bookkeeper.client.BKException;
import org.apache.bookkeeper.client.LedgerHandle;
import zoobreak.Zoobreak;

/** Fills one ledger after the other. It learns of the rival only by an error. */
@SuppressWarnings("try") // LedgerHandle.close can be interrupted
final class Writer {
    /** Ensemble, write quorum and ack quorum. The first leaves a spare bookie, so that the ensemble can change. */
    private static final int[][] QUORUMS = {{2, 2, 2}, {3, 3, 2}, {3, 2, 2}};
    private static final int BATCHES = 4;
    private static final int BATCH_SIZE = 2;
    /** After so many errors the writer replaces its client, which can keep an outdated list of bookies for good. */
    private static final int MOST_ERRORS = 20;
    private static final String PROGRESS = "the writer gets acknowledgements";

    private Writer() {}

    public static void main(String[] arguments) throws InterruptedException, IOException {
        Zoobreak.eventually(PROGRESS, false);
        Ledgers ledgers = Ledgers.connect();
        int errors = 0;
        for (int round = 0;; round++) {
            if (errors == MOST_ERRORS) {
                ledgers = ledgers.reconnect();
                errors = 0;
            }
            int[] quorums = QUORUMS[round % QUORUMS.length];
            try (LedgerHandle ledger = ledgers.create(quorums[0], quorums[1], quorums[2])) {
                for (int batch = 0; batch < BATCHES; batch++) {
                    append(ledger, batch * BATCH_SIZE);
                    Zoobreak.eventually(PROGRESS, true);
                    Thread.sleep(400);
                }
            } catch (BKException | ExecutionException e) {
                System.out.println("cannot write: " + e);
                if (!causedByRival(e)) {
                    Zoobreak.eventually(PROGRESS, false);
                    errors++;
                }
                Thread.sleep(400);
            }
        }
    }

    /** Sends a batch of entries without waiting for each, and notes their acknowledgements. */
    private static void append(LedgerHandle ledger, int first) throws ExecutionException, InterruptedException, IOException {
        long id = ledger.getId();
        boolean fenced = !Notes.recoveries(id).lines().isEmpty();
        List<CompletableFuture<Long>> results = new ArrayList<>();
        for (int i = 0; i < BATCH_SIZE; i++) {
            results.add(ledger.appendAsync((id + "/" + (first + i)).getBytes(UTF_8)));
        }
        if (fenced) {
            boolean refused = results.get(0).handle((entry, error) -> error != null).get();
            Zoobreak.always("a fenced writer gets no acknowledgement", refused, "entry", first, "of ledger", id);
        }
        for (CompletableFuture<Long> result : results) {
            Notes.acknowledged(id).add(id + "/" + result.get());
        }
    }

    private static boolean causedByRival(Exception e) {
        int code = BKException.getExceptionCode(e);
        return List.of(BKException.Code.LedgerFencedException, BKException.Code.LedgerClosedException, BKException.Code.MetadataVersionException)
            .contains(code);
    }
}

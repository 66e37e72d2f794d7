package bookkeepertest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.bookkeeper.client.BKException;
import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.client.BookKeeper.DigestType;
import org.apache.bookkeeper.client.LedgerHandle;
import org.apache.bookkeeper.common.allocator.PoolingPolicy;
import org.apache.bookkeeper.conf.ClientConfiguration;
import zoobreak.Zoobreak;

/** A client of BookKeeper that checks whatever it reads. */
@SuppressWarnings("try") // LedgerHandle.close can be interrupted
final class Ledgers {
    static final String METADATA = "zk+hierarchical://" + System.getenv("ZOOKEEPER").replace(',', ';') + "/ledgers";
    private static final byte[] PASSWORD = {};

    private final BookKeeper client;

    private Ledgers(BookKeeper client) {
        this.client = client;
    }

    static Ledgers connect() throws InterruptedException {
        ClientConfiguration settings = new ClientConfiguration().setMetadataServiceUri(METADATA).setZkTimeout(4000)
            .setNumIOThreads(1).setNumWorkerThreads(1).setAllocatorPoolingPolicy(PoolingPolicy.UnpooledHeap);
        while (true) {
            try {
                return new Ledgers(new BookKeeper(settings));
            } catch (BKException | IOException e) {
                System.out.println("cannot connect: " + e);
                Thread.sleep(1000);
            }
        }
    }

    Ledgers reconnect() throws InterruptedException {
        try {
            client.close();
        } catch (BKException e) {
            System.out.println("cannot close: " + e);
        }
        return connect();
    }

    static List<Long> ids() throws IOException {
        return Notes.LEDGERS.lines().stream().map(Long::valueOf).toList();
    }

    LedgerHandle create(int ensemble, int writeQuorum, int ackQuorum) throws BKException, InterruptedException, IOException {
        LedgerHandle ledger = client.createLedger(ensemble, writeQuorum, ackQuorum, DigestType.CRC32, PASSWORD);
        Notes.LEDGERS.add(Long.toString(ledger.getId()));
        return ledger;
    }

    /** Fences and closes the ledger if it is still open, and reads it. */
    void recover(long id) throws BKException, InterruptedException, IOException {
        try (LedgerHandle ledger = client.openLedger(id, DigestType.CRC32, PASSWORD)) {
            Notes.recoveries(id).add("up to entry " + ledger.getLastAddConfirmed());
            check(ledger);
        }
    }

    /** Does not disturb the writer. */
    void readIfClosed(long id) throws BKException, InterruptedException, IOException {
        try (LedgerHandle ledger = client.openLedgerNoRecovery(id, DigestType.CRC32, PASSWORD)) {
            if (ledger.isClosed() && knowsItsEnd(ledger)) {
                check(ledger);
            }
        }
    }

    /** BookKeeper can fail this check. It has a name of its own, so that accepting it hides no loss of data. */
    private static boolean knowsItsEnd(LedgerHandle closed) {
        long known = closed.getLastAddConfirmed();
        long end = closed.getLedgerMetadata().getLastEntryId();
        Zoobreak.always("a closed handle knows its last entry", known == end, "ledger", closed.getId(), "ends at", end, "and its handle at", known);
        return known == end;
    }

    private static void check(LedgerHandle ledger) throws BKException, InterruptedException, IOException {
        List<String> entries = new ArrayList<>();
        for (long entry = 0; entry <= ledger.getLastAddConfirmed(); entry++) {
            entries.add(read(ledger, entry));
        }
        long id = ledger.getId();
        List<String> acknowledged = Notes.acknowledged(id).lines();
        if (!acknowledged.isEmpty()) {
            boolean kept = entries.size() >= acknowledged.size() && entries.subList(0, acknowledged.size()).equals(acknowledged);
            Zoobreak.always("no acknowledged entry is lost", kept, "ledger", id, "has", entries, "of", acknowledged);
        }
        Notes.reads(id).add(entries.toString());
        List<String> reads = Notes.reads(id).lines();
        if (reads.size() > 1) {
            Set<String> distinct = Set.copyOf(reads);
            Zoobreak.always("all readers of a closed ledger agree", distinct.size() == 1, "ledger", id, "was read as", reads);
        }
    }

    private static String read(LedgerHandle ledger, long entry) throws BKException, InterruptedException {
        try {
            return new String(ledger.readEntries(entry, entry).nextElement().getEntry(), UTF_8);
        } catch (BKException.BKNoSuchEntryException | BKException.BKNoSuchLedgerExistsException e) {
            return "missing"; // Every bookie that should have it has answered. If one had not, the error would be another.
        }
    }
}

package bookkeepertest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Optional;
import org.apache.bookkeeper.client.api.LedgerMetadata;
import org.apache.bookkeeper.meta.LedgerMetadataSerDe;
import zoobreak.Accept;
import zoobreak.Always;
import zoobreak.Change;
import zoobreak.Eventually;
import zoobreak.Expect;
import zoobreak.Tree;
import zoobreak.Znode;
import zoobreak.ZoobreakTest;

@Accept(value = "process-crash: a server exits at its start while a dependency is down; role bookie", reason = "a supervisor must restart it")
@Accept(value = "assert-always: a closed handle knows its last entry", reason = "a defect of the client; see README.md")
class BookKeeperTest {
    @ZoobreakTest(scenario = "bookkeeper.yaml", env = "SYNC=true")
    void syncsTheJournal() {}

    /** BookKeeper's configuration file warns that this setting can lose data in a power failure. */
    @ZoobreakTest(scenario = "bookkeeper.yaml", env = "SYNC=false", flags = "--shrink=0")
    @Expect("assert-always: no acknowledged entry is lost")
    void acknowledgesBeforeTheSync() {}

    @Always
    void aClosedLedgerKeepsItsEnd(Tree tree) throws IOException {
        for (Change change : tree.changes("/ledgers/*/*/L*")) {
            if (change.before().exists() && metadata(change.before()).isClosed()) {
                assertTrue(metadata(change.after()).isClosed());
                assertEquals(metadata(change.before()).getLastEntryId(), metadata(change.after()).getLastEntryId());
            }
        }
    }

    @Eventually
    void everyBookieIsRegistered(Tree tree) {
        assertEquals(3, tree.glob("/ledgers/available/bookie*").size());
    }

    private static LedgerMetadata metadata(Znode ledger) throws IOException {
        return new LedgerMetadataSerDe().parseConfig(ledger.data(), 0, Optional.empty());
    }
}

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.apache.bookkeeper.client.BKException;
import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.client.BookKeeper.DigestType;
import org.apache.bookkeeper.client.LedgerHandle;
import org.apache.bookkeeper.conf.ClientConfiguration;
import org.apache.bookkeeper.util.ZkUtils;
import org.apache.bookkeeper.zookeeper.BoundExponentialBackoffRetryPolicy;
import org.apache.bookkeeper.zookeeper.ZooKeeperClient;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import zoobreak.Client;
import zoobreak.Zoobreak;
import zoobreak.ZoobreakTest;

class LedgersTest {
    private static final byte[] PASSWORD = {};

    /** A call may say that ZooKeeper has failed. Any other answer must be true. */
    @ZoobreakTest(clients = 1)
    void lifeOfALedger(Client me) throws InterruptedException {
        BookKeeper bookKeeper = connect(me);
        for (long round = 0; round < 40; round++) {
            try {
                createOpenAndDelete(bookKeeper, round);
                Zoobreak.reachable("a ledger was created, opened and deleted");
            } catch (BKException e) {
                assertEquals(BKException.Code.ZKException, e.getCode(), e.toString());
            }
            Thread.sleep(300);
        }
    }

    private static void createOpenAndDelete(BookKeeper bookKeeper, long round) throws BKException, InterruptedException {
        LedgerHandle ledger = round % 2 == 0
            ? bookKeeper.createLedger(1, 1, 1, DigestType.CRC32, PASSWORD)
            : bookKeeper.createLedgerAdv(1000 + round, 1, 1, 1, DigestType.CRC32, PASSWORD, null);
        ledger.close();
        bookKeeper.openLedger(ledger.getId(), DigestType.CRC32, PASSWORD).close();
        bookKeeper.deleteLedger(ledger.getId());
    }

    /** Gives BookKeeper its own client of ZooKeeper that repeats a request after a lost connection. */
    private static BookKeeper connect(Client me) throws InterruptedException {
        ClientConfiguration settings = new ClientConfiguration().setNumWorkerThreads(1);
        settings.setProperty("zkServers", me.connectString());
        while (true) {
            ZooKeeper zooKeeper = null;
            try {
                zooKeeper = ZooKeeperClient.newBuilder().connectString(me.connectString()).sessionTimeoutMs(4000)
                    .operationRetryPolicy(new BoundExponentialBackoffRetryPolicy(500, 2000, 3)).build();
                create(zooKeeper, "/ledgers/available/readonly");
                create(zooKeeper, "/ledgers/available/127.0.0.1:3181"); // empty ledgers need no running bookie
                return new BookKeeper(settings, zooKeeper);
            } catch (KeeperException | BKException | IOException e) {
                System.out.println("cannot connect: " + e);
                if (zooKeeper != null) {
                    zooKeeper.close();
                }
                Thread.sleep(1000);
            }
        }
    }

    private static void create(ZooKeeper zooKeeper, String path) throws KeeperException, InterruptedException {
        if (zooKeeper.exists(path, false) == null) {
            ZkUtils.createFullPathOptimistic(zooKeeper, path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }
}

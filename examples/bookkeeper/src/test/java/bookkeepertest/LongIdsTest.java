package bookkeepertest;

import java.io.IOException;
import java.util.List;
import org.apache.bookkeeper.client.BKException;
import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.client.BookKeeper.DigestType;
import org.apache.bookkeeper.conf.ClientConfiguration;
import org.apache.bookkeeper.util.ZkUtils;
import org.apache.bookkeeper.zookeeper.ZooKeeperClient;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import zoobreak.Client;
import zoobreak.Expect;
import zoobreak.ZoobreakTest;

class LongIdsTest {
    /** The first node stands for a bookie, which empty ledgers never contact. The second shows that all 31-bit ids are used up. */
    private static final List<String> NODES = List.of("/ledgers/available/127.0.0.1:3181", "/ledgers/idgen-long");

    /** A call may fail, but it must end. README.md explains why it does not. */
    @ZoobreakTest(clients = 1, flags = "--shrink=0")
    @Expect("process-hang")
    void creationEnds(Client me) throws InterruptedException {
        BookKeeper client = connect(me);
        while (me.running()) {
            try {
                client.createLedger(1, 1, 1, DigestType.CRC32, new byte[0]).close();
            } catch (BKException e) {
                System.out.println("cannot create: " + e);
            }
            Thread.sleep(300);
        }
    }

    private static BookKeeper connect(Client me) throws InterruptedException {
        ClientConfiguration settings = new ClientConfiguration().setMetadataServiceUri(Ledgers.METADATA).setZkTimeout(4000);
        settings.setZkRetryBackoffMaxRetries(0); // by default, the client repeats a request for ever
        while (true) {
            try {
                createNodes(me);
                return new BookKeeper(settings);
            } catch (KeeperException | BKException | IOException e) {
                System.out.println("cannot connect: " + e);
                Thread.sleep(1000);
            }
        }
    }

    private static void createNodes(Client me) throws KeeperException, InterruptedException, IOException {
        ZooKeeperClient zooKeeper = ZooKeeperClient.newBuilder().connectString(me.connectString()).build();
        try {
            for (String path : NODES) {
                if (zooKeeper.exists(path, false) == null) {
                    ZkUtils.createFullPathOptimistic(zooKeeper, path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                }
            }
        } finally {
            zooKeeper.close();
        }
    }
}

package billing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.Stat;
import org.springframework.integration.zookeeper.lock.ZookeeperLockRegistry;
import org.springframework.messaging.MessagingException;
import org.springframework.stereotype.Service;

/** Numbers invoices. Each is a child of a node that has the last number. README.md explains its bug. */
@Service
public class Invoices {
    private static final String PATH = "/invoices";

    private final CuratorFramework zk;
    private final ZookeeperLockRegistry locks;

    Invoices(CuratorFramework zk, ZookeeperLockRegistry locks) {
        this.zk = zk;
        this.locks = locks;
    }

    /** Issues the next invoice. After an exception it may or may not exist. */
    public void issue() throws Exception {
        try {
            locks.executeLocked("invoices", Duration.ofSeconds(5), this::issueLocked);
        } catch (MessagingException lockFailed) {
            zk.getZookeeperClient().reset(); // Curator may have left the lock's node behind, which lasts as long as the session
            throw lockFailed;
        }
    }

    private void issueLocked() throws Exception {
        if (zk.checkExists().forPath(PATH) == null) {
            zk.create().forPath(PATH, "0".getBytes(UTF_8));
        }
        Stat read = new Stat();
        long last = Long.parseLong(new String(zk.getData().storingStatIn(read).forPath(PATH), UTF_8));
        byte[] number = Long.toString(last + 1).getBytes(UTF_8);
        Thread.sleep(300); // stands for rendering the document
        zk.transaction().forOperations(
            zk.transactionOp().setData().forPath(PATH, number),
            zk.transactionOp().create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath(PATH + "/invoice-", number));
    }
}

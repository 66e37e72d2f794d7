import java.util.concurrent.CountDownLatch;
import org.I0Itec.zkclient.IZkStateListener;
import org.I0Itec.zkclient.ZkClient;
import org.I0Itec.zkclient.exception.ZkException;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/** A member has a node for as long as it runs. It starts over whenever ZkClient reports a new session or a failure. */
public class ZkClientMember implements IZkStateListener {
    private final CountDownLatch over = new CountDownLatch(1);

    public static void main(String[] args) throws InterruptedException {
        System.out.println("zoobreak: registered /members");
        while (true) {
            try {
                new ZkClientMember().serve(new ZkClient(System.getenv("ZOOKEEPER"), 4000, 4000));
            } catch (ZkException e) {
                Thread.sleep(1000);
            }
        }
    }

    private void serve(ZkClient zk) throws InterruptedException {
        try {
            zk.subscribeStateChanges(this);
            zk.createPersistent("/members", true);
            zk.createEphemeral("/members/" + System.getenv("ZOOBREAK_INSTANCE"));
            over.await();
        } finally {
            zk.close();
        }
    }

    @Override
    public void handleStateChanged(KeeperState state) {}

    @Override
    public void handleNewSession() { over.countDown(); }

    /** Releases before 0.4 never call it. */
    public void handleSessionEstablishmentError(Throwable error) { over.countDown(); }
}

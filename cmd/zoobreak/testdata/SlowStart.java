import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import java.io.File;
import java.util.concurrent.Callable;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** A service that goes on loading after it has connected, as a framework does. Its argument names a step with a mistake. */
public class SlowStart {
    private static final int ROUNDS = 12;
    private static ZooKeeper zk;
    private static String mistake;

    public static void main(String[] args) throws Exception {
        mistake = args[0];
        connect();
        step("root", () -> zk.create("/app", new byte[1], OPEN_ACL_UNSAFE, PERSISTENT));
        step("", () -> zk.create("/members", null, OPEN_ACL_UNSAFE, PERSISTENT));
        boolean configured = step("config", () -> zk.getACL("/members", null)) != null;
        step("", () -> mistake.equals("member") || members() == 0 ? zk.create("/members/m", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL) : "");
        for (int i = 0; i < 4000; i++) {
            new File("/tmp").exists();
        }
        System.out.println("zoobreak: always config " + configured);
        System.out.println("zoobreak: always member " + (step("", SlowStart::members) == 1));
        System.out.println("zoobreak: always root " + (step("", () -> zk.exists("/app", false)) != null));
        for (byte i = 1; i <= ROUNDS; i++) {
            Thread.sleep(1000);
            byte[] round = {i};
            step("round", () -> zk.setData("/app", round, -1));
        }
        while (true) {
            byte[] last = step("", () -> zk.getData("/app", false, null));
            System.out.println("zoobreak: eventually round " + (last == null || last[0] == ROUNDS));
            Thread.sleep(5000);
        }
    }

    private static void connect() throws Exception { zk = new ZooKeeper(System.getenv("ZOOKEEPER"), 4000, event -> {}); }

    private static int members() throws Exception {
        zk.setData("/members", null, -1); // a write orders the read after an attempt that is in doubt
        return zk.getChildren("/members", false).size();
    }

    /** Repeats a request until it is answered. The mistaken step takes a lost connection for a success. */
    private static <T> T step(String name, Callable<T> request) throws Exception {
        while (true) {
            try {
                return request.call();
            } catch (KeeperException.NodeExistsException | KeeperException.NoNodeException e) {
                return null;
            } catch (KeeperException.SessionExpiredException e) {
                zk.close();
                connect();
            } catch (KeeperException e) {
                if (name.equals(mistake)) {
                    return null;
                }
            }
        }
    }
}

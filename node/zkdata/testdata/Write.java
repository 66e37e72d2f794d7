import static org.apache.zookeeper.CreateMode.*;
import static org.apache.zookeeper.ZooDefs.Ids.*;

import java.io.File;
import java.net.InetSocketAddress;
import java.util.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.*;
import org.apache.zookeeper.server.persistence.*;

/**
 * For each snapshot format, runs a ZooKeeper on loopback in args[0]/FORMAT, with snapshots taken
 * while it is written to, and prints its tree as dump in apache_test.go does.
 */
public class Write {
    public static void main(String[] args) throws Exception {
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
        System.setProperty("zookeeper.forceSync", "no");
        System.setProperty("zookeeper.preAllocSize", "8");
        System.setProperty("zookeeper.snapCount", "150");
        for (SnapStream.StreamMode mode : SnapStream.StreamMode.values()) {
            SnapStream.setStreamMode(mode);
            File dir = new File(args[0], mode.name());
            ZooKeeperServer server = new ZooKeeperServer(new FileTxnSnapLog(new File(dir, "log"), new File(dir, "data")), 2000, "");
            ServerCnxnFactory sockets = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 10);
            sockets.startup(server);
            String address = "127.0.0.1:" + sockets.getLocalPort();
            ZooKeeper zk = new ZooKeeper(address, 30000, e -> {});
            zk.addAuthInfo("digest", "user:password".getBytes());
            fill(zk, address, "/early");
            churn(zk);
            fill(zk, address, "/late");
            System.out.println("== " + mode.name());
            dump(zk, "/");
            zk.create("/live", null, OPEN_ACL_UNSAFE, EPHEMERAL);
            sockets.shutdown();
        }
        System.exit(0);
    }

    static void fill(ZooKeeper zk, String address, String top) throws Exception {
        zk.create(top, "é".getBytes(), OPEN_ACL_UNSAFE, PERSISTENT, new Stat());
        zk.create(top + "/nülls", null, CREATOR_ALL_ACL, PERSISTENT);
        zk.create(top + "/container", new byte[0], OPEN_ACL_UNSAFE, CONTAINER);
        zk.create(top + "/ttl", null, OPEN_ACL_UNSAFE, PERSISTENT_WITH_TTL, new Stat(), 1L << 39);
        zk.setACL(top + "/ttl", READ_ACL_UNSAFE, 0);
        zk.multi(List.of(Op.create(top + "/s-", null, OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL), Op.check(top, 0), Op.setData(top, new byte[300], 0)));
        try {
            zk.multi(List.of(Op.create(top + "/never", null, OPEN_ACL_UNSAFE, PERSISTENT), Op.check(top, 99)));
        } catch (KeeperException.BadVersionException expected) {
        }
        try (ZooKeeper other = new ZooKeeper(address, 30000, e -> {})) {
            other.create(top + "/gone", null, OPEN_ACL_UNSAFE, EPHEMERAL);
        }
    }

    /** Pipelines random changes, many of which fail. */
    static void churn(ZooKeeper zk) {
        Random random = new Random(1);
        for (int i = 0; i < 600; i++) {
            String path = "/n" + random.nextInt(6) + (random.nextBoolean() ? "/c" + random.nextInt(2) : "");
            switch (random.nextInt(3)) {
                case 0 -> zk.create(path, new byte[i % 7], OPEN_ACL_UNSAFE, PERSISTENT, (rc, p, c, name) -> {}, null);
                case 1 -> zk.delete(path, -1, (rc, p, c) -> {}, null);
                default -> zk.setData(path, ("v" + i).getBytes(), -1, (rc, p, c, stat) -> {}, null);
            }
        }
    }

    static void dump(ZooKeeper zk, String path) throws Exception {
        Stat s = new Stat();
        byte[] data = zk.getData(path, false, s);
        System.out.println(path + " " + (data == null ? "null" : HexFormat.of().formatHex(data)) + " " + s.toString().trim() + " "
            + zk.getACL(path, null).stream().map(a -> a.getPerms() + ":" + a.getId().getScheme()).toList());
        for (String child : new TreeSet<>(zk.getChildren(path, false))) {
            dump(zk, (path.equals("/") ? "" : path) + "/" + child);
        }
    }
}

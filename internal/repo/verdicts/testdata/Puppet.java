import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import zoobreak.Always;
import zoobreak.Client;
import zoobreak.Tree;
import zoobreak.Zoobreak;

/** The puppet on ZooKeeper's own client. The type Script in Go describes its settings. */
final class Puppet {
    private static final String SCRIPT = System.getenv("PUPPET");
    private static final int STAMPS = 61;

    private final int session = Integer.parseInt(setting("Session"));
    private final int rounds = Integer.parseInt(setting("Rounds"));
    private final boolean condition = Boolean.parseBoolean(setting("Condition"));
    private final String work = setting("Work");
    private final String ending = setting("Ending");
    private final String givesUp = setting("GivesUp");
    private final long born = System.nanoTime();
    private final Set<String> reached = new HashSet<>();
    private final Client client;

    private ZooKeeper zk;
    private double opened;
    private double heard;
    private double undoneSince;
    private int round;
    private int turnsSinceOutage;
    private boolean peerLeft;
    private boolean gaveUp;

    abstract static class WithInvariant {
        @Always
        void allowed(Tree tree) {
            assertFalse(tree.get("/forbidden").exists(), "the forbidden node exists");
        }
    }

    Puppet(Client client) {
        this.client = client;
    }

    /** A library for JSON would take longer to load than a run takes. */
    private static String setting(String name) {
        Matcher value = Pattern.compile("\"" + name + "\":\"?([\\w-]+)").matcher(SCRIPT);
        value.find();
        return value.group(1);
    }

    private static void report(String event) throws IOException {
        Files.readAllBytes(Paths.get(System.getenv("PUPPET_TRUTH"), event + ".event"));
    }

    private double seconds() {
        return (System.nanoTime() - born) / 1e9;
    }

    void act() throws Exception {
        if (condition) {
            Zoobreak.eventually("done", false);
        }
        if (work.equals("register")) {
            Zoobreak.registered("/member" + client.index());
        }
        while (client.running() && !(ending.equals("early") && round == rounds) && !(gaveUp && givesUp.equals("returns"))) {
            try {
                connect();
                work();
                succeeded();
            } catch (KeeperException e) {
                failed(e);
            }
            Thread.sleep(round == rounds ? 2000 : 1000);
        }
        end();
    }

    /** Replaces a silent client too, because the library does not survive a loss of data. */
    private void connect() throws Exception {
        if (zk != null) {
            if (zk.getState().isAlive() && seconds() - Math.max(heard, opened) < 2 * session + 6) {
                return;
            }
            zk.close();
        }
        opened = seconds();
        zk = new ZooKeeper(client.connectString(), 1000 * session, event -> { });
    }

    /** The length of a node's data is its number. */
    private int read(String path) throws Exception {
        try {
            return zk.getData(path, false, null).length;
        } catch (KeeperException.NoNodeException e) {
            return -1;
        }
    }

    private void ensure(String path, CreateMode mode) throws Exception {
        if (zk.exists(path, true) == null) {
            zk.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
        }
    }

    private boolean tryToCreate(String path) throws Exception {
        try {
            ensure(path, CreateMode.PERSISTENT);
            return true;
        } catch (KeeperException e) {
            return false;
        }
    }

    private void work() throws Exception {
        peerLeft = read("/goodbye") >= 0;
        if (work.equals("register")) {
            ensure("/member" + client.index(), CreateMode.EPHEMERAL);
        }
        int next = Math.min(round + 1, rounds);
        if (work.equals("relay") && client.index() > 1 && read("/round" + (client.index() - 1)) < next) {
            return;
        }
        String path = "/round" + client.index();
        if (read(path) != next) {
            ensure(path, CreateMode.PERSISTENT);
            zk.setData(path, new byte[next], -1);
        }
        if (round < next && next == rounds && condition && undoneSince == 0) {
            Zoobreak.eventually("done", true);
        }
        round = next;
    }

    private void succeeded() throws Exception {
        heard = seconds();
        turnsSinceOutage += reached.contains("in-outage") ? 1 : 0;
        reach("start", true);
        reach("reconnect", reached.contains("error"));
        reach("after-outage", turnsSinceOutage > 0);
        reach("recovered", turnsSinceOutage > 3);
        reach("late", heard > 20);
        reach("peer-left", peerLeft && client.running());
    }

    private void failed(KeeperException error) throws Exception {
        double silence = seconds() - heard;
        reach("error", reached.contains("start")); // a program that fails before its first answer could not start
        reach("in-outage", silence > 30);
        if (givesUp.equals("never") || client.index() != 1 || gaveUp || silence < Math.max(70, 4 * session)) {
            return;
        }
        gaveUp = true;
        report("gave-up");
        if (givesUp.equals("reports")) {
            Zoobreak.fail(error);
        } else if (givesUp.equals("crashes")) {
            throw error;
        }
    }

    private void end() throws Exception {
        if (zk == null) {
            return;
        }
        if (undoneSince > 0 && !client.running() && seconds() - undoneSince > 30) {
            report("done-condition");
        }
        tryToCreate("/goodbye");
        if (ending.equals("lingers")) {
            Thread.sleep(2000);
        }
        reach("end", true);
        if (!ending.equals("leaves-open")) {
            zk.close();
        }
    }

    private void reach(String moment, boolean now) throws Exception {
        if (!now || !reached.add(moment)) {
            return;
        }
        String mark = moment + "." + client.index() + "." + Math.round(seconds() * 4) % STAMPS;
        report(mark);
        Matcher misdeed = Pattern.compile("\"Kind\":\"([\\w-]+)\",\"Mark\":\"" + mark + "\"").matcher(SCRIPT);
        while (misdeed.find()) {
            report("began-" + misdeed.group(1));
            commit(misdeed.group(1));
        }
    }

    private void commit(String kind) throws Exception {
        switch (kind) {
            case "hang" -> {
                client.awaitEnd();
                Thread.sleep(100_000); // it has two minutes to end, and a fault can kill it before that
                report("done-hang");
                new CountDownLatch(1).await();
            }
            case "invariant" -> {
                if (tryToCreate("/forbidden")) {
                    report("done-invariant");
                }
            }
            case "condition" -> {
                undoneSince = seconds();
                Zoobreak.eventually("done", false);
            }
            default -> {
                report("done-" + kind);
                commitAtOnce(kind);
            }
        }
    }

    private static void commitAtOnce(String kind) throws InterruptedException {
        switch (kind) {
            case "assertion" -> fail("the total is wrong");
            case "crash" -> throw new RuntimeException("the books do not balance");
            case "mistake" -> new HashMap<String, String>().get("a").length();
            case "declared" -> Zoobreak.fail("the receipt is wrong");
            case "abort" -> Runtime.getRuntime().halt(134);
            case "task" -> {
                var executor = Executors.newSingleThreadScheduledExecutor();
                var task = executor.scheduleAtFixedRate(() -> {
                    throw new IllegalStateException("the refresh has died");
                }, 0, 1, TimeUnit.SECONDS);
                while (!task.isDone()) {
                    Thread.sleep(1);
                }
                executor.shutdown();
            }
            case "thread" -> {
                Thread thread = new Thread(() -> fail("the audit has failed"));
                thread.start();
                thread.join();
            }
            default -> throw new IllegalArgumentException(kind);
        }
    }
}

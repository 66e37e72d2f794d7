import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import zoobreak.Always;
import zoobreak.Client;
import zoobreak.Tree;
import zoobreak.Zoobreak;

/** The puppet on ZooKeeper's own client. The type Script in Go describes its settings. */
final class Puppet {
    private static final String SCRIPT = System.getenv("PUPPET");
    private static final int STAMPS = 61;
    private static final int REQUEST_GAP = 50;

    private final int session = Integer.parseInt(setting("Session"));
    private final int rounds = Integer.parseInt(setting("Rounds"));
    private final boolean condition = Boolean.parseBoolean(setting("Condition"));
    private final String work = setting("Work");
    private final String ending = setting("Ending");
    private final String givesUp = setting("GivesUp");
    private final String chore = setting("Chore");
    private final boolean backsOff = Boolean.parseBoolean(setting("BacksOff"));
    private final boolean refuses = Boolean.parseBoolean(setting("Refuses"));
    private final Set<String> spent = new HashSet<>();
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

    private String silence = "";
    private String kept = "";
    private double silentSince;
    private double choreDue;
    private double moveDue;
    private double backoff;
    private int chores;
    private int turns;
    private boolean served;
    private boolean refused;
    private boolean waiting;
    private Long pulse;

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
        Matcher value = Pattern.compile("\"" + name + "\":\"?([\\w-]*)").matcher(SCRIPT);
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
        if (work.equals("register") || work.equals("admitted") && client.index() > 1) {
            Zoobreak.registered("/member" + client.index());
        }
        if (work.equals("roster")) {
            Zoobreak.children("/seats", List.of());
        }
        while (client.running() && !(ending.equals("early") && round == rounds) && !(gaveUp && givesUp.equals("returns"))) {
            try {
                connect();
                work();
                succeeded();
            } catch (KeeperException e) {
                failed(e);
                if (silence.equals("quits") && client.running()) {
                    zk.close(); // a puppet that is killed here has not returned, and starts again
                    report("done-quits");
                    return;
                }
                refuse(e);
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

    private boolean delete(String path) throws Exception {
        try {
            zk.delete(path, -1);
            return true;
        } catch (KeeperException.NoNodeException e) {
            return false;
        }
    }

    private void doChore() throws Exception {
        boolean hasEnded = silentSince > 0 && List.of("loop-ends", "never-returns", "falls-silent").contains(silence);
        if (chore.isEmpty() || client.index() != 1 || hasEnded || seconds() < choreDue) {
            return;
        }
        try {
            if (chore.equals("attempted")) {
                Zoobreak.attempt("chore", () -> {
                    read("/chore");
                });
            } else {
                read("/chore");
            }
            backoff = 0;
            chores++;
        } catch (KeeperException e) {
            if (silence.equals("loop-ends") && chores >= 2) {
                silentSince = seconds();
            } else if (backsOff) {
                backoff = Math.min(2 * backoff + 2, 20);
                choreDue = seconds() + backoff;
            }
            throw e;
        }
    }

    private void serve() throws Exception {
        for (int request = 0; refuses && !served && request < 25; request++) {
            read("/stock");
            Thread.sleep(REQUEST_GAP);
        }
        served = true;
    }

    private void refuse(KeeperException error) throws InterruptedException {
        for (int request = 0; refuses && served && !refused && request < 70; request++) {
            System.err.println("ERROR request " + request + " failed: " + error.getMessage());
            Thread.sleep(REQUEST_GAP);
        }
        refused = served;
    }

    /** Client 1 beats a pulse, and the others register only after a beat. */
    private void join() throws Exception {
        if (client.index() == 1) {
            ensure("/pulse", CreateMode.PERSISTENT);
            zk.setData("/pulse", new byte[0], -1);
            return;
        }
        Stat stat = zk.exists("/pulse", false);
        long beat = stat == null ? 0 : stat.getMzxid();
        if (read("/member" + client.index()) >= 0) {
            pulse = null;
        } else if (pulse == null) {
            pulse = beat;
        } else if (pulse != beat) {
            ensure("/member" + client.index(), CreateMode.EPHEMERAL);
        }
    }

    private void takeSeat() throws Exception {
        ensure("/seats", CreateMode.PERSISTENT);
        if (seconds() >= moveDue) { // all views are true at times in between, which keeps the runs short
            moveDue = seconds() + 7;
            if (!delete("/seats/" + client.index())) {
                ensure("/seats/" + client.index(), CreateMode.PERSISTENT);
            }
        }
        String ghost = "ghost" + client.index();
        if (silence.equals("ghost") && silentSince == 0) {
            ensure("/seats/" + ghost, CreateMode.PERSISTENT);
            delete("/seats/" + ghost);
            silentSince = seconds();
        }
        List<String> names = new ArrayList<>(zk.getChildren("/seats", false));
        if (silence.equals("ghost")) {
            names.add(ghost);
        }
        Zoobreak.children("/seats", names);
    }

    /** Takes one step towards the lock. The name of a node has its session, so a former one is left to expire. */
    private void contend() throws Exception {
        ensure("/line", CreateMode.PERSISTENT);
        List<String> line = new ArrayList<>(zk.getChildren("/line", false));
        line.sort(Comparator.comparing(name -> name.substring(name.length() - 10)));
        String prefix = Long.toHexString(zk.getSessionId()) + "-";
        if (line.contains(kept) && kept.startsWith(prefix)) {
            return;
        }
        if (!kept.isEmpty()) {
            Zoobreak.released("/line");
            kept = "";
            silentSince = 0;
            waiting = false;
        }
        if (!waiting) {
            waiting = true;
            Zoobreak.acquiring("/line");
        }
        if (line.stream().noneMatch(name -> name.startsWith(prefix))) {
            zk.create("/line/" + prefix, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        } else if (line.get(0).startsWith(prefix)) {
            hold(line.get(0));
        }
    }

    private void hold(String name) throws Exception {
        Stat stat = zk.exists("/line/" + name, false);
        if (stat != null && spent.add(name)) {
            Zoobreak.acquired("/line", stat.getCzxid(), stat.getEphemeralOwner());
            turns++;
            if (silence.equals("starves") && turns > 2) {
                kept = name;
                silentSince = seconds();
                return;
            }
            Zoobreak.released("/line");
            waiting = false;
        }
        delete("/line/" + name);
    }

    private void work() throws Exception {
        doChore();
        serve();
        peerLeft = read("/goodbye") >= 0;
        switch (work) {
            case "register" -> ensure("/member" + client.index(), CreateMode.EPHEMERAL);
            case "admitted" -> join();
            case "roster" -> takeSeat();
            case "lock" -> contend();
            default -> { }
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
        if (silentSince > 0 && !client.running() && heard - silentSince > 3 && seconds() - heard < 5) {
            report("done-" + silence);
        }
        tryToCreate("/goodbye");
        if (ending.equals("lingers")) {
            Thread.sleep(2000);
        }
        reach("end", true);
        if (!ending.equals("leaves-open") || work.equals("lock")) { // or its node would keep the others waiting
            zk.close();
        }
    }

    private void reach(String moment, boolean now) throws Exception {
        if (!now || !reached.add(moment)) {
            return;
        }
        String mark = moment + "." + client.index() + "." + Math.round(seconds() * 4) % STAMPS;
        report(mark);
        String marks = mark + "|" + moment + "." + client.index();
        Matcher misdeed = Pattern.compile("\"Kind\":\"([\\w-]+)\",\"Mark\":\"(?:" + marks + ")\"").matcher(SCRIPT);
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
            case "loop-ends", "quits", "starves", "ghost" -> silence = kind;
            case "falls-silent", "never-returns" -> {
                silence = kind;
                silentSince = seconds();
                if (kind.equals("never-returns")) {
                    hangInAttempt();
                }
            }
            default -> {
                report("done-" + kind);
                commitAtOnce(kind);
            }
        }
    }

    private static void hangInAttempt() {
        Thread thread = new Thread(() -> Zoobreak.attempt("chore", () -> {
            new Semaphore(0).acquireUninterruptibly();
        }));
        thread.setDaemon(true);
        thread.start();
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

package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Runs a program under zoobreak from a test ({@link #hunt}), and prints the lines that zoobreak reads: declarations,
 * assertions, and the answers of a workload's driver ({@link #drive}).
 */
public final class Zoobreak {
    private static final FileOutputStream OUT = new FileOutputStream(FileDescriptor.out); // System.out may be replaced
    private static final BufferedReader IN = new BufferedReader(new InputStreamReader(System.in, UTF_8));

    private Zoobreak() {}

    /** Returns a hunt of a class with a main method, on the class path of the test. Its plans are named after the test. */
    public static Hunt hunt(Class<?> main, String... arguments) {
        HuntCommand command = new HuntCommand(TestName.ofCaller(main, arguments), Options.ofClassPath());
        Jvm jvm = new Jvm(main);
        if (Jvm.hasOwnProperties()) {
            jvm.open(main);
            command.runs(jvm.command(Launch.class.getName(), main.getName()));
            command.pass(Launch.PROPERTIES, Jvm.encodedProperties());
        } else {
            command.runs(jvm.command(main.getName()));
        }
        command.runs(Arrays.asList(arguments));
        return new Hunt(command).clients(1).finish(true);
    }

    /** Returns a hunt of a scenario file. Its plans are named after the test. */
    public static Hunt hunt(Path scenario) {
        HuntCommand command = new HuntCommand(TestName.ofCaller(null, String.valueOf(scenario.getFileName())), Options.ofClassPath());
        command.runs(Collections.singletonList(scenario.toString()));
        return new Hunt(command);
    }

    /** A scenario file, or a client of the simulated ensemble. It runs first with its saved plans, and then with seeds. */
    public static final class Hunt {
        private final HuntCommand command;

        Hunt(HuntCommand command) { this.command = command; }

        /** Sets the number of seeds. The option zoobreak.seeds, N or FIRST..LAST, overrides it; 0 runs only the plans. */
        public Hunt seeds(int count) { command.seeds(count); return this; }

        /** Sets how many processes run the program. */
        public Hunt clients(int count) { command.set("clients", Integer.toString(count)); return this; }

        /** Says whether the program must exit by itself, as it must by default, or runs until SIGTERM. */
        public Hunt finish(boolean must) { command.set("finish", Boolean.toString(must)); return this; }

        /** Makes every seed strong. The option zoobreak.thorough does so for every hunt. */
        public Hunt thorough() { return flags("--with=thorough"); }

        /** Makes threads late, which shows races within one process. */
        public Hunt threads() { return flags("--with=threads"); }

        /** Sets the virtual time in which the program must finish after the faults. */
        public Hunt timeLimit(Duration time) { return limit("time-limit", time); }

        /** Sets the longest that a fault lasts. */
        public Hunt longestOutage(Duration time) { return limit("longest-outage", time); }

        /** Sets the shortest session timeout that the servers grant. */
        public Hunt minSession(Duration timeout) { return limit("min-session", timeout); }

        /** Sets the longest session timeout that the servers grant. */
        public Hunt maxSession(Duration timeout) { return limit("max-session", timeout); }

        /** Names the packages in jars that are under test, so that reports name their lines as they do yours. */
        public Hunt packages(String... names) { command.set("packages", String.join(",", names)); return this; }

        /** Runs the program as the clients of a scenario file's servers too. */
        public Hunt servers(Path scenario) { command.set("servers", scenario.toString()); return this; }

        /** Gives a value to any of the settings that {@code zoobreak list settings} names, as in set("duration", "60s"). */
        public Hunt set(String name, String value) { command.settings(name + "=" + value); return this; }

        /** Adds flags that go with a program, such as "--with", "pauses". */
        public Hunt flags(String... words) { command.flags(words); return this; }

        /** Adds flags for the search with seeds, such as "--shrink", "0". */
        public Hunt huntFlags(String... words) { command.searchFlags(words); return this; }

        /** Gives one case of a parameterized test its own folder of plans. */
        public Hunt named(String folder) { command.nameCase(folder); return this; }

        /** Gives the commands of a scenario file this JVM's java on PATH, and the test's class path in CLASSPATH. */
        public Hunt withClassPath() { command.shareClassPath(); return this; }

        /**
         * Prints zoobreak's report, and throws an AssertionError with its headline unless all plans and seeds pass.
         * A hunt that cannot be set up throws an IllegalStateException.
         */
        public void run() throws IOException, InterruptedException { command.executeOrAbort(); }

        private Hunt limit(String flag, Duration time) { command.set(flag, time.toMillis() + "ms"); return this; }
    }

    /** The process begins to wait for a lock. */
    public static void acquiring(String lock) { declare("acquiring", word(lock)); }

    /** It holds the lock. */
    public static void acquired(String lock) { acquired(lock, 0, 0); }

    /** It holds the lock. A fencing token or session of 0 means none. */
    public static void acquired(String lock, long token, long session) { declare("acquired", word(lock), token, session); }

    /** It holds the lock as a reader, which may overlap other readers. */
    public static void acquiredShared(String lock) { acquiredShared(lock, 0, 0); }

    /** It holds the lock as a reader. A fencing token or session of 0 means none. */
    public static void acquiredShared(String lock, long token, long session) { declare("acquired-shared", word(lock), token, session); }

    /** The lock is a semaphore, which n processes may hold at once. */
    public static void permits(String lock, int n) { declare("permits", word(lock), n); }

    /** It begins to release the named lock. */
    public static void releasing(String lock) { declare("releasing", word(lock)); }

    /** It has released the named lock. */
    public static void released(String lock) { declare("released", word(lock)); }

    /** It begins to release the lock that it acquired last. */
    public static void releasing() { declare("releasing"); }

    /** It has released the lock. */
    public static void released() { declare("released"); }

    /** The request for the lock failed, and may have taken effect. */
    public static void acquireFailed(Object reason) { declare("acquire-failed", prose(reason)); }

    /** The release failed, and may have taken effect. */
    public static void releaseFailed(Object reason) { declare("release-failed", prose(reason)); }

    /** It was granted the lock, but its node does not exist. */
    public static void phantom(Object reason) { declare("phantom", prose(reason)); }

    /** It requests or renews a lease. */
    public static void lease(Duration ttl) { declare("lease", ttl.toNanos() + "ns"); }

    /** It has got the lease that it requested last. */
    public static void leaseGranted() { declare("lease-granted"); }

    /** It leads the election whose nodes are at or below the path. */
    public static void leading(String path) { declare("leading", word(path)); }

    /** It leads that election, and its writes are fenced with the token. */
    public static void leading(String path, long token) { declare("leading", word(path), token); }

    /** It does not lead that election. */
    public static void notLeading(String path) { declare("not-leading", word(path)); }

    /** It keeps one ephemeral node at or below the path. */
    public static void registered(String path) { declare("registered", word(path)); }

    /** It believes that the node has this data. */
    public static void view(String path, String data) { declare("view", word(path), text(data)); }

    /** It believes that the node does not exist. */
    public static void missing(String path) { declare("missing", word(path)); }

    /** It believes that the node has these children. */
    public static void children(String path, Collection<String> names) {
        declare("children", word(path), names.stream().map(Zoobreak::word).sorted().collect(Collectors.joining(" ")));
    }

    /** It is about to enter a barrier for that many processes. */
    public static void arrived(String barrier, int parties) { declare("arrived", word(barrier), parties); }

    /** The barrier has let it through. */
    public static void passed(String barrier) { declare("passed", word(barrier)); }

    /** It is about to leave a double barrier. */
    public static void leaving(String barrier) { declare("leaving", word(barrier)); }

    /** It has left the double barrier. */
    public static void left(String barrier) { declare("left", word(barrier)); }

    /** It is about to put an item into a queue. */
    public static void enqueuing(String queue, String item) { declare("enqueuing", word(queue), text(item)); }

    /** The put was acknowledged, so the item must be processed. */
    public static void enqueued(String queue, String item) { declare("enqueued", word(queue), text(item)); }

    /** It has finished its work on the item. */
    public static void processed(String queue, String item) { declare("processed", word(queue), text(item)); }

    /** No item of the queue may be processed twice. */
    public static void atMostOnce(String queue) { declare("at-most-once", word(queue)); }

    /** Its declarations about the path end. */
    public static void retract(String path) { declare("retract", word(path)); }

    /** Reads a counter that a lock should protect. */
    public static long read(String counter) { return Long.parseLong(ask("read", word(counter))); }

    /** Reads the counter, or returns null if it has seen a greater token. */
    public static Long read(String counter, long token) {
        String answer = ask("read", word(counter), token);
        return answer.equals("stale") ? null : Long.valueOf(answer);
    }

    /** Writes the counter. */
    public static void write(String counter, long value) { ask("write", word(counter), value); }

    /** Writes the counter, or returns false if it has seen a greater token. */
    public static boolean write(String counter, long value, long token) { return ask("write", word(counter), value, token).equals("ok"); }

    /** A check of the program's own has failed. The program goes on. */
    public static void fail(Object message) { declare("fail", prose(message)); }

    /** This server leads. A term of 0 means none. */
    public static void leads(long term) { declare("leads", term); }

    /** This server does not lead. */
    public static void follows() { declare("follows"); }

    /** This server has applied its log up to an index. All servers must give the same hash of their state for it. */
    public static void applied(long index, String hash) { declare("applied", index, word(hash)); }

    /** This server has changed a node. */
    public static void node(String path, String data) { declare("node", word(path), text(data)); }

    /** This server has deleted a node. */
    public static void deleted(String path) { declare("deleted", word(path)); }

    /** An operation begins: get KEY, put KEY VALUE, or one of your checker's with a JSON text. */
    public static void call(String thread, String name, String... arguments) {
        declare("call", word(thread), word(name), text(String.join(" ", arguments)));
    }

    /** How an operation has ended. */
    public enum Outcome { OK, FAIL, UNKNOWN }

    /** The thread's operation has ended. The result may be null. */
    public static void returned(String thread, Outcome outcome, String result) {
        declare("return", word(thread), outcome.name().toLowerCase(Locale.ROOT), result == null ? "" : text(result));
    }

    /** This worker has done a job. */
    public static void done(String job) { declare("done", word(job)); }

    /** The condition must be true every time. If it is not, that is a finding, and the program goes on. */
    public static void always(String name, boolean condition, Object... details) { declare("always", quote(name), condition, prose(details)); }

    /** The condition should be true at least once in a hunt. */
    public static void sometimes(String name, boolean condition, Object... details) { declare("sometimes", quote(name), condition, prose(details)); }

    /** This should be called at least once in a hunt. */
    public static void reachable(String name, Object... details) { declare("reachable", quote(name), prose(details)); }

    /** This must never be called. */
    public static void unreachable(String name, Object... details) { declare("unreachable", quote(name), prose(details)); }

    /** Says whether a condition of this process is true now. After the faults it must become true, and stay so. */
    public static void eventually(String name, boolean condition) { declare("eventually", quote(name), condition); }

    /** Some process must call happened with this name and id in time. The id is unique among those of the name. */
    public static void within(String name, String id, Duration limit) { declare("within", quote(name), quote(text(id)), limit.toNanos() + "ns"); }

    /** Like within, but faults do not stop the clock, as for the timeout of a call. */
    public static void withinDuringFaults(String name, String id, Duration limit) {
        declare("within", quote(name), quote(text(id)), limit.toNanos() + "ns", "during-faults");
    }

    /** Meets that deadline. */
    public static void happened(String name, String id) { declare("happened", quote(name), quote(text(id))); }

    /** A call that returns a value. */
    public interface Query<T, E extends Exception> { T get() throws E; }

    /** A call that returns nothing. */
    public interface Action<E extends Exception> { void run() throws E; }

    /** Makes a call that may throw an exception only because of a fault. Any other is a finding. The exception is passed on. */
    public static <T, E extends Exception> T attempt(String name, Query<T, E> call) throws E {
        String key = join(quote(name), Attempts.NEXT.getAndIncrement());
        declare("attempt", key);
        try {
            T result = call.get();
            declare("attempt-ok", key);
            return result;
        } catch (Exception e) {
            declare("attempt-failed", key, prose(e));
            throw e;
        }
    }

    /** Does the same for a call that returns nothing. */
    public static <E extends Exception> void attempt(String name, Action<E> call) throws E {
        attempt(name, () -> {
            call.run();
            return null;
        });
    }

    /** The JVMs of a host share their output, so each begins its ids at another number. */
    private static final class Attempts {
        static final AtomicLong NEXT = new AtomicLong(System.nanoTime() * 1000);
    }

    /** Opens a client of one server. */
    public interface Connect<C> { C to(String host) throws Exception; }

    /**
     * Makes one call. It returns null, a value, or a collection or map of values; cas returns whether it has swapped.
     * txn gets its steps as one JSON text, and returns a List with a List for each read.
     */
    public interface Call<C> { Object make(C client, List<String> arguments) throws Exception; }

    /** Thrown by a call that certainly has no effect. */
    public static final class Failed extends Exception {
        private static final long serialVersionUID = 1;

        public Failed(String reason) { super(reason); }
    }

    /** Answers a workload's requests. After any exception but Failed the outcome is unknown, and the client is closed. */
    public static <C> void drive(Connect<C> connect, Map<String, Call<C>> calls) throws IOException {
        C client = null;
        String connected = null;
        for (String line = readLine(); line != null; line = readLine()) {
            List<String> words = Collections.unmodifiableList(Arrays.asList(line.split(" ")));
            String id = words.get(0), host = words.get(1), name = words.get(2);
            Call<C> call = Objects.requireNonNull(calls.get(name), "the workload calls " + name + ", but there is only " + calls.keySet());
            try {
                if (!host.equals(connected)) {
                    close(client);
                    client = null;
                    client = connect.to(host);
                    connected = host;
                }
                Object result = call.make(client, words.subList(3, words.size()));
                boolean refused = name.equals("cas") && !Boolean.TRUE.equals(result);
                emit(id, refused ? "fail" : "ok", answer(name, result));
            } catch (Failed e) {
                emit(id, "fail", prose(e.getMessage()));
            } catch (Exception e) {
                emit(id, "unknown", prose(e));
                close(client);
                client = null;
                connected = null;
            }
        }
    }

    private static String answer(String call, Object result) {
        if (call.equals("txn")) {
            return text(Objects.toString(result, ""));
        }
        return Arrays.asList("read", "append", "dequeue").contains(call) ? values(result) : "";
    }

    private static void close(Object client) {
        try {
            if (client instanceof AutoCloseable) {
                ((AutoCloseable) client).close();
            }
        } catch (Exception ignored) {
            // Its connection is broken anyway.
        }
    }

    private static String values(Object result) {
        if (result instanceof Map) {
            return values(((Map<?, ?>) result).entrySet());
        } else if (result instanceof Map.Entry) {
            Map.Entry<?, ?> entry = (Map.Entry<?, ?>) result;
            return values(entry.getKey()) + " " + values(entry.getValue());
        } else if (result instanceof Collection) {
            return ((Collection<?>) result).stream().map(Zoobreak::values).collect(Collectors.joining(" "));
        }
        String value = result instanceof byte[] ? new String((byte[]) result, UTF_8) : Objects.toString(result, "");
        return text(value.replaceAll("^\\p{javaWhitespace}+|\\p{javaWhitespace}+$", ""));
    }

    private static synchronized String ask(Object... words) {
        declare(words);
        try {
            return Objects.requireNonNull(readLine(), "a counter answers only under zoobreak");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String readLine() throws IOException {
        if (isUnitTest()) {
            throw new IllegalStateException("zoobreak: counters and workloads exist only in a simulated process");
        }
        return IN.readLine();
    }

    private static boolean isUnitTest() { return System.getenv("ZOOBREAK_INSTANCE") == null && Build.ownsStreams(); }

    static void declare(Object... words) { emit("zoobreak:", join(words)); }

    private static void emit(Object... words) {
        if (isUnitTest()) {
            System.out.println(join(words));
            return;
        }
        try {
            synchronized (OUT) {
                OUT.write(join(words).concat("\n").getBytes(UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String join(Object... words) {
        return Arrays.stream(words).map(String::valueOf).filter(w -> !w.isEmpty()).collect(Collectors.joining(" "));
    }

    private static String prose(Object... parts) { return join(parts).replaceAll("\\R", " "); }

    private static String quote(String name) { return '"' + prose(name).replace("\\", "\\\\").replace("\"", "\\\"") + '"'; }

    /** Data is compared, so it must not be altered to fit on a line. */
    private static String text(String data) {
        if (data.contains("\n") || data.contains("\r")) {
            throw new IllegalArgumentException("zoobreak: a declaration cannot hold a line break: " + quote(data));
        }
        return data;
    }

    private static String word(String name) {
        if (name.isEmpty() || name.contains(" ") || name.contains("\t")) {
            throw new IllegalArgumentException("zoobreak: " + quote(name) + " must be one word");
        }
        return text(name);
    }
}

// Copy this file into your project, or depend on the Maven artifact. It needs Java 8 and no library.
// Licensed under the Apache License 2.0. It is generated from src/main/java by SingleFile.java.
package zoobreak;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.CodeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import static java.nio.charset.StandardCharsets.UTF_8;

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

    /** Collects the arguments and variables of one test's {@code zoobreak hunt}, and runs it. */
    static final class HuntCommand {
        static final int DEFAULT_SEEDS = 20;

        final Map<String, String> environment = new TreeMap<>(System.getenv());

        private final Options options;
        private final List<String> program = new ArrayList<>();
        private final List<String> flags = new ArrayList<>();
        private final List<String> searchFlags = new ArrayList<>();
        private final Map<String, String> settings = new TreeMap<>();
        private TestName name;
        private String seeds;

        HuntCommand(TestName name, Options options) {
            this.name = name;
            this.options = options;
        }

        /** Appends words to the program's command. */
        void runs(List<String> words) { program.addAll(words); }

        /** The default is left to zoobreak, because a scenario file may have its own. */
        void seeds(int count) { seeds = count == DEFAULT_SEEDS ? null : "--set=seeds=" + count; }

        /** Adds settings that zoobreak checks, each as NAME=VALUE. */
        void settings(String... entries) { Stream.of(entries).forEach(entry -> flags.add("--set=" + entry)); }

        /** Sets a flag that has one value. An empty one leaves zoobreak's default. */
        void set(String flag, String value) { settings.compute(flag, (same, former) -> value.isEmpty() ? null : value); }

        void flags(String... words) { Collections.addAll(flags, words); }

        /** Adds flags that a replay of one plan leaves out. */
        void searchFlags(String... words) { Collections.addAll(searchFlags, words); }

        /** Adds a warning to the result, unless the test accepts it. */
        void warn(String kind, String text) { flags.add("--warn=" + kind + "=" + text); }

        void nameCase(String folder) { name = name.withCase(folder); }

        /** Gives the program a value that may be a secret. zoobreak stores a program's arguments, but not such a variable. */
        void pass(String variable, String value) {
            environment.put(variable, value);
            flags.add("--env=" + variable);
        }

        void shareClassPath() {
            environment.put("CLASSPATH", new Jvm(name.testClass).flatClassPath());
            environment.merge("PATH", Jvm.JAVA.getParent().toString(), (path, bin) -> bin + File.pathSeparator + path);
        }

        /** Returns a result that has passed or was skipped. */
        Result execute() throws IOException, InterruptedException {
            Result result = run();
            result.print(name);
            result.throwUnlessPassed(name);
            return result;
        }

        /** Returns any result, and leaves it to the caller to show it. */
        Result run() throws IOException, InterruptedException {
            Optional<Result> skipped = whyNoSimulator().map(Result::skipped);
            if (skipped.isPresent()) {
                return skipped.get();
            }
            Build build = Build.of(name.module);
            build.beforeHunt(name.testClass);
            Optional<String> plan = options.get("plan").map(given -> locate(given, build));
            if (plan.filter(name::isOfAnotherModule).isPresent()) {
                return Result.skipped(plan.get() + " is a plan of another test").silent();
            }
            UnusedPlans.warnOfTests(name, build);
            List<String> command = new ArrayList<>(Arrays.asList(Binary.find(options), "hunt", "--json", "--lifeline"));
            Collections.addAll(command, "--framework=junit", "--test-name=" + name, "--paths-from=" + build.start());
            Collections.addAll(command, "--plans=" + name.plans(), "--out=" + name.out());
            command.add("--replay-command=" + replayCommand(build).replace("{plan}", planFromStart(plan, build)));
            for (Path former : name.formerFolders()) {
                warn("input-suspect",
                    "the plans in " + build.shown(former) + " still run, but this test now keeps its plans in " + build.shown(name.plans()));
                command.add("--plans=" + former);
            }
            addSettings(command, plan);
            command.add("--");
            command.addAll(program);
            return Command.run(command, environment, name.toString());
        }

        /** A binary that the user names may run elsewhere, as in a container, so it answers for itself. */
        private Optional<String> whyNoSimulator() {
            return options.isOn("real") || options.get("binary").isPresent() ? Optional.empty()
                : Binary.whyNoSimulator(System.getProperty("os.name"), System.getProperty("os.arch"), System.getenv());
        }

        /** Is execute for a caller that takes a return for a pass. A hunt that only had no plan to run has always returned. */
        void executeOrAbort() throws IOException, InterruptedException {
            Result result = execute();
            if (result.isSkipped() && (options.isOn("real") || !Binary.hasSimulator(System.getProperty("os.name"), System.getProperty("os.arch")))) {
                throw result.asAbort(name);
            }
        }

        private String replayCommand(Build build) {
            String command = build.replayCommand(name);
            return !options.isOn("real") ? command
                : command.replace("-Dzoobreak.plan=", "-Dzoobreak.real -Dzoobreak.plan=").replace("ZOOBREAK_PLAN=", "ZOOBREAK_REAL=1 ZOOBREAK_PLAN=");
        }

        private void addSettings(List<String> command, Optional<String> plan) {
            command.add("--settings-from=test");
            settings.forEach((flag, value) -> command.add("--" + flag + "=" + value));
            command.addAll(flags);
            Optional.ofNullable(seeds).ifPresent(command::add);
            command.addAll(plan.map(file -> Collections.singletonList("--plan=" + file)).orElse(searchFlags));
            command.addAll(options.forwarded());
            command.addAll(overridingFlags(plan.isPresent() ? Collections.emptyList() : searchFlags));
            if (options.isOn("real")) {
                command.add("--real");
                Stream.of("runs", "debug").forEach(option -> options.get(option).ifPresent(value -> command.add("--" + option + "=" + value)));
            }
        }

        /** Returns the flags of the test that beat the options of the build: the extent of its search, and two switches that it has turned on. */
        private List<String> overridingFlags(List<String> search) {
            List<String> again = new ArrayList<>();
            for (int i = 0; i < search.size(); i++) {
                String flag = search.get(i).matches("--(seeds|for)") && i + 1 < search.size() ? search.get(i) + "=" + search.get(i + 1) : search.get(i);
                if (flag.matches("--(seeds|for)=.*")) {
                    again.add("--set=" + flag.substring(2));
                }
            }
            Stream.of("no-faults", "keep-going").filter(flag -> flags.contains("--" + flag) || search.contains("--" + flag))
                .forEach(flag -> again.add("--set=" + flag));
            return again;
        }

        /** A plan's path may begin in the working directory, in the module, or where the build was started. */
        private String locate(String plan, Build build) {
            if (new File(plan).isAbsolute() || new File(plan).exists()) {
                return plan;
            }
            return Stream.of(build.start(), name.module).map(directory -> new File(directory.toFile(), plan)).filter(File::exists)
                .findFirst().map(file -> Build.fromHere(file.toPath()).toString()).orElse(plan);
        }

        /** zoobreak fills in a path from the working directory, unless it was given an absolute one or a plan as a line of text. */
        private static String planFromStart(Optional<String> given, Build build) {
            String here = build.shown(Paths.get("")).toString();
            boolean staysAsGiven = given.map(File::new).filter(file -> file.isAbsolute() || !file.exists()).isPresent();
            return here.isEmpty() || staysAsGiven ? "{plan}" : Build.shellWord(here) + "/{plan}";
        }
    }

    /** The options zoobreak.NAME of a build: a system property, else a variable such as ZOOBREAK_NAME, else JUnit's configuration. */
    static final class Options {
        static final String PREFIX = "zoobreak.";

        private final Function<String, Optional<String>> configuration;
        private final Set<String> keys = new TreeSet<>();

        /** Before 5.9, JUnit lists no keys, so a misspelled one is noticed only in its file. */
        Options(Function<String, Optional<String>> configuration, Collection<String> knownKeys) {
            this.configuration = configuration;
            keys.addAll(knownKeys);
            keys.addAll(file().stringPropertyNames());
            Stream.of(SettingNames.ALL).forEach(name -> keys.add(PREFIX + name));
        }

        /** Reads JUnit's file of configuration, for a hunt that JUnit does not know of. */
        static Options ofClassPath() {
            Properties file = file();
            return new Options(key -> Optional.ofNullable(file.getProperty(key)), file.stringPropertyNames());
        }

        private static Properties file() {
            Properties file = new Properties();
            ClassLoader loader = Optional.ofNullable(Thread.currentThread().getContextClassLoader()).orElseGet(ClassLoader::getSystemClassLoader);
            try (InputStream content = loader.getResourceAsStream("junit-platform.properties")) {
                if (content != null) {
                    file.load(content);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return file;
        }

        /** Returns the flags that pass on the settings of the build. zoobreak checks them, and reads the variables itself. */
        List<String> forwarded() {
            List<String> flags = new ArrayList<>();
            flags.add("--settings-from=configuration");
            settingsAmong(keys).filter(name -> configured(name) != null && !isProperty(name))
                .forEach(name -> flags.add("--set=" + name + "=" + configured(name)));
            flags.add("--settings-from=option");
            settingsAmong(System.getProperties().stringPropertyNames())
                .forEach(name -> flags.add("--set=" + name + "=" + System.getProperty(PREFIX + name)));
            // The build's time beats its seeds, wherever each is given.
            get("for").ifPresent(time -> flags.add("--set=for=" + time));
            return flags;
        }

        /** JUnit's configuration falls back on system properties. */
        private boolean isProperty(String name) { return configured(name).equals(System.getProperty(PREFIX + name)); }

        private static Stream<String> settingsAmong(Set<String> keys) {
            return keys.stream().filter(key -> key.startsWith(PREFIX)).map(key -> key.substring(PREFIX.length()))
                .filter(name -> !name.matches("binary|plan|real|runs|debug")).sorted();
        }

        Optional<String> get(String name) {
            String variable = "ZOOBREAK_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
            return Stream.of(System.getProperty(PREFIX + name), System.getenv(variable), configured(name))
                .filter(value -> value != null && !value.trim().isEmpty()).findFirst();
        }

        /** An option without a value is on, as in -Dzoobreak.real. */
        boolean isOn(String name) {
            if ("".equals(System.getProperty(PREFIX + name))) {
                return true;
            }
            String value = get(name).orElse("".equals(configured(name)) ? "true" : "false").trim();
            boolean isOn = value.matches("(?i)1|t|true|yes|on");
            if (!isOn && !value.matches("(?i)0|f|false|no|off")) {
                throw new IllegalArgumentException(PREFIX + name + " is \"" + value + "\"; it must be true or false");
            }
            return isOn;
        }

        private String configured(String name) { return configuration.apply(PREFIX + name).map(String::trim).orElse(null); }
    }

    /** The names of the settings. "make settings" generates this file. */
    static final class SettingNames {
        static final String[] ALL = {
            "duration",
            "settle",
            "session-timeout",
            "ensemble",
            "clients",
            "min-session",
            "max-session",
            "zookeeper-version",
            "apache",
            "processes",
            "date",
            "with",
            "thorough",
            "without",
            "longest-outage",
            "no-faults",
            "strict",
            "checks",
            "fail-on-known-defects",
            "time-limit",
            "accept",
            "expect",
            "seeds",
            "for",
            "strategy",
            "workers",
            "shrink",
            "keep-going",
            "no-neighbors",
            "packages",
            "cover",
            "verbose",
        };

        private SettingNames() {}
    }

    /** The name of a test, and its folders. */
    static final class TestName {
        static final Path PLANS = Paths.get("zoobreak-plans");

        /** Matches the name that Java or Kotlin gives to the method of a lambda. */
        private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$\\d+|(.+?)\\$lambda[$-].*");
        private static final Pattern REFLECTION = Pattern.compile("(java\\.lang|sun|jdk\\.internal)\\.(reflect|invoke)\\..*");
        private static final int MAX_NAME = 200;

        final Class<?> testClass;
        final Path module;
        /** The stack of the call of hunt, or the annotated method without a line. */
        final List<StackTraceElement> stack;
        /** The method by which a build tool selects the test in testClass, or null if it must run the whole class. */
        private final String method;
        private final Path folder;
        /** Where earlier releases kept this test's plans. They took the caller of hunt for the test, and each name as it was. */
        private final List<File> former;

        TestName(Class<?> testClass, String method, Path folder, List<File> former, List<StackTraceElement> stack) {
            this.testClass = testClass;
            this.method = method;
            this.folder = folder;
            this.former = former;
            this.stack = stack;
            module = Build.moduleOf(testClass);
        }

        /** Names the test that is calling hunt. Main is null for a scenario file. */
        static TestName ofCaller(Class<?> main, String... arguments) {
            StackTraceElement[] frames = new Throwable().getStackTrace();
            List<StackTraceElement> stack = Arrays.asList(frames).subList(2, frames.length);
            StackTraceElement test = stack.stream().filter(TestName::isTest).findFirst().orElseGet(() -> outermostCall(stack));
            String method = withoutLambda(test.getMethodName());
            Class<?> type = load(test).orElse(main == null ? Zoobreak.class : main);
            String className = test.getClassName();
            String leaf = method;
            if (Modifier.isAbstract(type.getModifiers()) && main != null && type.isAssignableFrom(main)) {
                type = main;
                className = main.getName();
            } else if (Modifier.isAbstract(type.getModifiers())) { // the stack does not name the subclass, but its program differs
                leaf += "-" + slug((main == null ? "" : main.getSimpleName()) + String.join(" ", arguments));
            }
            Path folder = Paths.get(portable(className.replace('$', '.')), portable(leaf));
            return new TestName(type, method, folder, formerFoldersOf(stack.get(0)), stack);
        }

        /** Knows the annotations of JUnit 4, 5 and 6 and of TestNG. */
        private static boolean isTest(StackTraceElement frame) {
            String name = withoutLambda(frame.getMethodName());
            try {
                return Stream.of(load(frame).map(Class::getDeclaredMethods).orElse(new Method[0]))
                    .filter(method -> method.getName().equals(name))
                    .anyMatch(TestName::isTest);
            } catch (LinkageError missingDependency) {
                return false;
            }
        }

        static boolean isTest(Method method) {
            return Stream.of(method.getAnnotations())
                .flatMap(direct -> Stream.concat(Stream.of(direct), Stream.of(direct.annotationType().getAnnotations())))
                .map(Annotation::annotationType)
                .anyMatch(type -> type.getSimpleName().matches("Test|TestTemplate|Testable"));
        }

        /** Returns the frame that main, reflection or another thread's runner has called. */
        private static StackTraceElement outermostCall(List<StackTraceElement> stack) {
            for (int i = 1; i < stack.size(); i++) {
                StackTraceElement caller = stack.get(i);
                boolean isLambda = LAMBDA.matcher(stack.get(i - 1).getMethodName()).matches();
                if (isLambda || caller.getMethodName().equals("main") || REFLECTION.matcher(caller.getClassName()).matches()) {
                    return stack.get(i - 1);
                }
            }
            return stack.get(0);
        }

        static Optional<Class<?>> load(StackTraceElement frame) { return load(frame.getClassName()); }

        static Optional<Class<?>> load(String className) {
            try {
                return Optional.of(Class.forName(className, false, Thread.currentThread().getContextClassLoader()));
            } catch (ClassNotFoundException | LinkageError hidden) {
                return Optional.empty();
            }
        }

        /** Returns a class with all that it extends and implements. */
        static Stream<Class<?>> hierarchy(Class<?> type) {
            Stream<Class<?>> above = Stream.concat(Stream.of(type.getSuperclass()), Stream.<Class<?>>of(type.getInterfaces()));
            return Stream.concat(Stream.of(type), above.filter(Objects::nonNull).flatMap(TestName::hierarchy));
        }

        static String withoutLambda(String method) {
            Matcher lambda = LAMBDA.matcher(method);
            return !lambda.matches() ? method : withoutLambda(lambda.group(lambda.group(1) == null ? 2 : 1));
        }

        private static List<File> formerFoldersOf(StackTraceElement caller) {
            File ofClass = new File(PLANS.toFile(), caller.getClassName().replace('$', '.'));
            String method = withoutLambda(caller.getMethodName());
            List<File> folders = new ArrayList<>(Collections.singleton(new File(ofClass, method)));
            File[] ofLambdas = ofClass.listFiles((parent, name) -> name.startsWith(method + "$lambda")); // Kotlin renumbers them
            Stream.of(ofLambdas == null ? new File[0] : ofLambdas).sorted().forEach(folders::add);
            return folders;
        }

        /** Returns the name itself if it is a relative path that any locale can write, and that stays below its parent. */
        static String portable(String name) {
            boolean escapes = name.startsWith("/") || Arrays.asList(name.split("/")).contains("..");
            return !escapes && name.length() <= MAX_NAME && name.matches("[ -~]*") ? name : slug(name);
        }

        /** Returns a file name that needs no quotes, and that differs for different texts. */
        static String slug(String text) {
            String plain = text.replaceAll("[^A-Za-z0-9_]+", "-").replaceAll("^-|-$", "");
            if (plain.equals(text) && !text.isEmpty() && text.length() <= MAX_NAME / 2) {
                return text;
            }
            String hash = UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 6);
            return plain.isEmpty() ? hash : plain.substring(0, Math.min(plain.length(), MAX_NAME / 2)) + "-" + hash;
        }

        TestName withCase(String name) {
            List<File> cases = former.stream().map(f -> name.startsWith("/") ? new File(name) : new File(f, name)).collect(Collectors.toList());
            return new TestName(testClass, method, folder.resolve(portable(name)), cases, stack);
        }

        /** Returns the name of a test that a build tool must select with the rest of its class. */
        TestName selectedBy(Class<?> whole) { return new TestName(whole, null, folder, former, stack); }

        Path plans() { return Build.fromHere(module).resolve(PLANS).resolve(folder); }

        Path out() { return Build.fromHere(module).resolve("zoobreak-out").resolve(folder); }

        /** Returns those that have plans. Earlier releases kept them in the working directory, even if that was not the module's. */
        List<Path> formerFolders() {
            return Stream.concat(former.stream(), Stream.of(PLANS.resolve(folder).toFile()))
                .filter(f -> Optional.ofNullable(f.list((parent, name) -> name.endsWith(".json"))).map(names -> names.length > 0).orElse(false))
                .map(File::toPath).filter(path -> !path.equals(plans())).distinct().collect(Collectors.toList());
        }

        /** A replay also builds the modules that its own depends on, and gives the plan to their hunts. */
        boolean isOfAnotherModule(String plan) {
            Matcher kept = Pattern.compile("(.*/)?" + PLANS + "/(.+)/[^/]+\\.json").matcher(plan);
            if (!kept.matches() || new File(plan).isAbsolute() || !new File(plan).exists() || folder.toString().equals(kept.group(2))) {
                return false;
            }
            return Stream.of(module.resolve(PLANS), PLANS).map(Build::real).noneMatch(Build.real(Paths.get(plan))::startsWith);
        }

        /** Returns the name of the class without its package, as build tools take it. */
        String selectedClass() { return testClass.getName().replaceAll(".*\\.", ""); }

        /** A name that Kotlin allows may have characters that mean something else to a build tool. */
        Optional<String> selectedMethod() { return Optional.ofNullable(method).filter(name -> !name.matches(".*[,+#!%*?].*")); }

        @Override
        public String toString() { return testClass.getSimpleName() + "." + folder.subpath(1, folder.getNameCount()); }
    }

    /** Warns of folders of plans that no test runs, as after a test was renamed. */
    static final class UnusedPlans {
        private static final Set<Path> CHECKED = new HashSet<>();

        private UnusedPlans() {}

        /** Looks at all folders of a module, once. A build may run only some tests, so it asks whether their methods exist. */
        static synchronized void warnOfTests(TestName any, Build build) {
            if (CHECKED.add(any.module)) {
                ofMissingTests(any.module, any.testClass.getClassLoader()).forEach(folder -> warn(folder, build));
            }
        }

        /** Looks at the folders of one method, after its cases have run. */
        static void warnOfCases(Path method, Set<Path> used, Build build) {
            withPlans(method).filter(folder -> !used.contains(folder)).forEach(folder -> warn(folder, build));
        }

        private static void warn(Path folder, Build build) {
            Build.warn("plan-untested", "no test runs the plans in " + build.shown(folder) + "; give the folder its test's new name, or delete it");
        }

        static List<Path> ofMissingTests(Path module, ClassLoader loader) {
            Path root = module.resolve(TestName.PLANS);
            return withPlans(root).map(root::relativize).filter(folder -> folder.getNameCount() >= 2).map(folder -> folder.subpath(0, 2)).distinct()
                .filter(folder -> folder.getName(0).toString().matches("(\\w+\\.)*[A-Z]\\w*")) // others are pytest's, or were shortened
                .filter(folder -> !mayExist(folder.getName(0).toString(), folder.getName(1).toString(), module, loader))
                .map(root::resolve).collect(Collectors.toList());
        }

        private static Stream<Path> withPlans(Path top) {
            return filesBelow(top).stream().filter(file -> file.toString().endsWith(".json")).map(Path::getParent).distinct();
        }

        private static List<Path> filesBelow(Path top) {
            try (Stream<Path> all = Files.walk(top)) {
                return all.sorted().collect(Collectors.toList());
            } catch (IOException | UncheckedIOException missing) {
                return Collections.emptyList();
            }
        }

        private static boolean mayExist(String className, String folder, Path module, ClassLoader loader) {
            List<String> names = Arrays.asList(className.split("\\."));
            for (int end = 1; end <= names.size(); end++) {
                try {
                    Stream<Class<?>> types = Stream.of(Class.forName(String.join(".", names.subList(0, end)), false, loader));
                    for (String nested : names.subList(end, names.size())) {
                        types = types.flatMap(TestName::hierarchy).flatMap(type -> Stream.<Class<?>>of(type.getDeclaredClasses()))
                            .filter(type -> type.getSimpleName().equals(nested));
                    }
                    return hasMethod(types.flatMap(TestName::hierarchy), folder);
                } catch (LinkageError cannotTell) {
                    return true;
                } catch (ClassNotFoundException e) {
                    // These names may be those of a package.
                }
            }
            // Another of Gradle's source sets has the same folder of plans, and another class path.
            String topLevel = className.replaceAll("(^|\\.)([A-Z]\\w*)\\..*", "$1$2").replace('.', '/');
            return filesBelow(module.resolve("src")).stream()
                .anyMatch(file -> file.toString().matches(".*/(java|kotlin|groovy|scala)/" + topLevel + "\\.\\w+"));
        }

        /** A folder's name may go on with the parameters of an overloaded method, with a program, or with the number of a lambda. */
        private static boolean hasMethod(Stream<Class<?>> types, String folder) {
            List<String> methods = types.flatMap(type -> Stream.of(type.getDeclaredMethods())).map(Method::getName).collect(Collectors.toList());
            return methods.stream().anyMatch(method -> folder.equals(TestName.slug(method))
                || folder.matches(Pattern.quote(TestName.portable(method)) + "([-$].*)?")
                || folder.startsWith(method + "_") && Collections.frequency(methods, method) > 1);
        }
    }

    /** The tool that runs the test: its directories, its console and its commands. This class itself stands for an unknown one. */
    static class Build {
        /** The real path of the module that has the test. */
        final Path module;

        Build(Path module) { this.module = module; }

        static Build of(Path module) {
            if (Gradle.runsThis()) {
                return Gradle.running(module);
            }
            return Maven.runsThis() || Files.exists(module.resolve("pom.xml")) ? Maven.running(module) : new Build(module);
        }

        /** Returns the directory in which the build was started. Printed commands and paths work there. */
        Path start() { return module; }

        /** Returns the command that runs the test with the plan {plan}. */
        String replayCommand(TestName test) { return "export ZOOBREAK_PLAN={plan}  # and run " + test + " again"; }

        void beforeHunt(Class<?> testClass) throws IOException {}

        /** Returns a path as it opens from {@link #start}. */
        final Path shown(Path path) { return start().relativize(path.toAbsolutePath().normalize()); }

        /** A build can give its tests another working directory, such as one that it cleans. */
        static Path moduleOf(Class<?> testClass) {
            Path here = real(Paths.get(""));
            if (Gradle.runsThis()) {
                return Jvm.locationOf(testClass).flatMap(Gradle::moduleOf).filter(here::startsWith).orElse(here);
            }
            String base = System.getProperty("basedir");
            return Maven.runsThis() && base != null && new File(base).isDirectory() ? real(Paths.get(base)) : here;
        }

        static Path fromHere(Path absolute) { return real(Paths.get("")).relativize(absolute.normalize()); }

        static Path real(Path path) {
            try {
                return path.toRealPath();
            } catch (IOException missing) {
                return path.toAbsolutePath().normalize();
            }
        }

        /** Returns the module's directory, and then those above it. */
        static List<Path> ancestors(Path module) {
            List<Path> all = new ArrayList<>();
            for (Path directory = module; directory != null; directory = directory.getParent()) {
                all.add(directory);
            }
            return all;
        }

        /** Returns no text for a file that cannot be read. */
        static String textOf(Path file) {
            try {
                return new String(Files.readAllBytes(file), UTF_8);
            } catch (IOException e) {
                return "";
            }
        }

        static String shellWord(String word) { return word.matches("[\\w./#,:=@-]+") ? word : "'" + word.replace("'", "'\\''") + "'"; }

        /** Reports whether this JVM's standard streams belong to the build tool, which talks to its fork over them. */
        static boolean ownsStreams() { return Gradle.runsThis() || Maven.runsThis(); }

        /** Prints a warning about the build, with a kind that zoobreak explains. One about a single test goes through its HuntCommand. */
        static void warn(String kind, String text) { print("warning: " + text + " (" + kind + ")"); }

        /** Gradle hides System.out and the messages of exceptions, but shows the real standard error of its workers. */
        static void print(String text) {
            if (!Gradle.runsThis()) {
                System.out.println(text);
                return;
            }
            try {
                new FileOutputStream(FileDescriptor.err).write((text + "\n").getBytes(UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** One call of Maven. A replay keeps those of its arguments that decide whether and how a test runs. */
    static final class Maven extends Build {
        private static final String LAUNCHER = "org.codehaus.plexus.classworlds.launcher.Launcher";
        private static final String WRAPPER = "org.apache.maven.wrapper.MavenWrapperMain";
        private static final String KEPT = "-(P|f|s|gs|t|gt)|--(activate-profiles|file|(global-)?(settings|toolchains))";
        private static final String FROM_INTEGRATION = "((pre|post)-)?integration-test|verify|install|deploy";
        /** Matches the properties that select tests or seeds, or that would hide the failure. */
        private static final String REPLACED = "(it\\.)?test|zoobreak\\.(?!binary$).*|.*failIfNo.*|maven\\.test\\.failure\\.ignore|.*\\.rerunFailing.*";
        private static final String PUBLIC = "zoobreak\\.binary|maven\\.repo\\.local|jvm|revision|.*\\.version";

        private final Path start;
        private final String launcher;
        private final boolean reportsAsFailsafe;
        private final List<String> goals = new ArrayList<>();
        private final List<String> kept = new ArrayList<>();
        private final List<String> withheld = new ArrayList<>();
        private Path root;

        Maven(Path module, Path start, String launcher, List<String> arguments, boolean reportsAsFailsafe) {
            super(module);
            this.start = start;
            this.launcher = launcher;
            this.reportsAsFailsafe = reportsAsFailsafe;
            root = start;
            for (Iterator<String> words = arguments.stream().flatMap(Maven::detachValue).iterator(); words.hasNext();) {
                String word = words.next();
                if (word.matches(KEPT + "|-(D|pl|rf)|--(define|projects|resume-from)") && words.hasNext()) {
                    readOption(word, words.next());
                } else if (!word.startsWith("-")) {
                    goals.add(word);
                }
            }
        }

        static boolean runsThis() { return System.getProperty("surefire.test.class.path") != null; }

        /** Only Maven's process has its directory and its exact arguments. A daemon or an IDE has none, so the top POM stands in. */
        static Maven running(Path module) {
            boolean failsafe = runsThis() && reportsAsFailsafe(commandLine(Paths.get("/proc/self")));
            for (Path process = Paths.get("/proc/self"); runsThis() && Files.exists(process); process = parentOf(process)) {
                List<String> words = commandLine(process);
                int main = Math.max(words.indexOf(LAUNCHER), words.indexOf(WRAPPER));
                if (main >= 0) {
                    Path start = real(process.resolve("cwd"));
                    boolean wrapped = words.contains(WRAPPER) || words.stream().anyMatch(word -> word.matches("-Dmaven\\.home=.*/wrapper/dists/.*"));
                    return new Maven(module, start, wrapped ? wrapperFrom(start) : "mvn", words.subList(main + 1, words.size()), failsafe);
                }
            }
            Path top = ancestors(module).stream().filter(dir -> Files.exists(dir.resolve("pom.xml"))).reduce((inner, outer) -> outer).orElse(module);
            return new Maven(module, top, "mvn", Arrays.asList(System.getenv().getOrDefault("MAVEN_CMD_LINE_ARGS", "").split(" +")), failsafe);
        }

        private static List<String> commandLine(Path process) { return Arrays.asList(textOf(process.resolve("cmdline")).split("\0")); }

        private static Path parentOf(Path process) {
            Matcher parent = Pattern.compile("(?m)^PPid:\\s*(\\d+)").matcher(textOf(process.resolve("status")));
            return Paths.get("/proc", parent.find() ? parent.group(1) : "0");
        }

        private static String wrapperFrom(Path start) {
            return ancestors(start).stream().map(dir -> dir.resolve("mvnw")).filter(Files::exists).findFirst()
                .map(script -> script.getParent().equals(start) ? "./mvnw" : start.relativize(script).toString()).orElse("mvn");
        }

        /** Both plugins start the same program. Its last arguments are a directory, a name for dumps, and files of settings there. */
        private static boolean reportsAsFailsafe(List<String> fork) {
            for (int i = Math.max(fork.size() - 4, 0); i + 2 < fork.size(); i++) {
                File settings = new File(fork.get(i), fork.get(i + 2));
                if (settings.isFile()) {
                    return Pattern.compile("(?m)^reportsDirectory=.*/failsafe-reports").matcher(textOf(settings.toPath())).find();
                }
            }
            return false;
        }

        private static Stream<String> detachValue(String word) {
            Matcher attached = Pattern.compile("(?s)(--[a-z-]+)=(.*)|(-[DPs]|-f(?!(?:ae|f|n|os)$))=?(.+)").matcher(word);
            if (!attached.matches()) {
                return Stream.of(word);
            }
            return attached.group(1) == null ? Stream.of(attached.group(3), attached.group(4)) : Stream.of(attached.group(1), attached.group(2));
        }

        private void readOption(String option, String value) {
            if (option.matches("-D|--define")) {
                readProperty(value);
            } else if (option.equals("-P")) {
                kept.add(shellWord(option + value));
            } else if (option.matches(KEPT)) {
                kept.add(option + " " + shellWord(value));
            }
            if (option.matches("-f|--file")) {
                Path pom = real(start.resolve(value));
                root = Files.isDirectory(pom) ? pom : pom.getParent();
            }
        }

        /** Reports store the command. So it has only values that are no secrets: switches, and those by which a POM activates a profile. */
        private void readProperty(String definition) {
            String[] parts = definition.split("=", 2);
            if (parts[0].matches(REPLACED)) {
                return;
            }
            boolean isPublic = parts.length == 1 || parts[1].matches("(?i)|true|false") || parts[0].matches(PUBLIC)
                || Stream.concat(Stream.of(root), ancestors(module).stream())
                    .anyMatch(dir -> textOf(dir.resolve("pom.xml")).contains("<value>" + parts[1] + "</value>"));
            if (isPublic) {
                kept.add(shellWord("-D" + definition));
            } else if (parts[0].matches("[\\w.-]+") && !parts[0].matches("(excludedG|g)roups")) {
                withheld.add("-D" + parts[0]);
            }
        }

        @Override
        Path start() { return start; }

        @Override
        String replayCommand(TestName test) {
            boolean reachesFailsafe = goals.stream().anyMatch(goal -> goal.matches(FROM_INTEGRATION + "|.*failsafe.*"));
            boolean mayBeFailsafe = reachesFailsafe || goals.stream().allMatch(String::isEmpty);
            boolean failsafe = reportsAsFailsafe || mayBeFailsafe && test.selectedClass().matches("IT[A-Z].*|.*IT(Case)?(\\$.*)?");
            List<String> words = new ArrayList<>(Arrays.asList(launcher, replayGoals(failsafe)));
            words.addAll(kept);
            if (!root.equals(module)) {
                Collections.addAll(words, "-pl", shellWord(root.relativize(module).toString()), "-am");
                words.add("-D" + (failsafe ? "failsafe" : "surefire") + ".failIfNoSpecifiedTests=false");
            }
            words.add((failsafe ? "-Dit.test=" : "-Dtest=") + shellWord(test.selectedClass() + test.selectedMethod().map("#"::concat).orElse("")));
            words.add("-Dzoobreak.plan={plan}");
            return String.join(" ", words) + (withheld.isEmpty() ? "" : "  # add your " + String.join(", ", withheld));
        }

        /** A replay never installs or deploys. Failsafe fails a build only in its goal verify. */
        private String replayGoals(boolean failsafe) {
            List<String> direct = goals.stream().filter(goal -> goal.matches(".*" + (failsafe ? "failsafe" : "surefire") + "(-plugin)?:.*"))
                .map(Build::shellWord).collect(Collectors.toList());
            if (!direct.isEmpty()) {
                boolean lacksVerify = failsafe && direct.stream().noneMatch(goal -> goal.contains(":verify"));
                return "test-compile " + String.join(" ", direct) + (lacksVerify ? " failsafe:verify" : "");
            }
            if (failsafe || goals.stream().anyMatch(goal -> goal.matches(FROM_INTEGRATION))) {
                return "verify";
            }
            return goals.contains("package") ? "package" : "test";
        }
    }

    /** One test task of Gradle. It skips a task whose inputs are unchanged, and knows neither plans nor seeds as inputs. */
    static final class Gradle extends Build {
        private static final Pattern TOKEN = Pattern.compile("(?<!:)//.*|(?s:(?<![*\\w])/\\*.*?\\*/)|doNotTrackState[ (]*['\"]zoobreak|[{};\\n]");
        private static boolean warnedOfCache;

        private final Path root;
        private final Path start;
        private final String task;

        Gradle(Path module, Path shellDirectory, String task) {
            super(module);
            this.task = task;
            root = ancestors(module).stream()
                .filter(dir -> Files.exists(dir.resolve("settings.gradle")) || Files.exists(dir.resolve("settings.gradle.kts")))
                .findFirst().orElse(module);
            start = shellDirectory.startsWith(root) ? shellDirectory : root;
        }

        static boolean runsThis() { return System.getProperty("org.gradle.test.worker") != null; }

        /** A worker has the variables of the shell that has called Gradle, and a temporary directory with the name of its task. */
        static Gradle running(Path module) {
            Matcher task = Pattern.compile(".*/tmp/([^/]+)/work").matcher(System.getProperty("org.gradle.internal.worker.tmpdir", ""));
            return new Gradle(module, real(Paths.get(System.getenv().getOrDefault("PWD", "/"))), task.matches() ? task.group(1) : "test");
        }

        /** Knows the usual place of classes, MODULE/build/classes/LANGUAGE/SOURCE_SET. */
        static Optional<Path> moduleOf(Path classes) {
            Matcher usual = Pattern.compile("(.+)/build/classes/[^/]+/[^/]+").matcher(real(classes).toString());
            return usual.matches() ? Optional.of(Paths.get(usual.group(1))).filter(dir -> Files.exists(dir.resolve("src"))) : Optional.empty();
        }

        @Override
        Path start() { return start; }

        @Override
        String replayCommand(TestName test) {
            Path wrapper = root.resolve("gradlew");
            String launcher = !Files.exists(wrapper) ? "gradle" : start.equals(root) ? "./gradlew" : start.relativize(wrapper).toString();
            String project = start.equals(module) ? "" : " -p " + shellWord(start.relativize(module).toString());
            return "ZOOBREAK_PLAN={plan} " + launcher + project + " " + shellWord(task) + " --tests "
                + shellWord(test.selectedClass() + test.selectedMethod().map("."::concat).orElse(""));
        }

        @Override
        void beforeHunt(Class<?> testClass) throws IOException {
            synchronized (Gradle.class) {
                if (isUntracked()) {
                    return;
                }
                Optional<Path> classes = Jvm.locationOf(testClass);
                boolean changed = classes.isPresent() && changeAnInput(module.resolve("src"), classes.get());
                // The build cache has a result under the inputs from before that change, which a new checkout has again.
                if ((!changed || usesBuildCache()) && !warnedOfCache) {
                    warnedOfCache = true;
                    warn("toolchain-limit",
                        "Gradle may reuse this result for other plans or seeds; add doNotTrackState(\"zoobreak\") to the task " + task);
                }
            }
        }

        /** Reports whether a build file calls doNotTrackState for this task of this project. If that is unclear, it does not. */
        boolean isUntracked() {
            String thisTask = "(?s).*(\\b" + Pattern.quote(task) + "\\b|withType\\W+Test\\b).*";
            for (Path directory : ancestors(module)) {
                for (String file : Arrays.asList("build.gradle", "build.gradle.kts")) {
                    for (String scope : scopesOfUntracking(textOf(directory.resolve(file)))) {
                        boolean forThisProject = scope.contains("allprojects") || directory.equals(module) != scope.contains("subprojects");
                        if (directory.startsWith(root) && forThisProject && scope.matches(thisTask) && !scope.matches("(?s).*\\b(project|if)\\b.*")) {
                            return true;
                        }
                    }
                }
            }
            return false;
        }

        /** Returns, for each such call, the text before the braces around it, and that before it on its line. */
        private static List<String> scopesOfUntracking(String script) {
            List<String> scopes = new ArrayList<>();
            List<String> blocks = new ArrayList<>();
            Matcher token = TOKEN.matcher(script);
            for (int from = 0; token.find(); from = token.end()) {
                String before = script.substring(from, token.start());
                if (token.group().equals("{")) {
                    blocks.add(before);
                } else if (token.group().equals("}") && !blocks.isEmpty()) {
                    blocks.remove(blocks.size() - 1);
                } else if (token.group().startsWith("doNotTrackState")) {
                    scopes.add(String.join(" ", blocks) + " " + before);
                }
            }
            return scopes;
        }

        private boolean usesBuildCache() {
            Path home = Paths.get(System.getenv().getOrDefault("GRADLE_USER_HOME", System.getProperty("user.home") + "/.gradle"));
            Pattern caching = Pattern.compile("(?m)^\\s*org\\.gradle\\.caching\\s*[=:]\\s*true");
            return Stream.of(root, home).anyMatch(dir -> caching.matcher(textOf(dir.resolve("gradle.properties"))).find());
        }

        /**
         * Rewrites a resource of the test, which Git ignores. It must be among the sources: Gradle's daemon overlooks changes
         * in a directory that the same build has written.
         */
        static boolean changeAnInput(Path sources, Path classes) throws IOException {
            Path sourceSet = sources.resolve(classes.getFileName().toString());
            if (!Files.isWritable(sourceSet) || !classes.toString().matches(".*/classes/[^/]+/[^/]+")) {
                return false;
            }
            Path folder = Files.createDirectories(sourceSet.resolve("resources/zoobreak-ran"));
            Files.write(folder.resolve(".gitignore"), Collections.singleton("*"));
            Files.write(folder.resolve("README"), Arrays.asList("Each hunt rewrites this file, so that Gradle runs the tests again.",
                "To do without it, add doNotTrackState(\"zoobreak\") to the task test.", UUID.randomUUID().toString()));
            // The next build has this directory on the class path, and a plan should see the same files in both.
            Files.createDirectories(classes.getParent().getParent().resolveSibling("resources").resolve(classes.getFileName()));
            return true;
        }
    }

    /** A command line that starts a JVM like this one, without its agents and its sizes. */
    static final class Jvm {
        static final Path JAVA = Paths.get(System.getProperty("java.home"), "bin", "java");

        /** Matches the options without which the test's code would not link or not behave alike. */
        private static final Pattern FORWARDED = Pattern.compile("--(add-(opens|exports|reads|modules)|(upgrade-)?module-path|patch-module"
            + "|enable-(preview|native-access)|illegal-(native-)?access|sun-misc-unsafe-memory-access)(=.*)?"
            + "|-D(file\\.encoding|user\\.(language|country|variant|timezone)|java\\.library\\.path)=.+|-Djava\\.security\\.manager=allow");
        /** Matches the JDK's own properties, some of which it reads before any main method could set them. Those of its agent are left out. */
        private static final Pattern READ_AT_START = Pattern.compile("-D((?:java|jdk|sun|com\\.sun(?!\\.management))\\.[^=]+)(=.*)?");
        /** Reports store a program's arguments. The JDK reads such properties only when it needs them. */
        private static final Pattern MAY_BE_SECRET = Pattern.compile("(?i).*(passw|secret|credential|token|://[^/]*@).*");
        /** Matches the properties that describe this JVM, or that control the build. They would make each run of a plan differ. */
        private static final Pattern NOT_FORWARDED = Pattern.compile("os\\.(name|arch|version)|user\\.(name|home|dir|timezone)|awt\\.toolkit"
            + "|user\\.(country|language|variant|script)(\\.(format|display))?|(file|line|path)\\.separator"
            + "|(file|native|stdin|stdout|stderr)\\.encoding(\\.pkg)?|java\\.awt\\.(graphicsenv|printerjob)"
            + "|java\\.(version|vendor|home|vm|specification|runtime|class|library|io\\.tmpdir|ext|endorsed|security\\.manager).*"
            + "|sun\\.(arch|boot|cpu|desktop|io\\.unicode|java|jnu|management|os|std(out|err)|nio\\.ch\\.bugLevel).*|jdk\\.(debug|module\\..*)"
            + "|(zoobreak|surefire|failsafe|maven|org\\.gradle|idea|intellij|jacoco-agent|library\\.jansi)\\..*|style\\.color|classworlds\\.conf"
            + "|(it\\.)?test|groups|excludedGroups|argLine|failIfNoTests|forkCount|reuseForks|trimStackTrace|localRepository");
        /** The properties as the build has set them. Those that earlier tests leave behind would make a run depend on their order. */
        private static final Map<String, String> PROPERTIES = forwardedProperties();

        private final Set<String> classPath = new LinkedHashSet<>();
        private final List<String> options = forwardedOptions(inputArguments());

        /** Includes the entries of a launcher that loads the tests with a class loader of its own. */
        Jvm(Class<?> test) {
            Collections.addAll(classPath, System.getProperty("java.class.path").split(File.pathSeparator));
            for (ClassLoader loader = test.getClassLoader(); loader != null; loader = loader.getParent()) {
                boolean isExtensions = loader.getClass().getName().endsWith("$ExtClassLoader"); // Java 8 finds those by itself
                if (loader instanceof URLClassLoader && !isExtensions) {
                    Stream.of(((URLClassLoader) loader).getURLs()).forEach(url -> pathOf(url).ifPresent(path -> classPath.add(path.toString())));
                }
            }
            classPath.removeIf(entry -> entry.matches(".*/surefirebooter[^/]*\\.jar")); // each build names it anew
        }

        static Optional<Path> locationOf(Class<?> type) {
            return Optional.ofNullable(type.getProtectionDomain().getCodeSource()).map(CodeSource::getLocation).flatMap(Jvm::pathOf);
        }

        private static Optional<Path> pathOf(URL url) {
            return Optional.of(url).filter(u -> u.getProtocol().equals("file"))
                .map(u -> Paths.get(URI.create(u.toString().replace(" ", "%20"))).normalize());
        }

        /** Adds the jar of a class that the build tool has loaded from elsewhere than the test's class path. */
        void include(Class<?> type) {
            if (moduleOf(type) == null) {
                locationOf(type).ifPresent(path -> classPath.add(path.toString()));
            }
        }

        /** Lets this library reflect on the package of a class. */
        void open(Class<?> type) {
            String module = moduleOf(type);
            if (module != null) {
                String library = Optional.ofNullable(moduleOf(Jvm.class)).orElse("ALL-UNNAMED");
                options.add("--add-opens=" + module + "/" + type.getPackage().getName() + "=" + library);
            }
        }

        List<String> command(String... words) {
            List<String> command = new ArrayList<>(Arrays.asList(JAVA.toString(), "-ea"));
            command.addAll(options);
            if (System.getProperty("jdk.module.main") != null) { // the option that named this root module is not forwarded
                command.add("--add-modules=" + System.getProperty("jdk.module.main"));
            }
            Collections.addAll(command, "-cp", String.join(File.pathSeparator, classPath));
            Collections.addAll(command, words);
            return command;
        }

        /** Returns the class path with all modules, for a command that has no other option. */
        String flatClassPath() {
            Stream<String> modules = options.stream().filter(option -> option.matches("--(patch-module|module-path)=.*"))
                .sorted(Collections.reverseOrder()).map(option -> option.replaceFirst("--patch-module=[^=]*=|--module-path=", ""));
            return Stream.concat(modules, classPath.stream()).collect(Collectors.joining(File.pathSeparator));
        }

        /** Returns null for a class in no named module. */
        private static String moduleOf(Class<?> type) {
            try {
                Object module = Class.class.getMethod("getModule").invoke(type);
                return (String) module.getClass().getMethod("getName").invoke(module);
            } catch (ReflectiveOperationException java8) {
                return null;
            }
        }

        /** Uses reflection, because a module into which this file is copied need not read java.management. */
        private static List<?> inputArguments() {
            try {
                Object runtime = Class.forName("java.lang.management.ManagementFactory").getMethod("getRuntimeMXBean").invoke(null);
                return (List<?>) Class.forName("java.lang.management.RuntimeMXBean").getMethod("getInputArguments").invoke(runtime);
            } catch (ReflectiveOperationException e) {
                Build.warn("toolchain-limit", "this JVM lacks the module java.management, so its options do not reach the program");
                return Collections.emptyList();
            }
        }

        static List<String> forwardedOptions(List<?> arguments) {
            return arguments.stream().map(String::valueOf).filter(Jvm::isForwarded).collect(Collectors.toList());
        }

        private static boolean isForwarded(String option) {
            Matcher property = READ_AT_START.matcher(option);
            return FORWARDED.matcher(option).matches()
                || property.matches() && !NOT_FORWARDED.matcher(property.group(1)).matches() && !MAY_BE_SECRET.matcher(option).matches();
        }

        static Map<String, String> forwardedProperties() {
            Map<String, String> forwarded = new TreeMap<>();
            for (String name : System.getProperties().stringPropertyNames()) {
                boolean isVariable = name.startsWith("env.") && System.getenv(name.substring("env.".length())) != null; // as Maven has them
                if (!isVariable && !NOT_FORWARDED.matcher(name).matches()) {
                    forwarded.put(name, System.getProperty(name, ""));
                }
            }
            return forwarded;
        }

        /** Maven sets basedir in every build. */
        static boolean hasOwnProperties() { return PROPERTIES.keySet().stream().anyMatch(name -> !name.equals("basedir")); }

        static String encodedProperties() { return Words.encodePairs(PROPERTIES); }
    }

    /** Starts a main class in a simulated JVM, with the system properties of the test. */
    static final class Launch {
        static final String PROPERTIES = "ZOOBREAK_JAVA_PROPERTIES";

        private Launch() {}

        public static void main(String[] arguments) throws Throwable {
            setProperties();
            Class<?> type = Class.forName(arguments[0], false, ClassLoader.getSystemClassLoader());
            try {
                callMain(type, Arrays.copyOfRange(arguments, 1, arguments.length));
            } catch (InvocationTargetException e) {
                throw withoutLauncher(e.getCause());
            }
        }

        static void setProperties() {
            Words.pairs(System.getenv().getOrDefault(PROPERTIES, "")).forEach(System::setProperty);
        }

        /** Since Java 25, main need not be static and need not take arguments. */
        private static void callMain(Class<?> type, String[] arguments) throws ReflectiveOperationException {
            Method main = findMain(type, String[].class).orElseGet(() -> findMain(type)
                .orElseThrow(() -> new IllegalArgumentException(type.getName() + " has no method main")));
            Object instance = null;
            if (!Modifier.isStatic(main.getModifiers())) {
                Constructor<?> constructor = type.getDeclaredConstructor();
                constructor.setAccessible(true);
                instance = constructor.newInstance();
            }
            main.setAccessible(true);
            main.invoke(instance, main.getParameterCount() == 0 ? new Object[0] : new Object[] {arguments});
        }

        private static Optional<Method> findMain(Class<?> type, Class<?>... parameters) {
            try {
                return Optional.of(type.getDeclaredMethod("main", parameters));
            } catch (NoSuchMethodException e) {
                return type.getSuperclass() == null ? Optional.empty() : findMain(type.getSuperclass(), parameters);
            }
        }

        /** The signature of a crash has the outermost frame, which must be the program's. */
        private static Throwable withoutLauncher(Throwable thrown) {
            StackTraceElement[] frames = thrown.getStackTrace();
            int end = frames.length;
            while (end > 0 && frames[end - 1].getClassName().matches(Pattern.quote(Launch.class.getName()) + "|(java|jdk|sun)\\..*")) {
                end--;
            }
            thrown.setStackTrace(Arrays.copyOf(frames, end));
            return thrown;
        }
    }

    /** The words of zoobreak's line protocols: bytes, with %XX for each that is not printable ASCII, and % for none. */
    static final class Words {
        private Words() {}

        static String encode(String text) {
            StringBuilder word = new StringBuilder();
            for (byte b : text.getBytes(UTF_8)) {
                if (b >= '!' && b <= '~' && b != '%') {
                    word.append((char) b);
                } else {
                    word.append('%').append(Character.forDigit(b >> 4 & 15, 16)).append(Character.forDigit(b & 15, 16));
                }
            }
            return text.isEmpty() ? "%" : word.toString();
        }

        /** Paths stay readable, so that zoobreak can replace them with those that the program sees. */
        static String encodePairs(Map<String, String> pairs) {
            return pairs.entrySet().stream().map(pair -> encode(pair.getKey()) + " " + encode(pair.getValue())).collect(Collectors.joining(" "));
        }

        static Map<String, String> pairs(String line) {
            Map<String, String> pairs = new TreeMap<>();
            String[] words = line.split(" ");
            for (int i = 0; i + 1 < words.length; i += 2) {
                pairs.put(text(words[i]), text(words[i + 1]));
            }
            return pairs;
        }

        static byte[] bytes(String word) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream(word.length());
            for (int i = word.equals("%") ? 1 : 0; i < word.length(); i += word.charAt(i) == '%' ? 3 : 1) {
                bytes.write(word.charAt(i) == '%' ? Integer.parseInt(word.substring(i + 1, i + 3), 16) : word.charAt(i));
            }
            return bytes.toByteArray();
        }

        static String text(String word) { return isPlain(word) ? word : new String(bytes(word), UTF_8); }

        private static boolean isPlain(String word) {
            for (int i = 0; i < word.length(); i++) {
                if (word.charAt(i) == '%' || word.charAt(i) > '~') {
                    return false;
                }
            }
            return true;
        }
    }

    /** The command zoobreak: the one that the option binary names, else this host's in the library's jar, else the one on PATH. */
    static final class Binary {
        private static final String AMD64 = "amd64|x86_64";
        private static final String ARM64 = "aarch64|arm64";
        private static final int ELF = 0x464c457f;
        private static final int MACH_O = 0xfeedfacf;
        private static final int ELF_MACHINE_AT = 18;
        private static final int ELF_AMD64 = 62;
        private static final int ELF_ARM64 = 183;

        private Binary() {}

        static synchronized String find(Options options) throws IOException {
            if (options.get("binary").isPresent() || bundled("zoobreak") == null) {
                return options.get("binary").orElse("zoobreak");
            }
            String os = System.getProperty("os.name");
            String arch = System.getProperty("os.arch");
            // A release has the commands of both architectures. A jar that a Mac has built has its own, and that for its containers.
            for (URL command : Arrays.asList(bundled("zoobreak"), bundled("zoobreak-other"))) {
                if (command != null && runsOn(os, arch, headerOf(command))) {
                    return unpack(command.openConnection()).toString();
                }
            }
            throw new IOException("zoobreak's jar has no command for " + os + " on " + arch
                + "; run mvn install in a clone on this host, or name a command with -Dzoobreak.binary");
        }

        private static URL bundled(String name) { return Binary.class.getResource("/META-INF/zoobreak/" + name); }

        private static ByteBuffer headerOf(URL file) throws IOException {
            byte[] header = new byte[ELF_MACHINE_AT + 2];
            try (DataInputStream content = new DataInputStream(file.openStream())) {
                content.readFully(header);
            }
            return ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        }

        /** Reports whether a host can run the program that begins with a header. */
        static boolean runsOn(String os, String arch, ByteBuffer header) {
            if (header.getInt(0) != ELF) {
                return header.getInt(0) != MACH_O || !os.equals("Linux");
            }
            int machine = header.getShort(ELF_MACHINE_AT);
            return os.equals("Linux") && (machine == ELF_AMD64) == arch.matches(AMD64) && (machine == ELF_ARM64) == arch.matches(ARM64);
        }

        static boolean hasSimulator(String os, String arch) { return os.equals("Linux") && (arch.matches(AMD64) || arch.matches(ARM64)); }

        /** Returns why a test is skipped on a host. In a pipeline that is an error, so that none is green without having run. */
        static Optional<String> whyNoSimulator(String os, String arch, Map<String, String> environment) {
            if (hasSimulator(os, arch)) {
                return Optional.empty();
            }
            String why = "the simulator needs Linux on amd64 or arm64, and this is " + os + " on " + arch
                + "; -Dzoobreak.real replays saved plans on ordinary processes";
            if (!environment.getOrDefault("CI", "").isEmpty()) {
                throw new IllegalStateException(why + "; the test is not skipped, because CI is set");
            }
            return Optional.of(os.startsWith("Mac") ? why + ". To run it in a Linux container (not tried on a Mac): " + inContainer() : why);
        }

        /** Returns the command that runs this build with the same release of Java. It takes this library from the local repository. */
        private static String inContainer() {
            String java = System.getProperty("java.specification.version").replaceFirst("^1\\.", "");
            String build = Gradle.runsThis() ? "gradle:jdk" + java + " gradle test" : "maven:3-eclipse-temurin-" + java + " mvn test";
            return "docker run --rm -v \"$PWD:$PWD\" -w \"$PWD\" -v \"$HOME/.m2:/root/.m2\" " + build;
        }

        private static Path unpack(URLConnection bundled) throws IOException {
            long version = bundled instanceof JarURLConnection ? ((JarURLConnection) bundled).getJarEntry().getCrc() : bundled.getLastModified();
            Path binary = cache().resolve(Long.toHexString(version) + "-" + bundled.getContentLengthLong()).resolve("zoobreak");
            if (!Files.exists(binary)) {
                Path partial = Files.createTempFile(Files.createDirectories(binary.getParent()), "partial", null);
                try (InputStream content = bundled.getInputStream()) {
                    Files.copy(content, partial, StandardCopyOption.REPLACE_EXISTING);
                    Files.setPosixFilePermissions(partial, PosixFilePermissions.fromString("rwxr-xr-x"));
                    Files.move(partial, binary, StandardCopyOption.ATOMIC_MOVE); // other JVMs of the build may do the same
                } finally {
                    Files.deleteIfExists(partial);
                }
            }
            return binary;
        }

        /** A user in a container may have no home. A shared temporary directory would let others replace the command. */
        private static Path cache() {
            File cache = new File(System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"), "zoobreak/bin");
            boolean exists = cache.isAbsolute() && (cache.mkdirs() || cache.isDirectory());
            return exists && cache.canWrite() ? cache.toPath() : Paths.get("zoobreak-out", ".bin").toAbsolutePath();
        }
    }

    /** One run of the command zoobreak. */
    static final class Command {
        /** How long a hunt that is stopped may take to save its finding. */
        private static final int STOP_SECONDS = 20;

        private Command() {}

        /** The command ends when its standard input closes, which happens even if this JVM is killed. */
        static Result run(List<String> command, Map<String, String> environment, String test) throws IOException, InterruptedException {
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().keySet().retainAll(environment.keySet());
            environment.forEach((name, value) -> {
                if (!value.equals(System.getenv(name))) { // an inherited value keeps its bytes in any locale
                    builder.environment().put(name, value);
                }
            });
            Process process = builder.start();
            OutputStream lifeline = process.getOutputStream();
            Future<Optional<Result>> reading = inBackground(() -> read(process.getInputStream(), test));
            Thread atShutdown = new Thread(() -> failureSoFar(lifeline, reading).ifPresent(failure -> failure.print(test)));
            try {
                Runtime.getRuntime().addShutdownHook(atShutdown);
                Future<String> errors = inBackground(() -> lines(process.getErrorStream()).collect(Collectors.joining("\n")));
                Optional<Result> result = reading.get();
                int code = process.waitFor();
                if (!result.isPresent()) {
                    throw new IllegalStateException("zoobreak exited with " + code + " and no result: " + errors.get());
                }
                return result.get();
            } catch (InterruptedException timeout) {
                Result failure = failureSoFar(lifeline, reading).orElseThrow(() -> timeout);
                failure.print(test); // a build's channel for output may refuse an interrupted thread
                Thread.currentThread().interrupt();
                return failure;
            } catch (ExecutionException e) {
                throw new IOException("cannot read the output of zoobreak", e.getCause());
            } finally {
                removeHook(atShutdown);
                lifeline.close();
            }
        }

        /** Stops the hunt, and returns its result if it has found something. */
        private static Optional<Result> failureSoFar(OutputStream lifeline, Future<Optional<Result>> reading) {
            try {
                lifeline.close();
                return reading.get(STOP_SECONDS, TimeUnit.SECONDS).filter(Result::isFailure);
            } catch (IOException | ExecutionException | InterruptedException | TimeoutException e) {
                return Optional.empty();
            }
        }

        private static void removeHook(Thread atShutdown) {
            try {
                Runtime.getRuntime().removeShutdownHook(atShutdown);
            } catch (IllegalStateException e) {
                // This JVM is shutting down, so the hook has begun.
            }
        }

        private static Optional<Result> read(InputStream output, String test) {
            Result result = null;
            for (String line : (Iterable<String>) lines(output).filter(text -> text.startsWith("{"))::iterator) {
                Json message = Json.parse(line);
                if (message.text("type").equals("progress")) {
                    Build.print("zoobreak: " + test + ": " + message.text("text"));
                } else if (message.text("type").equals("result")) {
                    result = new Result(message);
                }
            }
            return Optional.ofNullable(result);
        }

        private static Stream<String> lines(InputStream stream) { return new BufferedReader(new InputStreamReader(stream, UTF_8)).lines(); }

        /** A read from a pipe cannot be interrupted, so the test's thread waits for another. A timeout then ends the hunt. */
        private static <T> Future<T> inBackground(Callable<T> work) {
            FutureTask<T> task = new FutureTask<>(work);
            Thread thread = new Thread(task, "zoobreak");
            thread.setDaemon(true);
            thread.start();
            return task;
        }
    }

    /** The verdict of a hunt, in zoobreak's words. */
    static final class Result {
        private final Json json;
        private boolean printed;

        Result(Json json) { this.json = json; }

        static Result skipped(String why) { return new Result(Json.object("verdict", "skipped", "headline", why)); }

        boolean isSkipped() { return json.text("verdict").equals("skipped"); }

        boolean isFailure() { return json.text("verdict").equals("fail"); }

        /** Reports whether an existing test fails in each run that has no fault. */
        boolean failsWithoutFaults() { return !json.text("without_faults").isEmpty(); }

        boolean failsInTeardown() { return json.text("without_faults").equals("teardown"); }

        /** Reports whether the test fails without faults, or cannot be set up. */
        boolean cannotPass() { return failsWithoutFaults() || !json.text("verdict").matches("pass|skipped|fail|undecided"); }

        /** The signature of a failed assertion ends with its file and line, and that of another exception with its type. */
        boolean isOfAssertion() { return json.text("signature").matches(".*\\.\\w+:\\d+"); }

        synchronized Result silent() {
            printed = true;
            return this;
        }

        String headline() { return json.text("headline"); }

        void print(TestName test) { print(test.toString()); }

        /** Prints in one piece, so that the reports of parallel tests do not mix. After Ctrl-C, two threads may call it. */
        synchronized void print(String test) {
            if (printed) {
                return;
            }
            printed = true;
            List<String> parts = new ArrayList<>();
            parts.add("zoobreak: " + test + ": " + json.text("verdict"));
            parts.add(headline());
            parts.add(json.text("report").replaceAll("\\s+$", ""));
            json.list("warnings").forEach(warning -> parts.add("warning: " + warning));
            parts.removeIf(String::isEmpty);
            Build.print(String.join("\n", parts));
        }

        void throwUnlessPassed(TestName test) {
            switch (json.text("verdict")) {
                case "pass":
                case "skipped":
                    return;
                case "fail":
                case "undecided":
                    throw withStack(new AssertionError(headline()), test);
                default:
                    throw withStack(new IllegalStateException(headline()), test);
            }
        }

        /** Returns the exception by which the framework that is running this thread skips a test. Without one, it is an error. */
        RuntimeException asAbort(TestName test) {
            String[][] frameworks = {
                {"org.junit.jupiter.", "org.opentest4j.TestAbortedException"}, {"org.junit.runners.", "org.junit.AssumptionViolatedException"},
                {"org.testng.", "org.testng.SkipException"},
            };
            for (StackTraceElement frame : new Throwable().getStackTrace()) {
                for (String[] framework : frameworks) {
                    if (frame.getClassName().startsWith(framework[0])) {
                        return newException(framework[1], test.testClass.getClassLoader());
                    }
                }
            }
            return new IllegalStateException(headline());
        }

        private RuntimeException newException(String type, ClassLoader loader) {
            try {
                return (RuntimeException) Class.forName(type, true, loader).getConstructor(String.class).newInstance(headline());
            } catch (ReflectiveOperationException e) {
                return new IllegalStateException(headline(), e);
            }
        }

        /** Puts the line of the simulated program on top, where an IDE jumps to. */
        private <T extends Throwable> T withStack(T thrown, TestName test) {
            List<StackTraceElement> stack = new ArrayList<>();
            for (Json frame : json.list("frames")) {
                String function = frame.text("function");
                int dot = function.lastIndexOf('.');
                int line = frame.text("line").isEmpty() ? -1 : Integer.parseInt(frame.text("line"));
                String file = frame.text("file").replaceAll(".*/", "");
                stack.add(new StackTraceElement(function.substring(0, Math.max(dot, 0)), function.substring(dot + 1), file, line));
            }
            StackTraceElement own = test.stack.get(0); // a build's summary names a test by its frame
            if (own.getLineNumber() > 0 || stack.stream().noneMatch(frame -> frame.getMethodName().equals(own.getMethodName()))) {
                stack.addAll(test.stack);
            }
            thrown.setStackTrace(stack.toArray(new StackTraceElement[0]));
            return thrown;
        }
    }

    /** A JSON value. What is absent reads as empty, as zoobreak leaves out what is empty. */
    static final class Json {
        private static final Json ABSENT = new Json();

        private final Map<String, Json> fields = new TreeMap<>();
        private final List<Json> elements = new ArrayList<>();
        private String scalar = "";

        static Json parse(String text) { return new Parser(text).value(); }

        /** Takes names and their texts, in turn. */
        static Json object(String... pairs) {
            Json object = new Json();
            for (int i = 0; i < pairs.length; i += 2) {
                object.fields.computeIfAbsent(pairs[i], name -> new Json()).scalar = pairs[i + 1];
            }
            return object;
        }

        String text(String field) { return fields.getOrDefault(field, ABSENT).scalar; }

        List<Json> list(String field) { return fields.getOrDefault(field, ABSENT).elements; }

        @Override
        public String toString() { return scalar; }

        /** Reads what zoobreak has written, so it does not look for mistakes. */
        private static final class Parser {
            private final String text;
            private int at;

            Parser(String text) { this.text = text; }

            Json value() {
                Json value = new Json();
                if (skip('{')) {
                    while (!skip('}')) {
                        value.fields.put(value().scalar, value());
                    }
                } else if (skip('[')) {
                    while (!skip(']')) {
                        value.elements.add(value());
                    }
                } else {
                    value.scalar = skip('"') ? string() : literal();
                }
                return value;
            }

            /** Skips separators, and then the given character if it is next. */
            private boolean skip(char expected) {
                while (" \t,:".indexOf(text.charAt(at)) >= 0) {
                    at++;
                }
                boolean found = text.charAt(at) == expected;
                at += found ? 1 : 0;
                return found;
            }

            private String literal() {
                int start = at++;
                while (" \t,]}".indexOf(text.charAt(at)) < 0) {
                    at++;
                }
                return text.substring(start, at);
            }

            private String string() {
                StringBuilder string = new StringBuilder();
                for (char c = text.charAt(at++); c != '"'; c = text.charAt(at++)) {
                    string.append(c == '\\' ? escaped() : c);
                }
                return string.toString();
            }

            private char escaped() {
                char c = text.charAt(at++);
                if (c == 'u') {
                    at += 4;
                    return (char) Integer.parseInt(text.substring(at - 4, at), 16);
                }
                int control = "bfnrt".indexOf(c);
                return control < 0 ? c : "\b\f\n\r\t".charAt(control);
            }
        }
    }
}

// Copy this file into your project, or depend on the Maven artifact. It needs Java 8 and no library. Licensed under the Apache License 2.0.
package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a program under zoobreak from a test ({@link #hunt}), and prints the lines that zoobreak reads: declarations,
 * assertions, and the answers of a workload's driver ({@link #drive}).
 *
 * <p>This file also works alone, as a copy. So all that a hunt needs without JUnit is in its nested classes, at the end.
 */
public final class Zoobreak {
    private static final FileOutputStream OUT = new FileOutputStream(FileDescriptor.out); // System.out may be replaced
    private static final BufferedReader IN = new BufferedReader(new InputStreamReader(System.in, UTF_8));

    private Zoobreak() {}

    /** Returns a hunt of a class with a main method, on the class path of the test. Its plans are named after the test. */
    public static Hunt hunt(Class<?> main, String... arguments) {
        Hunt hunt = new Hunt(TestName.ofCaller(main, arguments));
        Jvm jvm = new Jvm(main);
        if (Jvm.hasOwnProperties()) {
            jvm.open(main);
            hunt.runs(jvm.command(Launch.class.getName(), main.getName())).passProperties();
        } else {
            hunt.runs(jvm.command(main.getName()));
        }
        return hunt.runs(Arrays.asList(arguments)).clients(1).finish(true);
    }

    /** Returns a hunt of a scenario file. Its plans are named after the test. */
    public static Hunt hunt(Path scenario) {
        return new Hunt(TestName.ofCaller(null, String.valueOf(scenario.getFileName()))).runs(Collections.singletonList(scenario.toString()));
    }

    /** A scenario file, or a client of the simulated ensemble. It runs first with its saved plans, and then with seeds. */
    public static final class Hunt {
        private final List<String> program = new ArrayList<>();
        private final List<String> flags = new ArrayList<>();
        private final List<String> huntFlags = new ArrayList<>();
        private final Map<String, String> programFlags = new TreeMap<>(); // zoobreak refuses them beside a scenario file
        private final Map<String, String> environment = new TreeMap<>(System.getenv());
        private TestName name;
        private String seeds = "20";

        Hunt(TestName name) { this.name = name; }

        /** Sets the number of seeds. The option zoobreak.seeds, N or FIRST..LAST, overrides it; 0 runs only the plans. */
        public Hunt seeds(int count) { seeds = Integer.toString(count); return this; }

        /** Sets how many processes run the program. */
        public Hunt clients(int count) { programFlags.put("--clients", Integer.toString(count)); return this; }

        /** Says whether the program must exit by itself, as it must by default, or runs until SIGTERM. */
        public Hunt finish(boolean must) { programFlags.put("--finish", Boolean.toString(must)); return this; }

        /** Adds flags that go with a program, such as "--with", "pauses". */
        public Hunt flags(String... words) { Collections.addAll(flags, words); return this; }

        /** Adds flags for the search with seeds, such as "--shrink", "0". */
        public Hunt huntFlags(String... words) { Collections.addAll(huntFlags, words); return this; }

        /** Gives one case of a parameterized test its own folder of plans. */
        public Hunt named(String folder) { name = name.withCase(folder); return this; }

        /** Gives the commands of a scenario file this JVM's java on PATH, and the test's class path in CLASSPATH. */
        public Hunt withClassPath() {
            environment.put("CLASSPATH", new Jvm(name.testClass).flatClassPath());
            environment.merge("PATH", Jvm.JAVA.getParent().toString(), (path, bin) -> bin + File.pathSeparator + path);
            return this;
        }

        /**
         * Prints zoobreak's report, and throws an AssertionError with its headline unless all plans and seeds pass.
         * A hunt that cannot be set up throws an IllegalStateException.
         */
        public void run() throws IOException, InterruptedException { execute(); }

        /** Appends words to the program's command. */
        Hunt runs(List<String> words) { program.addAll(words); return this; }

        /** Uses a variable, because zoobreak stores the arguments of a program, and a property may be a secret. */
        Hunt passProperties() {
            environment.put(Launch.PROPERTIES, Jvm.encodedProperties());
            return flags("--env=" + Launch.PROPERTIES);
        }

        Map<String, String> environment() { return environment; }

        /** Returns a result that has passed or was skipped. */
        Result execute() throws IOException, InterruptedException {
            Build.keepGradleFromSkipping(name.testClass);
            List<String> command = new ArrayList<>(Arrays.asList(Binary.find(), "hunt", "--json", "--lifeline"));
            Collections.addAll(command, "--plans=" + name.plans(), "--out=" + name.out(), "--replay-command=" + Build.replayCommand(name));
            for (Path former : name.formerFolders()) {
                Build.print("warning: the plans in " + former + " still run, but this test now keeps its plans in " + name.plans());
                command.add("--plans=" + former);
            }
            programFlags.forEach((flag, value) -> command.add(flag + "=" + value));
            command.addAll(flags);
            command.addAll(searchFlags());
            command.add("--");
            command.addAll(program);
            Result result = Command.run(command, environment, name.toString());
            result.print(name);
            result.throwUnlessPassed(name);
            return result;
        }

        private List<String> searchFlags() {
            List<String> search = new ArrayList<>();
            if (!Build.option("plan").isPresent()) {
                search.add(Build.option("for").map(time -> "--for=" + time).orElse("--seeds=" + Build.option("seeds").orElse(seeds)));
                search.addAll(huntFlags);
            }
            for (String option : Arrays.asList("plan", "shrink", "workers")) {
                Build.option(option).ifPresent(value -> search.add("--" + option + "=" + value));
            }
            Stream.of("no-faults", "keep-going").filter(Build::isOn).forEach(option -> search.add("--" + option));
            return search;
        }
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

    /** Meets that deadline. */
    public static void happened(String name, String id) { declare("happened", quote(name), quote(text(id))); }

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

    /** The name of a test, and its folders. */
    static final class TestName {
        private static final Path PLANS = Paths.get("zoobreak-plans");
        /** Matches the name that Java or Kotlin gives to the method of a lambda. */
        private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$\\d+|(.+?)\\$lambda[$-].*");
        private static final Pattern REFLECTION = Pattern.compile("(java\\.lang|sun|jdk\\.internal)\\.(reflect|invoke)\\..*");
        private static final int MAX_NAME = 200;

        final Class<?> testClass;
        final String method;
        private final Path folder;
        /** Where earlier releases kept this test's plans. They took the caller of hunt for the test, and each name as it was. */
        private final List<File> former;
        /** The stack of the call of hunt, or the annotated method without a line. */
        private final List<StackTraceElement> stack;

        TestName(Class<?> testClass, String method, Path folder, List<File> former, List<StackTraceElement> stack) {
            this.testClass = testClass;
            this.method = method;
            this.folder = folder;
            this.former = former;
            this.stack = stack;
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
                    .flatMap(method -> Stream.of(method.getAnnotations()))
                    .flatMap(direct -> Stream.concat(Stream.of(direct), Stream.of(direct.annotationType().getAnnotations())))
                    .map(Annotation::annotationType)
                    .anyMatch(type -> type.getSimpleName().matches("Test|TestTemplate|Testable"));
            } catch (LinkageError missingDependency) {
                return false;
            }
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

        static Optional<Class<?>> load(StackTraceElement frame) {
            try {
                return Optional.of(Class.forName(frame.getClassName(), false, Thread.currentThread().getContextClassLoader()));
            } catch (ClassNotFoundException | LinkageError hidden) {
                return Optional.empty();
            }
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

        Path plans() { return PLANS.resolve(folder); }

        Path out() { return Paths.get("zoobreak-out").resolve(folder); }

        /** Returns those that have plans. */
        List<Path> formerFolders() {
            return former.stream()
                .filter(f -> Optional.ofNullable(f.list((parent, name) -> name.endsWith(".json"))).map(names -> names.length > 0).orElse(false))
                .map(File::toPath).filter(path -> !path.equals(plans())).distinct().collect(Collectors.toList());
        }

        @Override
        public String toString() { return testClass.getSimpleName() + "." + folder.subpath(1, folder.getNameCount()); }
    }

    /** The build tool that runs the test: its options, its console and its commands. */
    static final class Build {
        private static boolean warnedOfCache;

        private Build() {}

        static boolean isGradle() { return System.getProperty("org.gradle.test.worker") != null; }

        /** Reports whether this JVM's standard streams belong to the build tool, which talks to its fork over them. */
        static boolean ownsStreams() { return isGradle() || System.getProperty("surefire.test.class.path") != null; }

        /** Returns the system property zoobreak.NAME, or else the variable ZOOBREAK_NAME. */
        static Optional<String> option(String name) {
            String variable = "ZOOBREAK_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
            return Stream.of(System.getProperty("zoobreak." + name), System.getenv(variable)).filter(v -> v != null && !v.isEmpty()).findFirst();
        }

        /** A property without a value is on, as in -Dzoobreak.no-faults. */
        static boolean isOn(String name) {
            return "".equals(System.getProperty("zoobreak." + name)) || option(name).filter(value -> !value.matches("(?i)0|f|false")).isPresent();
        }

        /** Gradle hides System.out and the messages of exceptions, but shows the real standard error of its workers. */
        static void print(String text) {
            if (!isGradle()) {
                System.out.println(text);
                return;
            }
            try {
                new FileOutputStream(FileDescriptor.err).write((text + "\n").getBytes(UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Gradle skips a test task whose inputs are unchanged, and knows neither plans nor seeds as inputs. */
        static synchronized void keepGradleFromSkipping(Class<?> testClass) throws IOException {
            if (!isGradle() || gradleSays("(?m)^[^/\\n]*doNotTrackState[ (]*['\"]zoobreak", "build.gradle", "build.gradle.kts")) {
                return;
            }
            Optional<Path> classes = Jvm.locationOf(testClass);
            boolean changed = classes.isPresent() && changeAnInput(Paths.get("src"), classes.get());
            // The build cache has a result under the inputs from before that change, which a new checkout has again.
            boolean canSkip = !changed || gradleSays("(?m)^\\s*org\\.gradle\\.caching\\s*[=:]\\s*true", "gradle.properties");
            if (canSkip && !warnedOfCache) {
                warnedOfCache = true;
                print("warning: Gradle may reuse this result for other plans or seeds; add doNotTrackState(\"zoobreak\") to the task test");
            }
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

        private static boolean gradleSays(String regex, String... files) throws IOException {
            List<Path> directories = ancestors();
            directories.add(Paths.get(System.getenv().getOrDefault("GRADLE_USER_HOME", System.getProperty("user.home") + "/.gradle")));
            for (Path directory : directories) {
                for (String name : files) {
                    Path file = directory.resolve(name);
                    if (Files.isReadable(file) && Pattern.compile(regex).matcher(new String(Files.readAllBytes(file), UTF_8)).find()) {
                        return true;
                    }
                }
            }
            return false;
        }

        /** Returns the working directory, which is the module's, and those above it. */
        private static List<Path> ancestors() {
            List<Path> all = new ArrayList<>();
            for (Path directory = Paths.get("").toAbsolutePath(); directory != null; directory = directory.getParent()) {
                all.add(directory);
            }
            return all;
        }

        /** Returns the command that runs the test with the plan {plan}, from the root of the build. */
        static String replayCommand(TestName test) {
            if (isGradle()) {
                return gradleCommand(test, ancestors());
            }
            if (ownsStreams() || Files.exists(Paths.get("pom.xml"))) {
                return mavenCommand(test, ancestors()) + reminder(Jvm.PROPERTIES.keySet(), System.getenv("MAVEN_CMD_LINE_ARGS"));
            }
            return "export ZOOBREAK_PLAN={plan}  # and run " + test + " again";
        }

        static String gradleCommand(TestName test, List<Path> ancestors) {
            Path module = ancestors.get(0);
            Path root = ancestors.stream()
                .filter(dir -> Files.exists(dir.resolve("settings.gradle")) || Files.exists(dir.resolve("settings.gradle.kts")))
                .findFirst().orElse(module);
            String project = root.equals(module) ? "" : "-p " + shellWord(root.relativize(module).toString()) + " ";
            return "ZOOBREAK_PLAN={plan} " + (Files.exists(root.resolve("gradlew")) ? "./gradlew " : "gradle ") + project
                + "test --tests " + shellWord(shortName(test) + "." + test.method);
        }

        static String mavenCommand(TestName test, List<Path> ancestors) {
            Path module = ancestors.get(0);
            Path root = ancestors.stream().filter(dir -> Files.exists(dir.resolve("pom.xml"))).reduce((inner, outer) -> outer).orElse(module);
            boolean failsafe = shortName(test).matches("IT[A-Z].*|.*IT(Case)?");
            String modules = root.equals(module) ? "" : " -pl " + shellWord(root.relativize(module).toString())
                + " -am -D" + (failsafe ? "failsafe" : "surefire") + ".failIfNoSpecifiedTests=false";
            return (failsafe ? "mvn verify" : "mvn test") + modules + (failsafe ? " -Dit.test=" : " -Dtest=")
                + shellWord(shortName(test) + "#" + test.method) + " -Dzoobreak.plan={plan}";
        }

        /** Returns a comment that names the properties which Maven's arguments have set. Their values may be secrets. */
        static String reminder(Set<String> properties, String arguments) {
            String given = properties.stream()
                .filter(name -> name.matches("[\\w.-]+") && arguments != null)
                .filter(name -> Pattern.compile("(^| )-D ?" + Pattern.quote(name) + "([= ]|$)").matcher(arguments).find())
                .map(name -> "-D" + name).collect(Collectors.joining(", "));
            return given.isEmpty() ? "" : "  # add your " + given;
        }

        private static String shortName(TestName test) { return test.testClass.getName().replaceAll(".*\\.", ""); }

        private static String shellWord(String word) { return word.matches("[\\w./#-]+") ? word : "'" + word.replace("'", "'\\''") + "'"; }
    }

    /** A command line that starts a JVM like this one, without its agents and its sizes. */
    static final class Jvm {
        static final Path JAVA = Paths.get(System.getProperty("java.home"), "bin", "java");

        /** Matches the options without which the test's code would not link or not behave alike. */
        private static final Pattern FORWARDED = Pattern.compile("--(add-(opens|exports|reads|modules)|(upgrade-)?module-path|patch-module"
            + "|enable-(preview|native-access)|illegal-(native-)?access|sun-misc-unsafe-memory-access)(=.*)?"
            + "|-D(file\\.encoding|user\\.(language|country|variant|timezone)|java\\.library\\.path)=.+");
        /** Matches the properties that describe this JVM, or that control the build. They would make each run of a plan differ. */
        private static final Pattern NOT_FORWARDED = Pattern.compile("(os|user|sun|awt|file|line|path|native|stdin|stdout|stderr)\\."
            + "(name|arch|version|home|dir|country|language|variant|script|timezone|toolkit|separator|encoding)(\\.(pkg|format|display))?"
            + "|java\\.(version|vendor|home|vm|specification|runtime|class|library|io\\.tmpdir|ext|endorsed|awt|security\\.manager).*"
            + "|sun\\.(arch|boot|cpu|desktop|io\\.unicode|java|jnu|management|os|std(out|err)|nio\\.ch\\.bugLevel).*|jdk\\.(debug|module\\..*)"
            + "|(zoobreak|surefire|failsafe|maven|org\\.gradle|idea|intellij|jacoco-agent|env|style|classworlds|library\\.jansi)\\..*"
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
                String library = Optional.ofNullable(moduleOf(Zoobreak.class)).orElse("ALL-UNNAMED");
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
                Build.print("warning: this JVM lacks the module java.management, so its options do not reach the program");
                return Collections.emptyList();
            }
        }

        static List<String> forwardedOptions(List<?> arguments) {
            return arguments.stream().map(String::valueOf).filter(option -> FORWARDED.matcher(option).matches()).collect(Collectors.toList());
        }

        static Map<String, String> forwardedProperties() {
            Map<String, String> forwarded = new TreeMap<>();
            for (String name : System.getProperties().stringPropertyNames()) {
                if (!NOT_FORWARDED.matcher(name).matches()) {
                    forwarded.put(name, System.getProperty(name, ""));
                }
            }
            return forwarded;
        }

        /** Maven sets basedir in every build. */
        static boolean hasOwnProperties() { return PROPERTIES.keySet().stream().anyMatch(name -> !name.equals("basedir")); }

        /** Paths stay readable, so that zoobreak can replace them with those that the program sees. */
        static String encodedProperties() {
            return PROPERTIES.entrySet().stream().map(p -> Words.encode(p.getKey()) + " " + Words.encode(p.getValue()))
                .collect(Collectors.joining(" "));
        }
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
            String[] words = System.getenv().getOrDefault(PROPERTIES, "").split(" ");
            for (int i = 0; i + 1 < words.length; i += 2) {
                System.setProperty(Words.text(words[i]), Words.text(words[i + 1]));
            }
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

        static byte[] bytes(String word) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream(word.length());
            for (int i = word.equals("%") ? 1 : 0; i < word.length(); i += word.charAt(i) == '%' ? 3 : 1) {
                bytes.write(word.charAt(i) == '%' ? Integer.parseInt(word.substring(i + 1, i + 3), 16) : word.charAt(i));
            }
            return bytes.toByteArray();
        }

        static String text(String word) { return new String(bytes(word), UTF_8); }
    }

    /** The command zoobreak: the one that the option binary names, else the one in this library's jar, else the one on PATH. */
    static final class Binary {
        private Binary() {}

        static synchronized String find() throws IOException {
            URL bundled = Zoobreak.class.getResource("/META-INF/zoobreak/zoobreak");
            if (Build.option("binary").isPresent() || bundled == null) {
                return Build.option("binary").orElse("zoobreak");
            }
            requireHost(System.getProperty("os.name"), System.getProperty("os.arch"));
            return unpack(bundled.openConnection()).toString();
        }

        static void requireHost(String os, String arch) {
            if (!os.equals("Linux") || !arch.matches("amd64|x86_64")) {
                throw new IllegalStateException("zoobreak simulates JVMs only on Linux on amd64, and this is " + os + " on " + arch
                    + "; run this test on such a machine, and annotate it with @EnabledOnOs(LINUX) to skip it elsewhere");
            }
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
            try {
                Future<String> errors = inBackground(() -> lines(process.getErrorStream()).collect(Collectors.joining("\n")));
                Optional<Result> result = inBackground(() -> read(process.getInputStream(), test)).get();
                int code = process.waitFor();
                if (!result.isPresent()) {
                    throw new IllegalStateException("zoobreak exited with " + code + " and no result: " + errors.get());
                }
                return result.get();
            } catch (ExecutionException e) {
                throw new IOException("cannot read the output of zoobreak", e.getCause());
            } finally {
                lifeline.close();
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

        Result(Json json) { this.json = json; }

        boolean isSkipped() { return json.text("verdict").equals("skipped"); }

        String headline() { return json.text("headline"); }

        /** Prints once, so that the reports of parallel tests do not mix. */
        void print(TestName test) {
            List<String> parts = new ArrayList<>();
            parts.add("zoobreak: " + test + ": " + json.text("verdict"));
            if (!json.text("verdict").equals("pass")) {
                parts.add(headline());
            }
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
            if (stack.isEmpty() || test.stack.get(0).getLineNumber() > 0) {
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

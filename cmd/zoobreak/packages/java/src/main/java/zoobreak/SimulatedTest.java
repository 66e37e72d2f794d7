package zoobreak;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** The main class of a simulated client. It has one test run by its framework, and declares the result. It needs no framework itself. */
final class SimulatedTest {
    private static volatile SimulatedTest running;

    final Class<?> testClass;
    final String id;
    final Handover handover = Handover.received();
    /** The other tests that run in this JVM, because this one depends on them. Their results do not count. */
    final List<String> companions = handover.list(Handover.COMPANIONS);

    private final String name;
    /** It is a {@link Simulated} one, which was not written for zoobreak. */
    private final boolean existing = handover.isExistingTest();
    private volatile boolean began;
    private volatile boolean passed;
    private volatile boolean skipped;
    private volatile boolean failed;
    private volatile boolean ended;
    private volatile Throwable forgiven;

    private SimulatedTest(Class<?> testClass, String method, String id) {
        this.testClass = testClass;
        this.id = id;
        name = testClass.getSimpleName() + "." + method;
    }

    /** Takes the test's class, its method and its id. */
    public static void main(String[] encoded) throws ReflectiveOperationException, IOException, InterruptedException {
        Launch.setProperties();
        String[] arguments = Arrays.stream(encoded).map(Words::text).toArray(String[]::new);
        Client client = new Client(Integer.parseInt(System.getenv("ZOOBREAK_INSTANCE")), System.getenv().getOrDefault("ZOOKEEPER", ""));
        SimulatedTest test = new SimulatedTest(Class.forName(arguments[0], false, ClassLoader.getSystemClassLoader()), arguments[1], arguments[2]);
        running = test;
        onSigterm(client::end);
        String bootClasses = System.clearProperty(Boot.CLASSES);
        if (bootClasses != null) { // the first declaration ends a boot
            Boot.loadClasses(bootClasses, !test.handover.isPlainTest());
            prepareSnapshot();
        }
        test.watchForExit(client);
        keepCrashesOfThreadsVisible();
        if (bootClasses == null) {
            prepareSnapshot();
        }

        if (test.handover.isPlainTest()) {
            test.callDirectly(arguments[1], client);
        } else {
            test.launch(client);
        }
        test.ended = true;
        Zoobreak.declare("test-ended");
        System.exit(test.failed ? 1 : 0); // the test may have left threads behind
    }

    private static void prepareSnapshot() throws IOException, InterruptedException {
        Concatenations.prepare();
        Rehearsal.runIfAsked();
        System.gc(); // otherwise each copy of the snapshot would move all that the start has allocated
    }

    /** Returns null in the build's JVM. */
    static SimulatedTest ofThisJvm() { return running; }

    boolean runsWholeClass() { return companions.equals(Handover.WHOLE_CLASS); }

    /** Comes before the set-up of an existing test, and after that of its class. */
    void begin() {
        if (began) {
            return;
        }
        began = true;
        Zoobreak.reachable("the test begins"); // from here on, a failure is no set-up error
        try {
            Thread.sleep(1); // seeds share the start-up until time passes
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void enterBody() { Zoobreak.declare("test-body", "began"); }

    void leaveBody() { Zoobreak.declare("test-body", "ended"); }

    /** Gives the next test a time limit of its own. */
    void next() { Zoobreak.declare("test-next"); }

    /** The tear-down of the class may still fail. */
    void pass() {
        passed = true;
        if (existing && !failed) {
            Zoobreak.reachable("the test passes");
        }
    }

    /** Takes a failure of the test's method that its framework may not count, as when it retries. A pass then gets a warning. */
    void forgive(Throwable thrown) {
        if (forgiven == null) {
            forgiven = thrown;
        }
    }

    /** It leaves out the message, which may differ in each run. */
    private String describeForgiven() {
        String place = Stream.of(forgiven.getStackTrace()).filter(frame -> isOfTestClass(frame.getClassName())).findFirst()
            .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber()).orElse("");
        return name + " failed with " + forgiven.getClass().getSimpleName() + place + ", and its framework retried it or ignored that";
    }

    private boolean isOfTestClass(String className) {
        return TestName.hierarchy(testClass).anyMatch(type -> (className + "$").startsWith(type.getName() + "$"));
    }

    void skip(Throwable reason) {
        skipped = true;
        if (!existing) {
            fail(refusedAssumption(reason));
        } else if (!failed) {
            Zoobreak.reachable("the test skips itself: " + (reason == null ? "" : Objects.toString(reason.getMessage(), "")));
        }
    }

    private void callDirectly(String method, Client client) throws ReflectiveOperationException {
        Throwable thrown = null;
        try {
            PlainTest.call(testClass, method, client);
        } catch (InvocationTargetException e) {
            thrown = e.getCause();
        } catch (Error ofStaticInitializer) {
            thrown = ofStaticInitializer;
        }
        Thread.interrupted(); // as JUnit does after a test
        if (thrown instanceof OutOfMemoryError) { // JUnit lets it end the thread too
            throw (OutOfMemoryError) thrown;
        } else if (thrown != null) {
            fail(thrown instanceof TestAbortedException ? refusedAssumption(thrown) : thrown);
        }
    }

    private void launch(Client client) throws ReflectiveOperationException {
        switch (handover.framework()) {
            case JUNIT4:
                JUnit4Run.run(this);
                break;
            case TESTNG:
                TestNgRun.run(this);
                break;
            default:
                JupiterRun.run(this, client);
        }
        if (!passed && !failed && !skipped) {
            fail(new IllegalStateException("its framework does not run the test in the simulator: " + id));
        }
        if (!failed) { // a declaration would turn a set-up error into a finding
            handover.warnings().forEach(warning -> Zoobreak.reachable("the library warns: " + warning));
        }
        if (!failed && passed && forgiven != null) {
            Zoobreak.reachable("the test passes on a retry: " + describeForgiven());
        }
    }

    /** A client that did nothing must not count as a pass. */
    private static Throwable refusedAssumption(Throwable cause) {
        return new IllegalStateException("an assumption cannot skip a test in the simulator; use @EnabledIf", cause);
    }

    /**
     * zoobreak fails a test that exits with 0 before it has ended. After SIGTERM it takes any exit, because a program may have
     * its own handler. So the test must fail itself if the signal has only made {@link Client#running()} false.
     */
    private void watchForExit(Client client) {
        Zoobreak.declare("test-began", Words.encode(name));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!ended && !client.running()) {
                fail(new IllegalStateException("the process exits before the test has ended"));
            }
        }, "zoobreak-exit"));
    }

    /** zoobreak reads them from standard error, and a test may replace System.err. This prints what the JVM does. */
    private static void keepCrashesOfThreadsVisible() {
        PrintStream err = System.err;
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {
            if (!thrown.getClass().getName().equals("java.lang.ThreadDeath")) {
                err.print("Exception in thread \"" + thread.getName() + "\" ");
                thrown.printStackTrace(err);
            }
        });
    }

    /** A shutdown hook would not do: the program's own hooks would run while the test still does. */
    private static void onSigterm(Runnable action) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal"); // naming it in the source is a warning that cannot be suppressed
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        InvocationHandler calls = (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(action, arguments);
            }
            action.run();
            return null;
        };
        signal.getMethod("handle", signal, handler).invoke(null, signal.getConstructor(String.class).newInstance("TERM"),
            Proxy.newProxyInstance(SimulatedTest.class.getClassLoader(), new Class<?>[] {handler}, calls));
    }

    void fail(Throwable thrown) {
        failed = true;
        List<String> words = new ArrayList<>(Arrays.asList("test-failed", name, thrown.getClass().getName()));
        words.addAll(Failure.words(Objects.toString(thrown.getMessage(), ""), thrown, testClass));
        System.out.flush();
        Zoobreak.declare(words.stream().map(Words::encode).toArray());
        thrown.printStackTrace();
    }
}

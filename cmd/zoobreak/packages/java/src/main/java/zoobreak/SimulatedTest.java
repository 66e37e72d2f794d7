package zoobreak;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;

/** The main class of a simulated client. It runs one test, with JUnit if that has extensions, lifecycle methods or arguments. */
final class SimulatedTest implements TestExecutionListener {
    private final String name;
    private final Class<?> testClass;
    /** It is a {@link Simulated} one, which was not written for zoobreak. */
    private final boolean existing;
    private volatile boolean passed;
    private volatile boolean skipped;
    private volatile boolean failed;
    private volatile boolean ended;

    private SimulatedTest(String name, Class<?> testClass, boolean existing) {
        this.name = name;
        this.testClass = testClass;
        this.existing = existing;
    }

    /** Takes the test's class, its method and its unique id. */
    public static void main(String[] encoded) throws ReflectiveOperationException {
        Launch.setProperties();
        String[] arguments = Arrays.stream(encoded).map(Words::text).toArray(String[]::new);
        Client client = new Client(Integer.parseInt(System.getenv("ZOOBREAK_INSTANCE")), System.getenv().getOrDefault("ZOOKEEPER", ""));
        Handover handover = Handover.received();
        SimulatedCase running = SimulatedCase.begin(client, handover);
        Class<?> testClass = Class.forName(arguments[0], false, ClassLoader.getSystemClassLoader());
        SimulatedTest test = new SimulatedTest(testClass.getSimpleName() + "." + arguments[1], testClass, handover.isExistingTest());
        onSigterm(client::end);
        test.watchForExit(client);
        keepCrashesOfThreadsVisible();

        if (handover.isPlainTest()) {
            test.callDirectly(arguments[1], client);
        } else {
            test.launch(arguments[2], handover, running);
        }
        if (test.existing && !test.failed && (test.passed || !test.skipped)) {
            Zoobreak.reachable("the test passes");
        }
        test.ended = true;
        Zoobreak.declare("test-ended");
        System.exit(test.failed ? 1 : 0); // the test may have left threads behind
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

    private void launch(String id, Handover handover, SimulatedCase running) throws ReflectiveOperationException {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request().selectors(selectUniqueId(id))
            .configurationParameters(handover.configuration())
            .configurationParameter("junit.jupiter.conditions.deactivate", "*") // the build has decided that the test runs
            .configurationParameter("junit.jupiter.execution.timeout.mode", "disabled") // a timeout means real time
            .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
            .configurationParameter("junit.platform.output.capture.stdout", "false")
            .configurationParameter("junit.platform.output.capture.stderr", "false");
        LauncherFactory.create(onlyJupiter()).execute(request.build(), this);
        if (!running.wasCalled() && !failed && !skipped) {
            fail(new IllegalStateException("JUnit does not run the test in the simulator: " + id));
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

    /** Leaves out what reports, selects or repeats tests, which is the build's business. */
    private static LauncherConfig onlyJupiter() throws ReflectiveOperationException {
        return LauncherConfig.builder()
            .enableTestEngineAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .enablePostDiscoveryFilterAutoRegistration(false)
            .addTestEngines((TestEngine) Class.forName(HuntExtension.JUPITER).getConstructor().newInstance())
            .build();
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

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        passed |= test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL; // a factory has several
        if (result.getStatus() == TestExecutionResult.Status.ABORTED && existing) {
            skipped = true;
            Zoobreak.reachable("the test skips itself: " + result.getThrowable().map(Throwable::getMessage).orElse(""));
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            fail(refusedAssumption(result.getThrowable().orElse(null)));
        } else if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            fail(result.getThrowable().orElseGet(AssertionError::new));
        }
    }

    private void fail(Throwable thrown) {
        failed = true;
        List<String> words = new ArrayList<>(Arrays.asList("test-failed", name, thrown.getClass().getName()));
        words.addAll(Failure.words(Objects.toString(thrown.getMessage(), ""), thrown, testClass));
        System.out.flush();
        Zoobreak.declare(words.stream().map(Words::encode).toArray());
        thrown.printStackTrace();
    }
}

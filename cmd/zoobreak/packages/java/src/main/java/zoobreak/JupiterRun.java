package zoobreak;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import java.util.ServiceLoader;
import java.util.stream.StreamSupport;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs a test of Jupiter in a simulated JVM. */
final class JupiterRun implements TestExecutionListener {
    private final SimulatedTest test;
    private final SimulatedCase running;
    private boolean anyPassed;
    private boolean anySkipped;

    private JupiterRun(SimulatedTest test, SimulatedCase running) {
        this.test = test;
        this.running = running;
    }

    static void run(SimulatedTest test, Client client) throws ReflectiveOperationException {
        JupiterRun listener = new JupiterRun(test, SimulatedCase.begin(client, test.handover));
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
            .configurationParameters(test.handover.configuration())
            .configurationParameter("junit.jupiter.execution.timeout.mode", "disabled") // a timeout means real time
            .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
            .configurationParameter("junit.platform.output.capture.stdout", "false")
            .configurationParameter("junit.platform.output.capture.stderr", "false");
        if (test.runsWholeClass()) {
            UniqueId id = UniqueId.parse(test.id);
            request.selectors(selectUniqueId(UniqueId.forEngine(id.getEngineId().get()).append(id.getSegments().get(1))));
        } else {
            test.companions.forEach(id -> request.selectors(selectUniqueId(id)));
            request.selectors(selectUniqueId(test.id));
            request.configurationParameter("junit.jupiter.conditions.deactivate", "*"); // the build has decided that these run
        }
        LauncherFactory.create(onlyJupiter(test.handover)).execute(request.build(), listener);
    }

    /** Leaves out what reports, selects or repeats tests, which is the build's business. */
    private static LauncherConfig onlyJupiter(Handover handover) throws ReflectiveOperationException {
        LauncherConfig.Builder config = LauncherConfig.builder()
            .enableTestEngineAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .enablePostDiscoveryFilterAutoRegistration(false)
            .addTestEngines((TestEngine) Class.forName(HuntExtension.JUPITER).getConstructor().newInstance());
        if (handover.isExistingTest()) {
            StreamSupport.stream(ServiceLoader.load(TestExecutionListener.class).spliterator(), false)
                .filter(listener -> Listeners.mayBeNeeded(listener.getClass().getName())).forEach(config::addTestExecutionListeners);
            for (String listener : Listeners.received(handover)) {
                config.addTestExecutionListeners((TestExecutionListener) Class.forName(listener).getConstructor().newInstance());
            }
        }
        return config.build();
    }

    /** Reports whether an id is that of the test, of a container around it, or of a test that its factory has made. */
    static boolean concerns(SimulatedTest test, String id) { return test.id.startsWith(id) || id.startsWith(test.id); }

    @Override
    public void executionFinished(TestIdentifier finished, TestExecutionResult result) {
        if (!concerns(test, finished.getUniqueId())) {
            test.next();
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            anySkipped = true;
            test.skip(result.getThrowable().orElse(null));
        } else if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            test.fail(result.getThrowable().orElseGet(AssertionError::new));
        } else {
            anyPassed |= finished.isTest(); // a factory has several
            if (finished.getUniqueId().equals(test.id) && running.wasCalled() && (anyPassed || !anySkipped)) {
                test.pass();
            }
        }
    }
}

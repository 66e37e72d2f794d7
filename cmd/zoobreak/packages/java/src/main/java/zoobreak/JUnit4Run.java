package zoobreak;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.AssumptionViolatedException;
import org.junit.runner.Description;
import org.junit.runner.JUnitCore;
import org.junit.runner.Request;
import org.junit.runner.Runner;
import org.junit.runner.manipulation.Filter;
import org.junit.runner.manipulation.NoTestsRemainException;
import org.junit.runner.notification.RunListener;
import org.junit.runners.ParentRunner;
import org.junit.runners.model.FrameworkMethod;

/** Runs a test of JUnit 4 in a simulated JVM. */
final class JUnit4Run extends RunListener {
    private final SimulatedTest test;
    private boolean seesBody;
    private boolean skipped;

    private JUnit4Run(SimulatedTest test) { this.test = test; }

    static void run(SimulatedTest test) throws ReflectiveOperationException {
        JUnit4Run run = new JUnit4Run(test);
        Runner runner = Request.aClass(test.testClass).getRunner();
        try {
            run.new Selection().apply(runner);
        } catch (NoTestsRemainException e) {
            return; // the caller fails a test without a result
        }
        run.watchBody(runner instanceof SimulatedRunner ? ((SimulatedRunner) runner).delegate : runner);
        JUnitCore core = new JUnitCore();
        for (String listener : test.handover.list(Listeners.KEY)) {
            core.addListener((RunListener) Class.forName(listener).getConstructor().newInstance());
        }
        core.addListener(run);
        core.run(runner);
    }

    static String idOf(Description description) { return Values.withoutIdentities(description.getDisplayName()); }

    /** No listener learns where the set-up ends. So this replaces the test's method in the usual runners; in others all is the body. */
    private void watchBody(Object runner) {
        if (!(runner instanceof ParentRunner)) {
            return;
        }
        List<Description> descriptions = ((Runner) runner).getDescription().getChildren();
        try {
            Field filtered = Fields.of(ParentRunner.class, "filteredChildren");
            List<Object> children = new ArrayList<>(Optional.ofNullable((Collection<?>) filtered.get(runner)).orElse(Collections.emptyList()));
            if (children.size() != descriptions.size()) {
                return;
            }
            for (int i = 0; i < children.size(); i++) {
                watchBody(children.get(i));
                if (children.get(i).getClass() == FrameworkMethod.class && isOwn(descriptions.get(i))) {
                    children.set(i, new Body(((FrameworkMethod) children.get(i)).getMethod()));
                    seesBody = true;
                }
            }
            filtered.set(runner, children);
        } catch (ReflectiveOperationException olderJUnit) {
            seesBody = false;
        }
    }

    private boolean isOwn(Description description) { return idOf(description).equals(test.id); }

    /** Anything else is the test, a class around it, or an error of a runner. */
    private boolean isCompanion(Description description) {
        return description.isTest() && !isOwn(description) && (test.runsWholeClass() || test.companions.contains(idOf(description)));
    }

    @Override
    public void testStarted(Description description) {
        if (isOwn(description)) {
            test.begin();
            if (!seesBody) {
                test.enterBody();
            }
        }
    }

    @Override
    public void testFailure(org.junit.runner.notification.Failure failure) {
        if (!isCompanion(failure.getDescription())) {
            test.fail(failure.getException());
        }
    }

    @Override
    public void testAssumptionFailure(org.junit.runner.notification.Failure failure) {
        if (!isCompanion(failure.getDescription())) {
            skipped = true;
            test.skip(failure.getException());
        }
    }

    @Override
    public void testIgnored(Description description) {
        if (!isCompanion(description)) {
            test.skip(new AssumptionViolatedException("its runner ignores it"));
        }
    }

    @Override
    public void testFinished(Description description) {
        if (!isOwn(description)) {
            test.next();
        } else if (!skipped) {
            test.leaveBody();
            test.pass();
        }
    }

    private final class Selection extends Filter {
        @Override
        public boolean shouldRun(Description description) {
            return isOwn(description) || isCompanion(description) || description.getChildren().stream().anyMatch(this::shouldRun);
        }

        @Override
        public String describe() { return test.id; }
    }

    private final class Body extends FrameworkMethod {
        Body(Method method) { super(method); }

        @Override
        public Object invokeExplosively(Object target, Object... arguments) throws Throwable {
            test.enterBody();
            try {
                return super.invokeExplosively(target, arguments);
            } finally {
                test.leaveBody();
            }
        }
    }
}

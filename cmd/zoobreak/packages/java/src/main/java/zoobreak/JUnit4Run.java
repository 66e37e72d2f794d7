package zoobreak;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.AssumptionViolatedException;
import org.junit.Test;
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
    /** The test's id in this JVM. */
    private final String id;
    /** The tests that the runner lists, by their ids, each with the name of the suite around it. */
    private final Map<String, String> listed = new HashMap<>();
    private boolean seesBody;
    private boolean skipped;

    private JUnit4Run(SimulatedTest test, Runner runner) {
        this.test = test;
        id = new JUnit4Cases(runner).correct(test.id, test.handover);
        list(runner.getDescription());
    }

    private void list(Description suite) {
        for (Description child : suite.getChildren()) {
            if (child.isTest()) {
                listed.put(idOf(child), suite.getDisplayName());
            }
            list(child);
        }
    }

    static void run(SimulatedTest test) throws ReflectiveOperationException {
        Runner runner = Request.aClass(test.testClass).getRunner();
        JUnit4Run run = new JUnit4Run(test, runner);
        try {
            run.new Selection().apply(runner);
        } catch (NoTestsRemainException e) {
            return; // the caller fails a test without a result
        }
        run.watchBody(runner instanceof SimulatedRunner ? ((SimulatedRunner) runner).delegate : runner);
        JUnitCore core = new JUnitCore();
        for (String listener : Listeners.received(test.handover)) {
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

    private boolean isOwn(Description description) { return idOf(description).equals(id); }

    private boolean isCompanion(Description description) {
        return description.isTest() && !isOwn(description) && (test.runsWholeClass() || test.companions.contains(idOf(description)));
    }

    /** A runner may run tests that the filter has refused. Anything else is the test, a class around it, or an error of a runner. */
    private boolean isOtherTest(Description description) {
        return isCompanion(description) || !isOwn(description) && listed.containsKey(id) && listed.containsKey(idOf(description));
    }

    /** A runner may list each case of a method, and yet offer the filter only the method. All of its cases then run. */
    private boolean isMethodOfWantedCase(Description description) {
        String method = description.getMethodName();
        if (method == null || !description.isTest() || listed.containsKey(idOf(description))) {
            return false;
        }
        return Stream.concat(Stream.of(id), test.companions.stream()).filter(listed::containsKey)
            .anyMatch(wanted -> method.equals(listed.get(wanted)) || method.equals(HuntedMethod.withoutCase(wanted)));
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
        if (!isOtherTest(failure.getDescription())) {
            test.fail(failure.getException());
        }
    }

    @Override
    public void testAssumptionFailure(org.junit.runner.notification.Failure failure) {
        if (!isOtherTest(failure.getDescription())) {
            skipped = true;
            test.skip(failure.getException());
        }
    }

    @Override
    public void testIgnored(Description description) {
        if (!isOtherTest(description)) {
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
            boolean isWanted = isOwn(description) || isCompanion(description) || isMethodOfWantedCase(description);
            return isWanted || description.getChildren().stream().anyMatch(this::shouldRun);
        }

        @Override
        public String describe() { return id; }
    }

    private final class Body extends FrameworkMethod {
        /** What the last call has thrown, unless the test expects it. */
        private Throwable thrown;

        Body(Method method) { super(method); }

        @Override
        public Object invokeExplosively(Object target, Object... arguments) throws Throwable {
            if (thrown != null) { // a rule or a runner retries the test
                test.forgive(thrown);
            }
            test.enterBody();
            try {
                return super.invokeExplosively(target, arguments);
            } catch (Throwable e) {
                Test annotation = getAnnotation(Test.class);
                thrown = annotation != null && annotation.expected().isInstance(e) ? null : e;
                throw e;
            } finally {
                test.leaveBody();
            }
        }

        /** A runner may look up the method that this one has replaced. */
        @Override
        public boolean equals(Object other) { return other instanceof FrameworkMethod && ((FrameworkMethod) other).getMethod().equals(getMethod()); }

        @Override
        public int hashCode() { return getMethod().hashCode(); }
    }
}

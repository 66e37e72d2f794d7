package zoobreak;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import junit.framework.TestCase;
import org.junit.AssumptionViolatedException;
import org.junit.Ignore;
import org.junit.internal.builders.AnnotatedBuilder;
import org.junit.internal.runners.JUnit38ClassRunner;
import org.junit.internal.runners.model.EachTestNotifier;
import org.junit.runner.Description;
import org.junit.runner.RunWith;
import org.junit.runner.Runner;
import org.junit.runner.manipulation.Filter;
import org.junit.runner.manipulation.Filterable;
import org.junit.runner.manipulation.NoTestsRemainException;
import org.junit.runner.manipulation.Sortable;
import org.junit.runner.manipulation.Sorter;
import org.junit.runner.notification.RunNotifier;
import org.junit.runners.JUnit4;
import org.junit.runners.model.RunnerBuilder;

/**
 * Hunts each test of a JUnit 4 class: {@code @RunWith(SimulatedRunner.class)}. {@link Simulated} gives the options.
 *
 * <p>In the simulator, the class runs with the runner that it inherits, or with the one that {@link Delegate} names. In the build's
 * JVM that runner only lists the tests.
 */
public final class SimulatedRunner extends Runner implements Filterable, Sortable {
    final Runner delegate;

    private final Class<?> testClass;

    /** Names the runner that {@code @RunWith} had before, such as {@code Parameterized}. */
    @Documented
    @Inherited
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    public @interface Delegate {
        /** The class of the runner. */
        Class<? extends Runner> value();
    }

    /** JUnit calls it. */
    public SimulatedRunner(Class<?> testClass, RunnerBuilder builder) throws Exception {
        this.testClass = testClass;
        if (SimulatedTest.ofThisJvm() == null) {
            Jvm.hasOwnProperties(); // records the system properties, before the class can change them
        }
        delegate = new AnnotatedBuilder(builder).buildRunner(ownRunner(testClass), testClass);
    }

    static boolean runs(Class<?> type) {
        return type.isAnnotationPresent(RunWith.class) && type.getAnnotation(RunWith.class).value() == SimulatedRunner.class;
    }

    private static Class<? extends Runner> ownRunner(Class<?> testClass) {
        for (Class<?> type = testClass; type != null; type = type.getSuperclass()) {
            Delegate named = type.getDeclaredAnnotation(Delegate.class);
            if (named != null && named.value() != SimulatedRunner.class) {
                return named.value();
            } else if (type.getDeclaredAnnotation(RunWith.class) != null && !runs(type)) {
                return type.getAnnotation(RunWith.class).value();
            }
        }
        return TestCase.class.isAssignableFrom(testClass) ? JUnit38ClassRunner.class : JUnit4.class;
    }

    @Override
    public Description getDescription() { return delegate.getDescription(); }

    @Override
    public void filter(Filter filter) throws NoTestsRemainException { filter.apply(delegate); }

    @Override
    public void sort(Sorter sorter) { sorter.apply(delegate); }

    @Override
    public void run(RunNotifier notifier) {
        if (SimulatedTest.ofThisJvm() == null) {
            huntBelow(getDescription(), new ExistingHunt(), notifier);
        } else {
            delegate.run(notifier);
        }
    }

    private void huntBelow(Description parent, ExistingHunt hunts, RunNotifier notifier) {
        for (Description child : parent.getChildren()) {
            if (child.isSuite()) {
                huntBelow(child, hunts, notifier);
            } else if (child.getAnnotation(Ignore.class) != null) {
                notifier.fireTestIgnored(child);
            } else {
                hunt(child, hunts, new EachTestNotifier(notifier, child), listenersOf(notifier));
            }
        }
    }

    private void hunt(Description description, ExistingHunt hunts, EachTestNotifier notifier, List<String> listeners) {
        Handover handover = new Handover("");
        handover.putFramework(Handover.Framework.JUNIT4);
        handover.putList(Listeners.KEY, listeners);
        Class<?> owner = TestName.load(description.getClassName()).orElse(testClass);
        String title = Values.withoutIdentities(Objects.toString(description.getMethodName(), description.getDisplayName()));
        HuntedMethod test = new HuntedMethod(testClass, owner, title, JUnit4Run.idOf(description), handover);
        notifier.fireTestStarted();
        try {
            Result result = hunts.run(test, test.annotation(), declaresOrder(owner));
            if (result.isSkipped()) {
                notifier.addFailedAssumption(new AssumptionViolatedException(result.headline()));
            }
        } catch (Exception | AssertionError e) {
            notifier.addFailure(e);
        } finally {
            notifier.fireTestFinished();
        }
    }

    /** JUnit has {@code @OrderWith} since 4.13. */
    private static boolean declaresOrder(Class<?> type) {
        return Stream.of(type.getAnnotations()).anyMatch(each -> each.annotationType().getSimpleName().matches("FixMethodOrder|OrderWith"));
    }

    /** JUnit does not show its listeners, and wraps those that are not thread-safe. */
    private static List<String> listenersOf(RunNotifier notifier) {
        try {
            List<Object> listeners = new ArrayList<>();
            for (Object each : (List<?>) Fields.of(RunNotifier.class, "listeners").get(notifier)) {
                boolean isWrapped = each.getClass().getSimpleName().equals("SynchronizedRunListener");
                listeners.add(isWrapped ? Fields.read(each, "listener") : each);
            }
            return Listeners.names(listeners.stream());
        } catch (ReflectiveOperationException olderJUnit) {
            return Collections.emptyList();
        }
    }
}

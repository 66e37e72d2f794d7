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
import zoobreak.ExistingHunt.DeclaredOrder;

/**
 * Hunts each test of a JUnit 4 class: {@code @RunWith(SimulatedRunner.class)}. {@link Simulated} gives the options.
 *
 * <p>In the simulator, the class runs with the runner that it inherits, or with the one that {@link Delegate} names. In the build's
 * JVM that runner only lists the tests.
 */
public final class SimulatedRunner extends Runner implements Filterable, Sortable {
    final Runner delegate;

    private final Class<?> testClass;
    /** It is null in a simulated JVM. */
    private final JUnit4Cases cases;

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
        cases = SimulatedTest.ofThisJvm() == null ? new JUnit4Cases(delegate) : null;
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
                hunt(child, parent, hunts, notifier);
            }
        }
    }

    private void hunt(Description description, Description parent, ExistingHunt hunts, RunNotifier ofRun) {
        String id = JUnit4Run.idOf(description);
        Handover handover = new Handover("");
        handover.putFramework(Handover.Framework.JUNIT4);
        Listeners.handOver(listenersOf(ofRun).stream().map(Object::getClass), Listeners.KEY, handover);
        Listeners.handOverOfPlatform(Listeners.OF_JUNIT4, handover);
        cases.handOver(id, handover);
        Class<?> owner = TestName.load(description.getClassName()).orElse(testClass);
        HuntedMethod test = new HuntedMethod(testClass, owner, titleOf(description, parent, owner), id, handover);
        EachTestNotifier notifier = new EachTestNotifier(ofRun, description);
        notifier.fireTestStarted();
        try {
            Result result = hunts.run(test, test.annotation(), declaresOrder(owner) ? DeclaredOrder.EXPLICIT : DeclaredOrder.NONE);
            if (result.isSkipped()) {
                notifier.addFailedAssumption(new AssumptionViolatedException(result.headline()));
            }
        } catch (Exception | AssertionError e) {
            notifier.addFailure(e);
        } finally {
            notifier.fireTestFinished();
        }
    }

    /** A runner may list the cases of a method below its name, and let the user name them freely. */
    private static String titleOf(Description test, Description parent, Class<?> owner) {
        String title = Values.withoutIdentities(Objects.toString(test.getMethodName(), test.getDisplayName()));
        String above = parent.getDisplayName();
        boolean isBelowMethod = Stream.of(owner.getMethods()).anyMatch(method -> method.getName().equals(above) && TestName.isTest(method));
        return isBelowMethod && !HuntedMethod.withoutCase(title).equals(above) ? above + "[" + title + "]" : title;
    }

    /** JUnit has {@code @OrderWith} since 4.13. */
    private static boolean declaresOrder(Class<?> type) {
        return Stream.of(type.getAnnotations()).anyMatch(each -> each.annotationType().getSimpleName().matches("FixMethodOrder|OrderWith"));
    }

    /** JUnit does not show its listeners, and wraps those that are not thread-safe. */
    private static List<Object> listenersOf(RunNotifier notifier) {
        try {
            List<Object> listeners = new ArrayList<>();
            for (Object each : (List<?>) Fields.of(RunNotifier.class, "listeners").get(notifier)) {
                boolean isWrapped = each.getClass().getSimpleName().equals("SynchronizedRunListener");
                listeners.add(isWrapped ? Fields.read(each, "listener") : each);
            }
            return listeners;
        } catch (ReflectiveOperationException olderJUnit) {
            return Collections.emptyList();
        }
    }
}

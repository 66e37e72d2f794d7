package zoobreak;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testng.ITestNGListener;
import org.testng.ITestObjectFactory;
import org.testng.TestNG;
import org.testng.xml.XmlSuite;

/** What a build has plugged into its instance of TestNG, before any class could add to that. */
final class TestNgListeners {
    /** These fields have listeners that only report, after the run. */
    private static final List<String> OF_REPORTS = Arrays.asList("m_reporters", "m_executionVisualisers");

    private final List<Class<?>> ofSuitesAndTests = new ArrayList<>();
    private final List<Class<?>> ofAllKinds = new ArrayList<>();
    private final List<Class<?>> factories = new ArrayList<>();
    private boolean isUnreadable;

    TestNgListeners(TestNG testNg) {
        Stream.concat(testNg.getSuiteListeners().stream(), testNg.getTestListeners().stream()).map(Object::getClass).forEach(ofSuitesAndTests::add);
        try {
            collect(TestNG.class, testNg);
            Object configuration = Fields.of(TestNG.class, "m_configuration").get(testNg);
            collect(configuration.getClass(), configuration);
        } catch (ReflectiveOperationException | RuntimeException otherTestNg) {
            isUnreadable = true;
        }
        testNg.getServiceLoaderListeners().forEach(service -> ofAllKinds.removeIf(service.getClass()::equals)); // the simulator loads them too
    }

    /** TestNG has a private field for each kind of listener, and releases add kinds. So this reads all fields. */
    private void collect(Class<?> type, Object owner) throws ReflectiveOperationException {
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) || OF_REPORTS.contains(field.getName())) {
                continue;
            }
            field.setAccessible(true);
            for (Object each : elementsOf(field.get(owner))) {
                if (each instanceof ITestObjectFactory) {
                    factories.add(each.getClass());
                } else if (each instanceof ITestNGListener) {
                    ofAllKinds.add(each.getClass());
                }
            }
        }
    }

    private static Collection<?> elementsOf(Object value) {
        if (value instanceof Map) {
            return ((Map<?, ?>) value).values();
        }
        return value instanceof Collection ? (Collection<?>) value : Arrays.asList(new Object[] {value});
    }

    void handOver(XmlSuite suite, Handover handover) {
        Listeners.handOver(ofSuitesAndTests.stream(), Listeners.KEY, handover);
        suite.getListeners().stream().filter(Listeners::mayBeNeeded).forEach(name -> handover.addToList(Listeners.KEY, name));
        Listeners.handOver(ofAllKinds.stream(), Handover.FURTHER_LISTENERS, handover);
        Listeners.handOver(factories.stream(), Handover.OBJECT_FACTORY, handover);
        Listeners.handOverOfPlatform(Listeners.OF_TESTNG, handover);
        if (isUnreadable) {
            handover.addDifference("zoobreak does not know this version of TestNG, so some kinds of listeners do not run in the simulator");
        }
    }

    /** TestNG applies the annotation of one class to its whole suite. A plan must replay when a build selects only its own class. */
    static void warnOfOtherClasses(Class<?> own, List<Class<?>> others, Handover handover) {
        List<String> running = Listeners.received(handover);
        Stream<Class<?>> inSimulator = Stream.concat(Stream.of(own), others.stream().filter(other -> runsToo(other, handover)));
        List<Class<?>> named = inSimulator.flatMap(TestNgListeners::namedBy).collect(Collectors.toList());
        others.stream().flatMap(TestNgListeners::namedBy)
            .filter(listener -> Listeners.mayBeNeeded(listener.getName()) && !named.contains(listener) && !running.contains(listener.getName()))
            .forEach(listener -> Listeners.warn(listener, "if the test needs it, add it to the @Listeners of " + own.getSimpleName(), handover));
    }

    private static boolean runsToo(Class<?> other, Handover handover) { return handover.list(TestNgRun.OTHER_CLASSES).contains(other.getName()); }

    private static Stream<Class<?>> namedBy(Class<?> type) {
        return TestName.hierarchy(type).map(each -> each.getDeclaredAnnotation(org.testng.annotations.Listeners.class)).filter(Objects::nonNull)
            .flatMap(annotation -> Stream.<Class<?>>of(annotation.value()));
    }
}

package zoobreak;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testng.ITestContext;
import org.testng.ITestNGMethod;
import org.testng.ITestResult;
import org.testng.Reporter;
import org.testng.SkipException;
import org.testng.annotations.Test;
import org.testng.xml.XmlClass;
import org.testng.xml.XmlTest;
import zoobreak.ExistingHunt.DeclaredOrder;

/** A {@link Simulated} class of TestNG in the build's JVM. It loads the class's stub, whose tests call it with their names. */
final class TestNgClass extends ClassLoader implements Consumer<String> {
    private static final String ANNOTATIONS = "org\\.testng\\.annotations\\.";
    /** The engine for JUnit's platform runs TestNG twice, and must meet the same classes. */
    private static final Map<Class<?>, Class<?>> STUBS = new ConcurrentHashMap<>();

    private final Class<?> type;
    private final Map<ITestContext, ExistingHunt> hunts = Collections.synchronizedMap(new IdentityHashMap<>());
    /** Those of the latest run. The engine's first run only lists the tests, and has none. */
    private volatile TestNgListeners listeners;

    private TestNgClass(Class<?> type) {
        super(type.getClassLoader());
        this.type = type;
    }

    static Class<?> stubOf(Class<?> type, TestNgListeners listeners) {
        Class<?> stub = STUBS.computeIfAbsent(type, same -> {
            byte[] code = TestNgStub.write(type);
            return new TestNgClass(type).defineClass(type.getName(), code, 0, code.length);
        });
        ((TestNgClass) stub.getClassLoader()).listeners = listeners;
        return stub;
    }

    /** Returns the class that a stub stands for, and nothing for any other class. */
    static Optional<Class<?>> originalOf(Class<?> stub) {
        return stub.getClassLoader() instanceof TestNgClass ? Optional.of(((TestNgClass) stub.getClassLoader()).type) : Optional.empty();
    }

    /** Returns the annotations of each enabled test, by its name: the method's, and then those of its classes. */
    static Map<String, List<Test>> testsOf(Class<?> type) {
        Map<String, List<Test>> tests = new TreeMap<>();
        enabledTests(type).forEachOrdered(method -> tests.putIfAbsent(method.getName(), annotationsOf(method, type)));
        return tests;
    }

    /** Overloads share one test of the stub. */
    static List<Method> testsNamed(Class<?> type, String name) {
        return enabledTests(type).filter(method -> method.getName().equals(name)).collect(Collectors.toList());
    }

    private static Stream<Method> enabledTests(Class<?> type) {
        Set<String> seen = new HashSet<>();
        return methodsOf(type).filter(TestNgClass::isTest).filter(method -> {
            boolean isOverridden = !seen.add(method.getName() + Arrays.toString(method.getParameterTypes()));
            boolean isIgnored = has(method, "Ignore") || TestName.hierarchy(method.getDeclaringClass()).anyMatch(each -> has(each, "Ignore"));
            return !isOverridden && !isIgnored && annotationsOf(method, type).get(0).enabled();
        });
    }

    private static List<Test> annotationsOf(Method method, Class<?> type) {
        return Stream.<AnnotatedElement>concat(Stream.of(method), TestName.hierarchy(type))
            .map(element -> element.getDeclaredAnnotation(Test.class)).filter(Objects::nonNull).collect(Collectors.toList());
    }

    static Stream<Method> methodsOf(Class<?> type) { return TestName.hierarchy(type).flatMap(each -> Stream.of(each.getDeclaredMethods())); }

    /** The annotation of a class makes tests of its public methods. */
    static boolean isTest(Method method) {
        boolean byClass = Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers())
            && !has(method, "(Before|After).*") && TestName.hierarchy(method.getDeclaringClass()).anyMatch(each -> has(each, "Test"));
        return method.getReturnType() == void.class && !method.isSynthetic() && (byClass || has(method, "Test"));
    }

    private static boolean has(AnnotatedElement element, String names) {
        return Stream.of(element.getDeclaredAnnotations()).anyMatch(annotation -> annotation.annotationType().getName().matches(ANNOTATIONS + names));
    }

    @Override
    public void accept(String method) {
        ITestResult current = Reporter.getCurrentTestResult();
        ITestContext context = current.getTestContext();
        Handover handover = handover(context, current.getMethod());
        current.getMethod().findMethodParameters(context.getCurrentXmlTest()).forEach(handover::putConfiguration);
        HuntedMethod test = new HuntedMethod(type, type, method, method, handover);
        warnOfProvider(method, test.annotation().env(), handover);
        DeclaredOrder order = declaresOrder(method) ? DeclaredOrder.EXPLICIT : DeclaredOrder.NONE;
        try {
            Result result = hunts.computeIfAbsent(context, same -> new ExistingHunt()).run(test, test.annotation(), order);
            if (result.isSkipped()) {
                throw new SkipException(result.headline());
            }
        } catch (IOException | InterruptedException | IllegalAccessException e) {
            throw new IllegalStateException("zoobreak: the hunt of " + test.name() + " has no result", e);
        }
    }

    /** A data provider runs only in the simulator. Without its variables it would give other rows, and nothing would show that. */
    private void warnOfProvider(String method, String[] env, Handover handover) {
        testsOf(type).get(method).stream().filter(test -> !test.dataProvider().isEmpty())
            .flatMap(test -> TestName.hierarchy(test.dataProviderClass() == Object.class ? type : test.dataProviderClass()))
            .filter(provider -> provider.getClassLoader() != null).flatMap(provider -> VariableReads.of(provider, env))
            .forEach(name -> handover.addDifference("the data provider may read the variable " + name + "; pass it to the simulator with env"));
    }

    private boolean declaresOrder(String method) {
        Map<String, List<Test>> tests = testsOf(type);
        return tests.get(method).stream().anyMatch(test -> test.dependsOnMethods().length + test.dependsOnGroups().length > 0)
            || tests.values().stream().map(annotations -> annotations.get(0).priority()).distinct().count() > 1;
    }

    /** Passes on what the suite gives the class. */
    private Handover handover(ITestContext context, ITestNGMethod running) {
        XmlTest test = context.getCurrentXmlTest();
        Handover handover = new Handover("");
        handover.putFramework(Handover.Framework.TESTNG);
        listeners.handOver(test.getSuite(), handover);
        Optional.ofNullable(test.getSuite().getParentModule()).filter(name -> !name.isEmpty())
            .ifPresent(name -> handover.addToList(Handover.PARENT_MODULE, name));
        List<Class<?>> others = new ArrayList<>();
        test.getSuite().getTests().stream().flatMap(TestNgSuites::classesOf).map(XmlClass::getName).distinct()
            .forEach(name -> TestName.load(name).filter(each -> each != type && !Modifier.isAbstract(each.getModifiers())).ifPresent(others::add));
        List<Class<?>> needed = Stream.concat(others.stream().filter(TestNgClass::onlySetsUp), prerequisites(others)).collect(Collectors.toList());
        handover.putList(TestNgRun.OTHER_CLASSES, needed.stream().map(Class::getName).collect(Collectors.toList()));
        TestNgListeners.warnOfOtherClasses(type, others, handover);
        needed.add(type);
        TestNgGroups.handOver(context, running, needed, handover);
        if (Boolean.TRUE.equals(test.getAllowReturnValues())) {
            methodsOf(type).filter(method -> has(method, "Test") && method.getReturnType() != void.class)
                .forEach(method -> handover.addDifference("the test " + method.getName() + " does not run, because it returns a value"));
        }
        return handover;
    }

    /** A class with tests is left out, because a plan must replay when a build selects only its own class. */
    private static boolean onlySetsUp(Class<?> other) {
        return methodsOf(other).noneMatch(TestNgClass::isTest) && methodsOf(other).anyMatch(method -> has(method, "Before(Suite|Test|Groups)"));
    }

    /** Returns the classes that have the groups on which this one depends, also through others. */
    private Stream<Class<?>> prerequisites(List<Class<?>> others) {
        List<Class<?>> needed = new ArrayList<>(Collections.singleton(type));
        for (int i = 0; i < needed.size(); i++) {
            for (String pattern : valuesOf(needed.get(i), Test::dependsOnGroups).collect(Collectors.toList())) {
                others.stream().filter(other -> !needed.contains(other) && valuesOf(other, Test::groups).anyMatch(group -> group.matches(pattern)))
                    .forEachOrdered(needed::add);
            }
        }
        return needed.stream().skip(1);
    }

    private static Stream<String> valuesOf(Class<?> type, Function<Test, String[]> element) {
        return testsOf(type).values().stream().flatMap(List::stream).map(element).flatMap(Stream::of);
    }
}

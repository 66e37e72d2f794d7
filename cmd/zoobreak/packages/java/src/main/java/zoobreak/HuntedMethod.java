package zoobreak;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A test of JUnit 4 or TestNG, as the build's JVM sees it. */
final class HuntedMethod extends HuntedTest {
    private final Class<?> owner;
    private final String methodName;
    private final String caseName;
    private final Optional<Method> method;
    private final Handover handover;

    /** The class that runs is the test's owner, or a suite around it. The title is a method's name, and then that of a case. */
    HuntedMethod(Class<?> runs, Class<?> owner, String title, String id, Handover handover) {
        super(runs, withoutCase(title), id);
        this.owner = owner;
        this.handover = handover;
        methodName = withoutCase(title);
        caseName = title.substring(methodName.length());
        method = TestName.hierarchy(owner).flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .filter(each -> each.getName().equals(methodName)).min(Comparator.comparing(each -> !TestName.isTest(each)));
    }

    static String withoutCase(String title) { return title.replaceFirst("(?s)(?<=.)\\s*[\\[({].*", ""); }

    /** Returns the closest annotation. */
    Simulated annotation() {
        return Stream.<AnnotatedElement>of(method.orElse(null), owner, testClass, Defaults.class).filter(Objects::nonNull)
            .map(element -> element.getAnnotation(Simulated.class)).filter(Objects::nonNull).findFirst().get();
    }

    @Override
    TestName name() {
        Path folder = Paths.get(TestName.portable(owner.getName().replace('$', '.')), TestName.slug(methodName));
        List<StackTraceElement> stack = stackOf(method.<Class<?>>map(Method::getDeclaringClass).orElse(owner), methodName);
        TestName name = new TestName(testClass, owner == testClass ? methodName : null, folder, Collections.emptyList(), stack);
        return caseName.isEmpty() ? name : name.withCase(TestName.slug(caseName)).selectedBy(testClass);
    }

    @Override
    Options options() { return Options.ofClassPath(); }

    @Override
    Jvm jvm() {
        Jvm jvm = new Jvm(testClass);
        jvm.include(SimulatedTest.class);
        return jvm;
    }

    @Override
    Handover handover(String[] env) {
        Handover copy = new Handover(handover.encoded());
        copy.putSimulated(env);
        return copy;
    }

    @Override
    void addVerdicts(HuntCommand hunt) {
        Stream.<AnnotatedElement>concat(TestName.hierarchy(owner), Stream.of(method.orElse(null))).filter(Objects::nonNull)
            .flatMap(scope -> Stream.of(scope.getDeclaredAnnotationsByType(Accept.class))).flatMap(accept -> Stream.of(accept.value()))
            .forEach(pattern -> hunt.flags("--accept=" + pattern));
        method.map(each -> each.getAnnotation(Expect.class)).ifPresent(expect -> hunt.flags("--expect=" + expect.value()));
    }

    @Simulated
    private interface Defaults {}
}

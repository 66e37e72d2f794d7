package zoobreak;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/** A test for which JUnit would only make an instance and call the method. Doing that directly saves a third of a JVM's start. */
final class PlainTest {
    /** These have no effect in a simulated JVM. Any other may register an extension or a lifecycle method. */
    private static final List<String> INERT = Arrays.asList("zoobreak.ZoobreakTest", "zoobreak.Always", "zoobreak.Eventually",
        "zoobreak.Accept", "zoobreak.Expect", "org.junit.jupiter.api.DisplayName", "org.junit.jupiter.api.Tag",
        "org.junit.jupiter.api.Tags", "org.junit.jupiter.api.Timeout", "kotlin.Metadata");
    /** JUnit can load these from the class path without any annotation. */
    private static final List<String> SERVICES = Arrays.asList("jupiter.api.extension.Extension", "platform.launcher.LauncherSessionListener",
        "platform.launcher.LauncherInterceptor", "platform.launcher.LauncherDiscoveryListener");

    private PlainTest() {}

    static boolean is(Class<?> type, Method test) {
        Constructor<?>[] constructors = type.getDeclaredConstructors();
        boolean needsOnlyClient = constructors.length == 1 && constructors[0].getParameterCount() == 0
            && Arrays.equals(test.getParameterTypes(), new Class<?>[] {Client.class});
        Stream<AnnotatedElement> used = Stream.concat(Stream.of(test, constructors[0]), Stream.of(test.getParameters()));
        Stream<AnnotatedElement> around = TestName.hierarchy(type).filter(each -> each != Object.class).flatMap(PlainTest::partsBesideTests);
        return needsOnlyClient && test.getDeclaringClass() == type && Stream.concat(used, around).allMatch(PlainTest::isInert)
            && SERVICES.stream().allMatch(name -> type.getResource("/META-INF/services/org.junit." + name) == null);
    }

    private static Stream<AnnotatedElement> partsBesideTests(Class<?> type) {
        Stream<Method> methods = Stream.of(type.getDeclaredMethods()).filter(method -> !AnnotationSupport.isAnnotated(method, Testable.class));
        return Stream.concat(Stream.of(type), Stream.concat(Stream.of(type.getDeclaredFields()), methods));
    }

    private static boolean isInert(AnnotatedElement element) {
        return Stream.of(element.getAnnotations()).map(Annotation::annotationType).map(Class::getName).allMatch(INERT::contains);
    }

    static void call(Class<?> type, String name, Client client) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        Method test = type.getDeclaredMethod(name, Client.class);
        constructor.setAccessible(true);
        test.setAccessible(true);
        test.invoke(constructor.newInstance(), client);
    }
}

package zoobreak;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** Finds the methods with {@link ZoobreakTest} that JUnit runs. */
final class Hunts {
    private Hunts() {}

    /** JUnit ignores a method that is private or static, or returns something. */
    static Stream<Method> methods(Class<?> type) {
        return AnnotationSupport.findAnnotatedMethods(type, ZoobreakTest.class, HierarchyTraversalMode.TOP_DOWN).stream()
            .filter(method -> (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0)
            .filter(method -> method.getReturnType() == void.class || isSuspending(method) && isJUnit6());
    }

    /** Includes the tests without that annotation. */
    static Stream<Method> allTests(Class<?> type) {
        return AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN).stream();
    }

    /** Includes those of the nested tests. */
    static Stream<ZoobreakTest> in(Class<?> type) {
        return withNested(type).stream().flatMap(Hunts::methods).map(method -> AnnotationSupport.findAnnotation(method, ZoobreakTest.class).get());
    }

    /** Reports whether no test of a class runs its method in the build's JVM. */
    static boolean areAllTests(Class<?> type) {
        return withNested(type).stream().flatMap(Hunts::allTests)
            .allMatch(test -> AnnotationSupport.findAnnotation(test, ZoobreakTest.class).filter(hunt -> hunt.scenario().isEmpty()).isPresent());
    }

    /** A class also has the nested tests that it inherits. One of those may extend the class around it. */
    static List<Class<?>> withNested(Class<?> type) {
        List<Class<?>> all = new ArrayList<>(Collections.singleton(type));
        for (int i = 0; i < all.size(); i++) {
            TestName.hierarchy(all.get(i)).flatMap(each -> Stream.<Class<?>>of(each.getDeclaredClasses()))
                .filter(inner -> Property.isInner(inner) && !all.contains(inner)).forEachOrdered(all::add);
        }
        return all;
    }

    /** Kotlin compiles such a function to a method with one more parameter, which returns an Object. */
    static boolean isSuspending(Method method) {
        return Stream.of(method.getParameterTypes()).anyMatch(type -> type.getName().equals("kotlin.coroutines.Continuation"));
    }

    private static boolean isJUnit6() {
        return Stream.of(MethodOrderer.class.getClasses()).anyMatch(orderer -> orderer.getSimpleName().equals("Default"));
    }
}

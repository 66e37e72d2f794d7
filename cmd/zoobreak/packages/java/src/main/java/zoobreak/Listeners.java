package zoobreak;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the listeners of a build that also run in the simulator, where one may start a server that the test needs. */
final class Listeners {
    /** The key of their classes in a {@link Handover}. */
    static final String KEY = "listeners";

    /** Matches those of frameworks, build tools and services for reports. */
    private static final String REPORTERS = "(zoobreak|org\\.(junit|testng|gradle|jetbrains|jacoco|apache\\.maven|eclipse\\.jdt)"
        + "|com\\.(intellij|gradle|epam\\.reportportal|sun\\.proxy)|io\\.(qameta|qase)|datadog|jdk)\\..*";

    private Listeners() {}

    static boolean mayBeNeeded(String className) { return !className.matches(REPORTERS); }

    /** Returns the classes of those that may be needed, and that another JVM can construct. */
    static List<String> names(Stream<?> listeners) {
        return listeners.map(Object::getClass).filter(type -> mayBeNeeded(type.getName()) && Modifier.isPublic(type.getModifiers()))
            .filter(type -> Stream.of(type.getConstructors()).anyMatch(constructor -> constructor.getParameterCount() == 0))
            .map(Class::getName).distinct().sorted().collect(Collectors.toList());
    }
}

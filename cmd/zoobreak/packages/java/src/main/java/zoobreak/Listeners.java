package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the listeners of a build that also run in the simulator, where one may start a server that the test needs.
 * Each of the user's listeners is either handed over or named in a warning.
 */
final class Listeners {
    /** The key of their classes in a {@link Handover}. Those that engine 12 left out have {@link Handover#FURTHER_LISTENERS}. */
    static final String KEY = "listeners";

    static final String OF_PLATFORM = "org.junit.platform.launcher.TestExecutionListener";
    static final String OF_JUNIT4 = "org.junit.runner.notification.RunListener";
    static final String OF_TESTNG = "org.testng.ITestNGListener";

    /** Matches those of frameworks, build tools and services for reports. */
    private static final String REPORTERS = "(zoobreak|org\\.(junit|testng|gradle|jetbrains|jacoco|apache\\.(maven|tools\\.ant)|eclipse\\.jdt)"
        + "|com\\.(intellij|gradle|epam\\.reportportal|sun\\.proxy|google\\.testing|novocode)|io\\.(qameta|qase)|datadog|jdk)\\..*";

    /** The listeners that the build tool has given to JUnit's platform. No framework on the platform sees them. */
    private static final Set<String> NAMED = new ConcurrentSkipListSet<>();
    /** The listeners that the platform has loaded as services. */
    private static final Set<String> SERVICES = new ConcurrentSkipListSet<>();

    private static volatile boolean servicesAreRead;

    private Listeners() {}

    static boolean mayBeNeeded(String className) { return !className.matches(REPORTERS); }

    /** Takes the names of Surefire's property "listener", with commas between them. */
    static void rememberOfPlatform(String names) {
        Stream.of(names.split(",")).map(String::trim).filter(name -> !name.isEmpty()).forEach(NAMED::add);
        if (!servicesAreRead) {
            servicesAreRead = true;
            readServices();
        }
    }

    /** A service loader would construct them a second time. */
    private static void readServices() {
        try {
            for (URL file : Collections.list(Listeners.class.getClassLoader().getResources("META-INF/services/" + OF_PLATFORM))) {
                try (BufferedReader in = new BufferedReader(new InputStreamReader(file.openStream(), UTF_8))) {
                    in.lines().map(line -> line.replaceFirst("#.*", "").trim()).filter(name -> !name.isEmpty()).forEach(SERVICES::add);
                }
            }
        } catch (IOException e) {
            // The platform has not read that file either.
        }
    }

    /** Hands over the platform's listeners that have the interface of the test's framework, and warns of the others. */
    static void handOverOfPlatform(String kind, Handover handover) {
        handOver(load(NAMED).filter(type -> is(type, kind)), Handover.FURTHER_LISTENERS, handover);
        Stream.concat(load(NAMED), load(SERVICES)).filter(type -> !is(type, kind))
            .filter(type -> is(type, OF_PLATFORM) || is(type, OF_JUNIT4))
            .forEach(type -> warn(type, "there the test's framework calls only a " + kind, handover));
    }

    /** Adds listeners to a list of the handover, unless it has them already. */
    static void handOver(Stream<Class<?>> types, String key, Handover handover) {
        List<Class<?>> needed = types.filter(type -> mayBeNeeded(type.getName())).distinct().collect(Collectors.toList());
        needed.stream().filter(type -> !isConstructible(type))
            .forEach(type -> warn(type, "make it public, with a public constructor without parameters", handover));
        needed.stream().filter(Listeners::isConstructible).map(Class::getName).sorted()
            .filter(name -> !handover.list(KEY).contains(name)).forEachOrdered(name -> handover.addToList(key, name));
    }

    static void warn(Class<?> listener, String remedy, Handover handover) {
        handover.addDifference("the listener " + Values.withoutIdentities(listener.getName()) + " does not run in the simulator; " + remedy);
    }

    /** Returns the classes that a simulated JVM has been given. */
    static List<String> received(Handover handover) {
        return Stream.concat(handover.list(KEY).stream(), handover.list(Handover.FURTHER_LISTENERS).stream()).collect(Collectors.toList());
    }

    private static boolean isConstructible(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) && Stream.of(type.getConstructors()).anyMatch(each -> each.getParameterCount() == 0);
    }

    private static boolean is(Class<?> type, String kind) { return TestName.hierarchy(type).anyMatch(each -> each.getName().equals(kind)); }

    private static Stream<Class<?>> load(Collection<String> names) {
        return names.stream().filter(Listeners::mayBeNeeded).flatMap(name -> TestName.load(name).map(Stream::<Class<?>>of).orElse(null));
    }
}

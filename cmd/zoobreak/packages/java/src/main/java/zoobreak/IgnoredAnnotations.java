package zoobreak;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of classes whose framework ignores {@link Simulated}. It knows frameworks only by name, because each may be missing. */
final class IgnoredAnnotations {
    private static final String DESCRIPTOR = "Lzoobreak/Simulated;";
    /** A class path may have a directory such as the user's home. */
    private static final int MAX_FILES = 50_000;
    private static final Set<Class<?>> WARNED = ConcurrentHashMap.newKeySet();

    private static volatile boolean classesAreKnown;

    private IgnoredAnnotations() {}

    /** JUnit's platform names the classes that it runs, which saves the search. */
    static void skipSearch() { classesAreKnown = true; }

    static void searchClassPath() {
        if (!classesAreKnown && System.getenv("ZOOBREAK_INSTANCE") == null) {
            Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator)).map(File::new).filter(File::isDirectory)
                .forEach(directory -> search(directory.toPath()));
        }
    }

    private static void search(Path directory) {
        try (Stream<Path> all = Files.walk(directory)) {
            List<Path> files = all.limit(MAX_FILES).filter(file -> file.toString().endsWith(".class")).sorted().collect(Collectors.toList());
            if (files.stream().anyMatch(file -> Build.textOf(file).contains(DESCRIPTOR))) { // the others may inherit it
                files.stream().map(file -> directory.relativize(file).toString().replaceAll("\\.class$", "").replace(File.separatorChar, '.'))
                    .forEach(name -> TestName.load(name).ifPresent(IgnoredAnnotations::check));
            }
        } catch (IOException | UncheckedIOException e) {
            // No framework can read tests from there either.
        }
    }

    static void check(Class<?> type) {
        try {
            remedy(type).ifPresent(remedy -> warn(type, remedy));
        } catch (LinkageError | ArrayStoreException e) {
            // A dependency of the class is missing, which is for its framework to report.
        }
    }

    static void warn(Class<?> type, String remedy) {
        if (WARNED.add(type)) {
            Build.warn("test-differs",
                "@Simulated has no effect on " + type.getName() + ", whose tests run outside the simulator; " + remedy);
        }
    }

    static Optional<String> remedy(Class<?> type) {
        boolean isAnnotated = annotations(type).anyMatch(Simulated.class::isInstance);
        if (!isAnnotated || Modifier.isAbstract(type.getModifiers()) || type.isAnonymousClass() || hasOurRunner(type)) {
            return Optional.empty();
        }
        if (uses(type, "org.junit.Test") || TestName.hierarchy(type).anyMatch(above -> above.getName().equals("junit.framework.TestCase"))) {
            return Optional.of("add @RunWith(SimulatedRunner.class)");
        }
        boolean isSupported = withNested(type).anyMatch(each -> uses(each, "org.junit.jupiter.") || uses(each, "org.testng.")
            || Stream.of(each.getDeclaredMethods()).anyMatch(TestName::isTest) && !uses(each, "org.junit.Test"));
        return isSupported ? Optional.empty() : Optional.of("it needs JUnit 5, TestNG, or JUnit 4 with @RunWith(SimulatedRunner.class)");
    }

    private static Stream<Class<?>> withNested(Class<?> type) {
        return TestName.hierarchy(type).flatMap(each -> Stream.concat(Stream.of(each), Stream.<Class<?>>of(each.getDeclaredClasses())));
    }

    private static boolean hasOurRunner(Class<?> type) {
        return type != null && (uses(type, "org.junit.runner.RunWith") && SimulatedRunner.runs(type) || hasOurRunner(type.getDeclaringClass()));
    }

    private static boolean uses(Class<?> type, String prefix) {
        return annotations(type).anyMatch(annotation -> annotation.annotationType().getName().startsWith(prefix));
    }

    private static Stream<Annotation> annotations(Class<?> type) {
        Stream<Method> methods = TestName.hierarchy(type).flatMap(each -> Stream.of(each.getDeclaredMethods()));
        return Stream.concat(Stream.of(type.getAnnotations()), methods.flatMap(method -> Stream.of(method.getAnnotations())));
    }
}

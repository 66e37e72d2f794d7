package zoobreak;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of folders of plans that no test runs, as after a test was renamed. */
final class UnusedPlans {
    private static final Set<Path> CHECKED = new HashSet<>();

    private UnusedPlans() {}

    /** Looks at all folders of a module, once. A build may run only some tests, so it asks whether their methods exist. */
    static synchronized void warnOfTests(TestName any, Build build) {
        if (CHECKED.add(any.module)) {
            ofMissingTests(any.module, any.testClass.getClassLoader()).forEach(folder -> warn(folder, build));
        }
    }

    /** Looks at the folders of one method, after its cases have run. */
    static void warnOfCases(Path method, Set<Path> used, Build build) {
        withPlans(method).filter(folder -> !used.contains(folder)).forEach(folder -> warn(folder, build));
    }

    private static void warn(Path folder, Build build) {
        Build.warn("plan-untested", "no test runs the plans in " + build.shown(folder) + "; give the folder its test's new name, or delete it");
    }

    static List<Path> ofMissingTests(Path module, ClassLoader loader) {
        Path root = module.resolve(TestName.PLANS);
        return withPlans(root).map(root::relativize).filter(folder -> folder.getNameCount() >= 2).map(folder -> folder.subpath(0, 2)).distinct()
            .filter(folder -> folder.getName(0).toString().matches("(\\w+\\.)*[A-Z]\\w*")) // others are pytest's, or were shortened
            .filter(folder -> !mayExist(folder.getName(0).toString(), folder.getName(1).toString(), module, loader))
            .map(root::resolve).collect(Collectors.toList());
    }

    private static Stream<Path> withPlans(Path top) {
        return filesBelow(top).stream().filter(file -> file.toString().endsWith(".json")).map(Path::getParent).distinct();
    }

    private static List<Path> filesBelow(Path top) {
        try (Stream<Path> all = Files.walk(top)) {
            return all.sorted().collect(Collectors.toList());
        } catch (IOException | UncheckedIOException missing) {
            return Collections.emptyList();
        }
    }

    private static boolean mayExist(String className, String folder, Path module, ClassLoader loader) {
        List<String> names = Arrays.asList(className.split("\\."));
        for (int end = 1; end <= names.size(); end++) {
            try {
                Stream<Class<?>> types = Stream.of(Class.forName(String.join(".", names.subList(0, end)), false, loader));
                for (String nested : names.subList(end, names.size())) {
                    types = types.flatMap(TestName::hierarchy).flatMap(type -> Stream.<Class<?>>of(type.getDeclaredClasses()))
                        .filter(type -> type.getSimpleName().equals(nested));
                }
                return hasMethod(types.flatMap(TestName::hierarchy), folder);
            } catch (LinkageError cannotTell) {
                return true;
            } catch (ClassNotFoundException e) {
                // These names may be those of a package.
            }
        }
        // Another of Gradle's source sets has the same folder of plans, and another class path.
        String topLevel = className.replaceAll("(^|\\.)([A-Z]\\w*)\\..*", "$1$2").replace('.', '/');
        return filesBelow(module.resolve("src")).stream()
            .anyMatch(file -> file.toString().matches(".*/(java|kotlin|groovy|scala)/" + topLevel + "\\.\\w+"));
    }

    /** A folder's name may go on with the parameters of an overloaded method, with a program, or with the number of a lambda. */
    private static boolean hasMethod(Stream<Class<?>> types, String folder) {
        List<String> methods = types.flatMap(type -> Stream.of(type.getDeclaredMethods())).map(Method::getName).collect(Collectors.toList());
        return methods.stream().anyMatch(method -> folder.equals(TestName.slug(method))
            || folder.matches(Pattern.quote(TestName.portable(method)) + "([-$].*)?")
            || folder.startsWith(method + "_") && Collections.frequency(methods, method) > 1);
    }
}

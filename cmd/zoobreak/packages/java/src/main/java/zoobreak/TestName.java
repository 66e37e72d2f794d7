package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The name of a test, and its folders. */
final class TestName {
    static final Path PLANS = Paths.get("zoobreak-plans");

    /** Matches the name that Java or Kotlin gives to the method of a lambda. */
    private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$\\d+|(.+?)\\$lambda[$-].*");
    private static final Pattern REFLECTION = Pattern.compile("(java\\.lang|sun|jdk\\.internal)\\.(reflect|invoke)\\..*");
    private static final int MAX_NAME = 200;

    final Class<?> testClass;
    final Path module;
    /** The stack of the call of hunt, or the annotated method without a line. */
    final List<StackTraceElement> stack;
    /** The method by which a build tool selects the test in testClass, or null if it must run the whole class. */
    private final String method;
    private final Path folder;
    /** Where earlier releases kept this test's plans. They took the caller of hunt for the test, and each name as it was. */
    private final List<File> former;

    TestName(Class<?> testClass, String method, Path folder, List<File> former, List<StackTraceElement> stack) {
        this.testClass = testClass;
        this.method = method;
        this.folder = folder;
        this.former = former;
        this.stack = stack;
        module = Build.moduleOf(testClass);
    }

    /** Names the test that is calling hunt. Main is null for a scenario file. */
    static TestName ofCaller(Class<?> main, String... arguments) {
        StackTraceElement[] frames = new Throwable().getStackTrace();
        List<StackTraceElement> stack = Arrays.asList(frames).subList(2, frames.length);
        StackTraceElement test = stack.stream().filter(TestName::isTest).findFirst().orElseGet(() -> outermostCall(stack));
        String method = withoutLambda(test.getMethodName());
        Class<?> type = load(test).orElse(main == null ? Zoobreak.class : main);
        String className = test.getClassName();
        String leaf = method;
        if (Modifier.isAbstract(type.getModifiers()) && main != null && type.isAssignableFrom(main)) {
            type = main;
            className = main.getName();
        } else if (Modifier.isAbstract(type.getModifiers())) { // the stack does not name the subclass, but its program differs
            leaf += "-" + slug((main == null ? "" : main.getSimpleName()) + String.join(" ", arguments));
        }
        Path folder = Paths.get(portable(className.replace('$', '.')), portable(leaf));
        return new TestName(type, method, folder, formerFoldersOf(stack.get(0)), stack);
    }

    /** Knows the annotations of JUnit 4, 5 and 6 and of TestNG. */
    private static boolean isTest(StackTraceElement frame) {
        String name = withoutLambda(frame.getMethodName());
        try {
            return Stream.of(load(frame).map(Class::getDeclaredMethods).orElse(new Method[0]))
                .filter(method -> method.getName().equals(name))
                .anyMatch(TestName::isTest);
        } catch (LinkageError missingDependency) {
            return false;
        }
    }

    static boolean isTest(Method method) {
        return Stream.of(method.getAnnotations())
            .flatMap(direct -> Stream.concat(Stream.of(direct), Stream.of(direct.annotationType().getAnnotations())))
            .map(Annotation::annotationType)
            .anyMatch(type -> type.getSimpleName().matches("Test|TestTemplate|Testable"));
    }

    /** Returns the frame that main, reflection or another thread's runner has called. */
    private static StackTraceElement outermostCall(List<StackTraceElement> stack) {
        for (int i = 1; i < stack.size(); i++) {
            StackTraceElement caller = stack.get(i);
            boolean isLambda = LAMBDA.matcher(stack.get(i - 1).getMethodName()).matches();
            if (isLambda || caller.getMethodName().equals("main") || REFLECTION.matcher(caller.getClassName()).matches()) {
                return stack.get(i - 1);
            }
        }
        return stack.get(0);
    }

    static Optional<Class<?>> load(StackTraceElement frame) { return load(frame.getClassName()); }

    static Optional<Class<?>> load(String className) {
        try {
            return Optional.of(Class.forName(className, false, Thread.currentThread().getContextClassLoader()));
        } catch (ClassNotFoundException | LinkageError hidden) {
            return Optional.empty();
        }
    }

    /** Returns a class with all that it extends and implements. */
    static Stream<Class<?>> hierarchy(Class<?> type) {
        Stream<Class<?>> above = Stream.concat(Stream.of(type.getSuperclass()), Stream.<Class<?>>of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), above.filter(Objects::nonNull).flatMap(TestName::hierarchy));
    }

    static String withoutLambda(String method) {
        Matcher lambda = LAMBDA.matcher(method);
        return !lambda.matches() ? method : withoutLambda(lambda.group(lambda.group(1) == null ? 2 : 1));
    }

    private static List<File> formerFoldersOf(StackTraceElement caller) {
        File ofClass = new File(PLANS.toFile(), caller.getClassName().replace('$', '.'));
        String method = withoutLambda(caller.getMethodName());
        List<File> folders = new ArrayList<>(Collections.singleton(new File(ofClass, method)));
        File[] ofLambdas = ofClass.listFiles((parent, name) -> name.startsWith(method + "$lambda")); // Kotlin renumbers them
        Stream.of(ofLambdas == null ? new File[0] : ofLambdas).sorted().forEach(folders::add);
        return folders;
    }

    /** Returns the name itself if it is a relative path that any locale can write, and that stays below its parent. */
    static String portable(String name) {
        boolean escapes = name.startsWith("/") || Arrays.asList(name.split("/")).contains("..");
        return !escapes && name.length() <= MAX_NAME && name.matches("[ -~]*") ? name : slug(name);
    }

    /** Returns a file name that needs no quotes, and that differs for different texts. */
    static String slug(String text) {
        String plain = text.replaceAll("[^A-Za-z0-9_]+", "-").replaceAll("^-|-$", "");
        if (plain.equals(text) && !text.isEmpty() && text.length() <= MAX_NAME / 2) {
            return text;
        }
        String hash = UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 6);
        return plain.isEmpty() ? hash : plain.substring(0, Math.min(plain.length(), MAX_NAME / 2)) + "-" + hash;
    }

    TestName withCase(String name) {
        List<File> cases = former.stream().map(f -> name.startsWith("/") ? new File(name) : new File(f, name)).collect(Collectors.toList());
        return new TestName(testClass, method, folder.resolve(portable(name)), cases, stack);
    }

    /** Returns the name of a test that a build tool must select with the rest of its class. */
    TestName selectedBy(Class<?> whole) { return new TestName(whole, null, folder, former, stack); }

    Path plans() { return Build.fromHere(module).resolve(PLANS).resolve(folder); }

    Path out() { return Build.fromHere(module).resolve("zoobreak-out").resolve(folder); }

    /** Returns those that have plans. Earlier releases kept them in the working directory, even if that was not the module's. */
    List<Path> formerFolders() {
        return Stream.concat(former.stream(), Stream.of(PLANS.resolve(folder).toFile()))
            .filter(f -> Optional.ofNullable(f.list((parent, name) -> name.endsWith(".json"))).map(names -> names.length > 0).orElse(false))
            .map(File::toPath).filter(path -> !path.equals(plans())).distinct().collect(Collectors.toList());
    }

    /** A replay also builds the modules that its own depends on, and gives the plan to their hunts. */
    boolean isOfAnotherModule(String plan) {
        Matcher kept = Pattern.compile("(.*/)?" + PLANS + "/(.+)/[^/]+\\.json").matcher(plan);
        if (!kept.matches() || new File(plan).isAbsolute() || !new File(plan).exists() || folder.toString().equals(kept.group(2))) {
            return false;
        }
        return Stream.of(module.resolve(PLANS), PLANS).map(Build::real).noneMatch(Build.real(Paths.get(plan))::startsWith);
    }

    /** Returns the name of the class without its package, as build tools take it. */
    String selectedClass() { return testClass.getName().replaceAll(".*\\.", ""); }

    /** A name that Kotlin allows may have characters that mean something else to a build tool. */
    Optional<String> selectedMethod() { return Optional.ofNullable(method).filter(name -> !name.matches(".*[,+#!%*?].*")); }

    @Override
    public String toString() { return testClass.getSimpleName() + "." + folder.subpath(1, folder.getNameCount()); }
}

package zoobreak;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.UniqueId;
import org.opentest4j.TestAbortedException;
import zoobreak.Zoobreak.Hunt;
import zoobreak.Zoobreak.Jvm;
import zoobreak.Zoobreak.Launch;
import zoobreak.Zoobreak.Result;
import zoobreak.Zoobreak.TestName;
import zoobreak.Zoobreak.Words;

/** Turns one invocation of a {@link ZoobreakTest} into a hunt. */
final class AnnotatedHunt {
    /** A class from each jar that a simulated JVM needs. Maven and Gradle keep some of them off the test's class path. */
    private static final String[] JUNIT = {
        HuntExtension.JUPITER, "org.junit.platform.launcher.Launcher", "org.junit.platform.engine.TestEngine",
        "org.junit.platform.commons.JUnitException", "org.opentest4j.TestAbortedException",
    };
    /** The settings of JUnit that decide what a test does, and that a build may give in a way that no other JVM sees. */
    private static final String[] CONFIGURATION = {
        "junit.jupiter.extensions.autodetection.enabled", "junit.jupiter.extensions.autodetection.include",
        "junit.jupiter.extensions.autodetection.exclude", "junit.jupiter.testinstance.lifecycle.default",
    };
    /** These may name a debugger or an agent. What else they have is among this JVM's options, and is forwarded from there. */
    private static final List<String> OPTION_VARIABLES = Arrays.asList("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private final ExtensionContext context;
    private final List<Object> arguments;
    private final ZoobreakTest options;
    private final Class<?> testClass;
    private final Method method;
    /** The test's class, after those in which it is nested. */
    private final List<Class<?>> nesting;

    AnnotatedHunt(ExtensionContext context, List<Object> arguments) {
        this.context = context;
        this.arguments = arguments;
        options = optionsOf(context);
        testClass = context.getRequiredTestClass();
        method = context.getRequiredTestMethod();
        nesting = context.getRequiredTestInstances().getAllInstances().stream().map(Object::getClass).collect(Collectors.toList());
    }

    static ZoobreakTest optionsOf(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), ZoobreakTest.class).orElseThrow(IllegalStateException::new);
    }

    void run() throws IOException, InterruptedException {
        Hunt hunt = new Hunt(name()).seeds(options.seeds());
        Jvm jvm = jvm();
        if (options.scenario().isEmpty()) {
            hunt.runs(jvm.command(simulatedTest())).clients(options.clients()).finish(false).passProperties();
            OPTION_VARIABLES.stream().filter(name -> !Arrays.asList(options.env()).contains(name)).forEach(hunt.environment()::remove);
        } else {
            addScenario(hunt);
        }
        if (!Property.of(nesting).isEmpty()) {
            addChecker(hunt, jvm);
        }
        addFaults(hunt);
        addVerdicts(hunt);
        Result result = hunt.flags(options.flags()).execute();
        if (result.isSkipped()) {
            throw new TestAbortedException(result.headline());
        }
    }

    private Jvm jvm() {
        Jvm jvm = new Jvm(testClass);
        jvm.include(Zoobreak.class);
        for (String name : JUNIT) {
            try {
                jvm.include(Class.forName(name, false, testClass.getClassLoader()));
            } catch (ClassNotFoundException e) {
                throw new ExtensionConfigurationException("zoobreak: add junit-platform-launcher and junit-jupiter-engine as dependencies", e);
            }
        }
        nesting.forEach(jvm::open);
        return jvm;
    }

    private String[] simulatedTest() {
        List<String> words = new ArrayList<>(Arrays.asList(SimulatedTest.class.getName(), testClass.getName(), method.getName()));
        words.add(context.getUniqueId());
        for (String key : CONFIGURATION) {
            context.getConfigurationParameter(key).ifPresent(value -> Collections.addAll(words, key, value));
        }
        return words.stream().map(Words::encode).toArray(String[]::new);
    }

    private void addScenario(Hunt hunt) {
        if (!Files.isRegularFile(Paths.get(options.scenario()))) {
            throw new ExtensionConfigurationException("zoobreak: there is no scenario file " + Paths.get(options.scenario()).toAbsolutePath());
        }
        hunt.runs(Collections.singletonList(options.scenario())).withClassPath();
        if (options.clients() != HuntExtension.DEFAULT_CLIENTS) {
            hunt.clients(options.clients()); // zoobreak refuses it, and says where it belongs
        }
        hunt.environment().put(Launch.PROPERTIES, Jvm.encodedProperties()); // for the checker
    }

    private void addChecker(Hunt hunt, Jvm jvm) {
        List<String> command = jvm.command("-XX:TieredStopAtLevel=1", Checker.class.getName());
        nesting.forEach(type -> command.add(Words.encode(type.getName())));
        command.forEach(word -> hunt.flags("--checker=" + word));
    }

    private void addFaults(Hunt hunt) {
        addIf(hunt, options.pauses(), "--with=pauses");
        addIf(hunt, options.kills(), "--with=kills");
        addIf(hunt, options.clocks(), "--with=clocks");
        addIf(hunt, options.slowness(), "--with=slowness");
        addIf(hunt, options.moves(), "--with=moves");
        addIf(hunt, options.dataLoss(), "--with=data-loss");
        addIf(hunt, options.apache(), "--apache");
        for (String path : options.writes()) {
            hunt.flags("--writes=" + path);
        }
        for (String variable : options.env()) {
            String[] parts = variable.split("=", 2);
            if (parts.length == 2) {
                hunt.environment().put(parts[0], parts[1]);
            }
            addIf(hunt, options.scenario().isEmpty(), "--env=" + parts[0]); // a scenario file lists those that it passes on
        }
    }

    private static void addIf(Hunt hunt, boolean wanted, String flag) {
        if (wanted) {
            hunt.flags(flag);
        }
    }

    private void addVerdicts(Hunt hunt) {
        List<AnnotatedElement> scopes = new ArrayList<>(nesting);
        scopes.add(method);
        for (AnnotatedElement scope : scopes) {
            for (Accept accept : scope.getAnnotationsByType(Accept.class)) {
                for (String pattern : accept.value()) {
                    hunt.flags("--accept=" + pattern);
                }
            }
        }
        Optional.ofNullable(method.getAnnotation(Expect.class)).ifPresent(expect -> hunt.flags("--expect=" + expect.value()));
    }

    private TestName name() {
        String className = nesting.get(0).getName().replace('$', '.')
            + nesting.stream().skip(1).map(type -> "." + type.getSimpleName()).collect(Collectors.joining());
        Path folder = Paths.get(TestName.portable(className), TestName.slug(method.getName() + overload()));
        for (String name : caseNames()) {
            folder = folder.resolve(name);
        }
        String file = method.getDeclaringClass().getName().replaceAll(".*\\.|\\$.*", "") + ".java";
        StackTraceElement frame = new StackTraceElement(method.getDeclaringClass().getName(), method.getName(), file, -1);
        return new TestName(testClass, method.getName(), folder, Collections.emptyList(), Collections.singletonList(frame));
    }

    /** Returns the types of the parameters, if another hunt of the class has the same name. */
    private String overload() {
        long namesakes = UnusedProperties.huntMethods(testClass).filter(other -> other.getName().equals(method.getName())).count();
        return namesakes < 2 ? "" : Arrays.stream(method.getParameterTypes()).map(type -> "_" + type.getSimpleName()).collect(Collectors.joining());
    }

    /** Names a case after its arguments, so that it keeps its plans when others are added. Without plain values, its number must do. */
    private List<String> caseNames() {
        List<String> names = new ArrayList<>();
        UniqueId id = UniqueId.parse(context.getUniqueId());
        for (UniqueId.Segment segment : id.getSegments()) {
            if (segment.getType().equals("class-template-invocation")) {
                names.add(segment.getValue().replace("#", "class-"));
            }
        }
        if (!new HuntExtension().supportsTestTemplate(context)) {
            List<Object> values = arguments.stream().filter(argument -> argument != Client.ABSENT).collect(Collectors.toList());
            boolean plain = !values.isEmpty() && values.stream().allMatch(AnnotatedHunt::isPlain);
            String text = values.stream().map(value -> plain ? String.valueOf(value) : "").collect(Collectors.joining(","));
            names.add(plain ? TestName.slug(text) : id.getLastSegment().getValue().replace("#", "case-"));
        }
        return names;
    }

    private static boolean isPlain(Object value) {
        return value == null || value instanceof Enum || value.getClass().getName()
            .matches("java\\.lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double|Class)|java\\.time\\.Duration");
    }
}

package zoobreak;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.UniqueId;
import org.opentest4j.TestAbortedException;

/** One case of a test of Jupiter, as the build's JVM sees it. */
final class HuntedCase extends HuntedTest {
    /** A class from each jar that a simulated JVM needs. Maven and Gradle keep some of them off the test's class path. */
    private static final String[] JUNIT = {
        HuntExtension.JUPITER, "org.junit.platform.launcher.Launcher", "org.junit.platform.engine.TestEngine",
        "org.junit.platform.commons.JUnitException", "org.opentest4j.TestAbortedException",
    };

    /** The test's class, after those in which it is nested. */
    final List<Class<?>> nesting;

    private final ExtensionContext context;
    private final List<Object> arguments;
    private final Map<String, Object> constructorArguments;
    private final Method method;

    HuntedCase(ExtensionContext context, List<Object> arguments, Map<String, Object> constructorArguments) {
        super(context.getRequiredTestClass(), context.getRequiredTestMethod().getName(), context.getUniqueId());
        this.context = context;
        this.arguments = arguments;
        this.constructorArguments = constructorArguments;
        method = context.getRequiredTestMethod();
        nesting = context.getRequiredTestInstances().getAllInstances().stream().map(Object::getClass).collect(Collectors.toList());
    }

    Path plans() { return name().plans(); }

    /** Takes the context of a method and the folders of its cases. An IDE may have run only one of them, so it asks only a build tool. */
    static void warnOfUnusedCases(ExtensionContext context, Set<Path> used) {
        if (!used.isEmpty() && Build.ownsStreams()) {
            Path any = used.iterator().next();
            Path ofMethod = HuntExtension.hasCases(context.getRequiredTestMethod()) ? any.getParent() : any;
            UnusedPlans.warnOfCases(ofMethod, used, Build.of(Build.moduleOf(context.getRequiredTestClass())));
        }
    }

    @Override
    Options options() { return new Options(context::getConfigurationParameter, Configuration.OPTIONS); }

    /** Returns if the hunt has passed. */
    void execute(HuntCommand hunt, String[] flags) throws IOException, InterruptedException {
        addVerdicts(hunt);
        hunt.flags(flags);
        Result result = hunt.execute();
        if (result.isSkipped()) {
            throw new TestAbortedException(result.headline());
        }
    }

    @Override
    Handover handover(String[] env) throws IllegalAccessException {
        Handover handover = new Handover("");
        Configuration.handOver(context, handover);
        Listeners.handOverOfPlatform(Listeners.OF_PLATFORM, handover);
        if (PlainTest.is(testClass, method)) {
            handover.putPlainTest();
        }
        handover.put(constructorArguments);
        handover.put(CaseArguments.ofFields(context.getRequiredTestInstances().getAllInstances()));
        if (HuntExtension.hasCases(method)) {
            handover.put(CaseArguments.ofCall(method, arguments));
        }
        if (HuntExtension.hasCases(method) || CaseArguments.isInParameterizedClass(context)) {
            handover.putName(CaseArguments.nameOfCase(context));
            handover.putSimulated(env);
        }
        return handover;
    }

    @Override
    Jvm jvm() {
        Jvm jvm = new Jvm(testClass);
        jvm.include(SimulatedTest.class);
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

    @Override
    void addVerdicts(HuntCommand hunt) {
        List<AnnotatedElement> scopes = new ArrayList<>(nesting);
        scopes.add(method);
        for (AnnotatedElement scope : scopes) {
            for (Accept accept : AnnotationSupport.findRepeatableAnnotations(scope, Accept.class)) {
                for (String pattern : accept.value()) {
                    hunt.flags("--accept=" + pattern);
                }
            }
        }
        Optional.ofNullable(method.getAnnotation(Expect.class)).ifPresent(expect -> hunt.flags("--expect=" + expect.value()));
    }

    @Override
    TestName name() {
        String className = nesting.get(0).getName().replace('$', '.')
            + nesting.stream().skip(1).map(type -> "." + type.getSimpleName()).collect(Collectors.joining());
        Path folder = Paths.get(TestName.portable(className), TestName.slug(method.getName() + overload()));
        for (String name : caseNames()) {
            folder = folder.resolve(name);
        }
        List<StackTraceElement> stack = stackOf(method.getDeclaringClass(), method.getName());
        // A nested test that is inherited has the name of another class, so a build tool can select only the class around it.
        boolean inherited = IntStream.range(1, nesting.size()).anyMatch(i -> nesting.get(i).getDeclaringClass() != nesting.get(i - 1));
        return new TestName(inherited ? nesting.get(0) : testClass, inherited ? null : method.getName(), folder, Collections.emptyList(), stack);
    }

    @Override
    Class<?> outermostClass() { return nesting.get(0); }

    /** Returns the types of the parameters, if another hunt of the class has the same name. */
    private String overload() {
        Stream<Method> tests = AnnotationSupport.isAnnotated(method, ZoobreakTest.class) ? Hunts.methods(testClass) : Hunts.allTests(testClass);
        long namesakes = tests.filter(other -> other.getName().equals(method.getName())).count();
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
        if (HuntExtension.hasCases(method)) {
            List<Object> values = arguments.stream().filter(argument -> argument != Client.ABSENT).collect(Collectors.toList());
            boolean plain = !values.isEmpty() && values.stream().allMatch(Values::isPlain);
            String text = values.stream().map(value -> plain ? String.valueOf(value) : "").collect(Collectors.joining(","));
            names.add(plain ? TestName.slug(text) : id.getLastSegment().getValue().replace("#", "case-"));
        }
        return names;
    }
}

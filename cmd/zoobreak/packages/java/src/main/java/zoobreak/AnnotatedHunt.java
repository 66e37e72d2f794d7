package zoobreak;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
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

/** Turns one invocation of a {@link ZoobreakTest} into a hunt. */
final class AnnotatedHunt {
    /** A class from each jar that a simulated JVM needs. Maven and Gradle keep some of them off the test's class path. */
    private static final String[] JUNIT = {
        HuntExtension.JUPITER, "org.junit.platform.launcher.Launcher", "org.junit.platform.engine.TestEngine",
        "org.junit.platform.commons.JUnitException", "org.opentest4j.TestAbortedException",
    };
    /** These may name a debugger or an agent. What else they have is among this JVM's options, and is forwarded from there. */
    private static final List<String> OPTION_VARIABLES = Arrays.asList("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private final ExtensionContext context;
    private final List<Object> arguments;
    private final Map<String, Object> constructorArguments;
    private final ZoobreakTest options;
    private final Class<?> testClass;
    private final Method method;
    /** The test's class, after those in which it is nested. */
    private final List<Class<?>> nesting;

    AnnotatedHunt(ExtensionContext context, List<Object> arguments, Map<String, Object> constructorArguments) {
        this.context = context;
        this.arguments = arguments;
        this.constructorArguments = constructorArguments;
        options = optionsOf(context);
        testClass = context.getRequiredTestClass();
        method = context.getRequiredTestMethod();
        nesting = context.getRequiredTestInstances().getAllInstances().stream().map(Object::getClass).collect(Collectors.toList());
    }

    static ZoobreakTest optionsOf(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), ZoobreakTest.class).orElseThrow(IllegalStateException::new);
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

    void run() throws IOException, InterruptedException, IllegalAccessException {
        HuntCommand hunt = new HuntCommand(name(), new Options(context::getConfigurationParameter));
        hunt.seeds(options.seeds());
        Jvm jvm = jvm();
        Handover handover = handover();
        if (options.scenario().isEmpty()) {
            addClients(hunt, jvm, handover);
        } else {
            addScenario(hunt, handover);
        }
        Collection<Property> properties = Property.of(nesting).values();
        if (!properties.isEmpty()) {
            addChecker(hunt, jvm);
        }
        UnusedProperties.warnOfThoseNear(nesting, properties);
        warnOfMissingParameters(properties, handover);
        addFaults(hunt);
        addSettings(hunt);
        addVerdicts(hunt);
        hunt.flags(options.flags());
        Result result = hunt.execute();
        if (result.isSkipped()) {
            throw new TestAbortedException(result.headline());
        }
    }

    private Handover handover() throws IllegalAccessException {
        Handover handover = new Handover("");
        Configuration.handOver(context, handover);
        handover.put(constructorArguments);
        handover.put(CaseArguments.ofFields(context.getRequiredTestInstances().getAllInstances()));
        if (HuntExtension.hasCases(method)) {
            handover.put(CaseArguments.ofCall(method, arguments));
        }
        if (HuntExtension.hasCases(method) || CaseArguments.isInParameterizedClass(context)) {
            handover.putName(CaseArguments.nameOfCase(context));
            Stream.of(options.env()).map(variable -> variable.split("=", 2)).filter(parts -> parts.length == 2)
                .forEach(parts -> handover.putSimulated(parts[0], parts[1]));
        }
        return handover;
    }

    private void warnOfMissingParameters(Collection<Property> properties, Handover handover) {
        if (properties.stream().anyMatch(property -> !Modifier.isStatic(property.method.getModifiers()))) {
            nesting.stream().flatMap(type -> CaseArguments.fields(type).stream()).filter(field -> !handover.hasCopy(CaseArguments.key(field)))
                .forEach(field -> Build.warn("the field " + field.getName() + " is null in properties; make its value serializable, or a record"));
        }
    }

    private Jvm jvm() {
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

    private void addClients(HuntCommand hunt, Jvm jvm, Handover handover) {
        Stream<String> words = Stream.of(SimulatedTest.class.getName(), testClass.getName(), method.getName(), context.getUniqueId());
        hunt.runs(jvm.command(words.map(Words::encode).toArray(String[]::new)));
        hunt.set("clients", Integer.toString(options.clients()));
        hunt.set("finish", "false");
        hunt.pass(Launch.PROPERTIES, Jvm.encodedProperties());
        hunt.pass(Handover.VARIABLE, handover.encoded());
        OPTION_VARIABLES.stream().filter(name -> !Arrays.asList(options.env()).contains(name)).forEach(hunt.environment::remove);
    }

    private void addScenario(HuntCommand hunt, Handover handover) {
        hunt.runs(Collections.singletonList(scenarioFile(options.scenario())));
        hunt.shareClassPath();
        if (options.clients() != HuntExtension.DEFAULT_CLIENTS) {
            hunt.set("clients", Integer.toString(options.clients())); // zoobreak refuses it, and says where it belongs
        }
        hunt.environment.put(Launch.PROPERTIES, Jvm.encodedProperties()); // for the checker
        hunt.environment.put(Handover.VARIABLE, handover.encoded());
    }

    private void addChecker(HuntCommand hunt, Jvm jvm) {
        List<String> command = jvm.command("-XX:TieredStopAtLevel=1", Checker.class.getName());
        nesting.forEach(type -> command.add(Words.encode(type.getName())));
        command.forEach(word -> hunt.flags("--checker=" + word));
    }

    private void addFaults(HuntCommand hunt) {
        addIf(hunt, options.pauses(), "--with=pauses");
        addIf(hunt, options.kills(), "--with=kills");
        addIf(hunt, options.clocks(), "--with=clocks");
        addIf(hunt, options.slowness(), "--with=slowness");
        addIf(hunt, options.moves(), "--with=moves");
        addIf(hunt, options.dataLoss(), "--with=data-loss");
        addIf(hunt, options.thorough(), "--with=thorough");
        addIf(hunt, options.apache(), "--apache");
        for (String path : options.writes()) {
            hunt.flags("--writes=" + path);
        }
        for (String variable : options.env()) {
            String[] parts = variable.split("=", 2);
            if (parts.length == 2) {
                hunt.environment.put(parts[0], parts[1]);
            }
            addIf(hunt, options.scenario().isEmpty(), "--env=" + parts[0]); // a scenario file lists those that it passes on
        }
    }

    private void addSettings(HuntCommand hunt) {
        hunt.set("longest-outage", options.longestOutage());
        hunt.set("min-session", options.minSession());
        hunt.set("max-session", options.maxSession());
        hunt.set("packages", String.join(",", options.packages()));
        if (!options.servers().isEmpty()) {
            hunt.set("servers", scenarioFile(options.servers()));
            hunt.shareClassPath();
        }
    }

    /** Earlier releases looked only in the working directory. */
    private String scenarioFile(String name) {
        Path inModule = Build.moduleOf(testClass).resolve(name);
        Path file = Files.isRegularFile(Paths.get(name)) ? Paths.get(name) : Build.fromHere(inModule);
        if (!Files.isRegularFile(file)) {
            throw new ExtensionConfigurationException("zoobreak: there is no scenario file " + inModule);
        }
        return file.toString();
    }

    private static void addIf(HuntCommand hunt, boolean wanted, String flag) {
        if (wanted) {
            hunt.flags(flag);
        }
    }

    private void addVerdicts(HuntCommand hunt) {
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
        Class<?> declaring = method.getDeclaringClass();
        String file = declaring.getName().replaceAll(".*\\.|\\$.*", "") + (Property.isKotlin(declaring) ? ".kt" : ".java");
        List<StackTraceElement> stack = Collections.singletonList(new StackTraceElement(declaring.getName(), method.getName(), file, -1));
        // A nested test that is inherited has the name of another class, so a build tool can select only the class around it.
        boolean inherited = IntStream.range(1, nesting.size()).anyMatch(i -> nesting.get(i).getDeclaringClass() != nesting.get(i - 1));
        return new TestName(inherited ? nesting.get(0) : testClass, inherited ? null : method.getName(), folder, Collections.emptyList(), stack);
    }

    /** Returns the types of the parameters, if another hunt of the class has the same name. */
    private String overload() {
        long namesakes = Hunts.methods(testClass).filter(other -> other.getName().equals(method.getName())).count();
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

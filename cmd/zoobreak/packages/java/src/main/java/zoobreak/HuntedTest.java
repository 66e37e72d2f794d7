package zoobreak;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A test of any framework, as the build's JVM sees it: its name, and the command of a simulated JVM that runs it. */
abstract class HuntedTest {
    /** These may name a debugger or an agent. What else they have is among this JVM's options, and is forwarded from there. */
    private static final List<String> OPTION_VARIABLES = Arrays.asList("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    final Class<?> testClass;
    /** Selects the test in a simulated JVM. */
    final String id;

    private final String methodName;

    HuntedTest(Class<?> testClass, String methodName, String id) {
        this.testClass = testClass;
        this.methodName = methodName;
        this.id = id;
    }

    abstract TestName name();

    abstract Options options();

    abstract Jvm jvm();

    abstract Handover handover(String[] env) throws IllegalAccessException;

    /** Adds the flags of {@link Accept} and {@link Expect}. */
    abstract void addVerdicts(HuntCommand hunt);

    Class<?> outermostClass() { return testClass; }

    /** Takes the variables of an annotation. */
    final HuntCommand command(String[] env) { return command(name(), env); }

    final HuntCommand command(TestName name, String[] env) {
        HuntCommand hunt = new HuntCommand(name, options());
        Stream.of(env).map(variable -> variable.split("=", 2)).filter(parts -> parts.length == 2)
            .forEach(parts -> hunt.environment.put(parts[0], parts[1]));
        return hunt;
    }

    final void addProgram(HuntCommand hunt, Handover handover, String[] env) {
        Stream<String> words = Stream.of(SimulatedTest.class.getName(), testClass.getName(), methodName, id);
        hunt.runs(jvm().command(words.map(Words::encode).toArray(String[]::new)));
        hunt.pass(Launch.PROPERTIES, Jvm.encodedProperties());
        hunt.pass(Handover.VARIABLE, handover.encoded());
        List<String> names = Stream.of(env).map(variable -> variable.split("=", 2)[0]).collect(Collectors.toList());
        OPTION_VARIABLES.stream().filter(name -> !names.contains(name)).forEach(hunt.environment::remove);
        names.forEach(name -> hunt.flags("--env=" + name));
    }

    /** Returns a frame without a line, by which a build's summary names the test. */
    static List<StackTraceElement> stackOf(Class<?> declaring, String method) {
        String file = declaring.getName().replaceAll(".*\\.|\\$.*", "") + (isKotlin(declaring) ? ".kt" : ".java");
        return Collections.singletonList(new StackTraceElement(declaring.getName(), method, file, -1));
    }

    static boolean isKotlin(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations()).anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    }
}

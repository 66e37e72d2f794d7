package zoobreak;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the build's JVM tells the clients and the checker about one case of a test: its arguments and JUnit's configuration.
 * JUnit selects a case by its number and calls the provider again, which may then give other arguments, or another order.
 */
final class Handover {
    static final String VARIABLE = "ZOOBREAK_JAVA_TEST";
    /** The key of the ids of the other tests that run in the same JVM. */
    static final String COMPANIONS = "companions";
    static final List<String> WHOLE_CLASS = Collections.singletonList("*");

    /** The key of the listeners that the tests of engine 12 lacked. */
    static final String FURTHER_LISTENERS = "further-listeners";
    /** The key of the methods of TestNG that the build's groups leave out. */
    static final String UNSELECTED = "unselected";
    /** The key of the class that constructs the tests of TestNG. */
    static final String OBJECT_FACTORY = "object-factory";
    /** The key of the suite's module for Guice. */
    static final String PARENT_MODULE = "parent-module";

    /** What runs the test. */
    enum Framework { JUPITER, JUNIT4, TESTNG }

    private static final String CONFIGURATION = "configuration:";
    private static final String TEXT = "text:";
    private static final String COPY = "copy:";
    private static final String SIMULATED = "simulated:";
    private static final String EXISTING = "existing";
    private static final String PLAIN = "plain";
    private static final String FRAMEWORK = "framework";
    private static final String FROM_VARIABLES = "from-variables";
    private static final String NAME = "name";
    private static final String DIFFERENCES = "differences";
    /** A test that has passed without these may fail with them. */
    private static final List<String> SINCE_ENGINE_13 = Arrays.asList(FURTHER_LISTENERS, UNSELECTED, OBJECT_FACTORY, PARENT_MODULE);

    private final Map<String, String> entries;
    private final Set<String> warnings = new TreeSet<>();
    private boolean differs;

    Handover(String encoded) { entries = Words.pairs(encoded); }

    static Handover received() { return new Handover(System.getenv().getOrDefault(VARIABLE, "")); }

    String encoded() { return Words.encodePairs(entries); }

    void putFramework(Framework framework) { entries.put(FRAMEWORK, framework.name()); }

    Framework framework() { return Framework.valueOf(entries.getOrDefault(FRAMEWORK, Framework.JUPITER.name())); }

    void putList(String key, List<String> values) {
        if (!values.isEmpty()) {
            entries.put(key, values.stream().map(Words::encode).collect(Collectors.joining(" ")));
        }
    }

    List<String> list(String key) {
        return Stream.of(entries.getOrDefault(key, "").split(" ")).filter(word -> !word.isEmpty()).map(Words::text).collect(Collectors.toList());
    }

    void addToList(String key, String value) {
        putList(key, Stream.concat(list(key).stream(), Stream.of(value)).distinct().collect(Collectors.toList()));
    }

    /** Takes a warning of something that the build does to the test, and the simulator does not. */
    void addDifference(String warning) { addToList(DIFFERENCES, warning); }

    List<String> differences() { return list(DIFFERENCES); }

    /** Names what the build gives this test, and would not have given it in engine 12. It is empty for most tests. */
    String sinceEngine13() {
        Stream<String> classes = Stream.of(FURTHER_LISTENERS, OBJECT_FACTORY, PARENT_MODULE).flatMap(key -> list(key).stream());
        return Stream.concat(classes, list(UNSELECTED).stream().limit(1).map(any -> "groups")).collect(Collectors.joining(", "));
    }

    void removeSinceEngine13() { SINCE_ENGINE_13.forEach(entries::remove); }

    /** Makes the simulator keep its own arguments. */
    void removeCopies() { entries.keySet().removeIf(key -> key.startsWith(COPY)); }

    /** Says which arguments have come out differently in this JVM. */
    Set<String> warnings() { return warnings; }

    void putExistingTest() { entries.put(EXISTING, "true"); }

    boolean isExistingTest() { return entries.containsKey(EXISTING); }

    void putPlainTest() { entries.put(PLAIN, "true"); }

    boolean isPlainTest() { return entries.containsKey(PLAIN); }

    void putConfiguration(String key, String value) { entries.put(CONFIGURATION + key, value); }

    Map<String, String> configuration() {
        return entries.keySet().stream().filter(key -> key.startsWith(CONFIGURATION))
            .collect(Collectors.toMap(key -> key.substring(CONFIGURATION.length()), entries::get));
    }

    /** Takes arguments by the keys of {@link CaseArguments}. */
    void put(Map<String, Object> arguments) {
        arguments.forEach((key, value) -> {
            entries.put(TEXT + key, Values.describe(value));
            putList(FROM_VARIABLES + key, ProcessState.fromVariables(given(key)));
            Values.write(value).ifPresent(copy -> entries.put(COPY + key, copy));
        });
    }

    boolean hasCopy(String key) { return entries.containsKey(COPY + key); }

    Object copy(String key) { return Values.read(entries.get(COPY + key)); }

    void putName(String name) {
        entries.put(NAME, Values.withoutIdentities(name));
        putList(FROM_VARIABLES, ProcessState.fromVariables(entries.get(NAME)));
    }

    /** Takes a variable that only the simulator has. An argument with its value is meant to differ there. */
    void putSimulated(String variable, String value) { entries.put(SIMULATED + variable, value); }

    /** Takes the variables of an annotation. */
    void putSimulated(String[] env) {
        Stream.of(env).map(variable -> variable.split("=", 2)).filter(parts -> parts.length == 2).forEach(parts -> putSimulated(parts[0], parts[1]));
    }

    private boolean hasSimulatedValue(String text) {
        return entries.keySet().stream().filter(key -> key.startsWith(SIMULATED)).map(entries::get)
            .anyMatch(value -> !value.isEmpty() && Values.words(text).containsAll(Values.words("[" + value + "]")));
    }

    /** Returns the arguments that must replace this JVM's own. It throws if some belong to another case, and cannot be replaced. */
    Map<String, Object> corrections(Map<String, Object> own, ProcessState state) {
        Map<String, String> texts = new TreeMap<>();
        own.forEach((key, value) -> texts.put(key, Values.describe(value)));
        texts.keySet().removeIf(key -> !entries.containsKey(TEXT + key));
        differs |= texts.keySet().removeIf(key -> !given(key).equals(texts.get(key)) && hasSimulatedValue(texts.get(key)));
        for (String key : new ArrayList<>(texts.keySet())) {
            if (state.explains(given(key), texts.get(key), list(FROM_VARIABLES + key))) {
                warnings.add("the argument " + key + " comes out differently in the simulator, and each client has kept its own");
                texts.remove(key);
                differs = true;
            }
        }
        boolean isOtherCase = texts.keySet().stream().anyMatch(key -> !Values.words(given(key)).equals(Values.words(texts.get(key))));
        Map<String, Object> corrections = new TreeMap<>();
        texts.forEach((key, text) -> {
            boolean isWrong = text.isEmpty() ? isOtherCase : !text.equals(given(key));
            if (isWrong && hasCopy(key)) {
                corrections.put(key, copy(key));
            } else if (isWrong && (text.isEmpty() || !Values.words(text).equals(Values.words(given(key))))) {
                throw mismatch(texts.keySet().stream().map(this::given).collect(Collectors.joining()), String.join("", texts.values()));
            }
        });
        differs |= !corrections.isEmpty();
        return corrections;
    }

    /** For arguments that are known by their identity, the name of the case is the only evidence. */
    void requireName(String own, ProcessState state) {
        String name = Values.withoutIdentities(own);
        String given = entries.getOrDefault(NAME, name);
        if (!differs && !Values.words(given).equals(Values.words(name)) && !state.explains(given, name, list(FROM_VARIABLES))) {
            throw mismatch(given, name);
        }
    }

    private String given(String key) { return entries.get(TEXT + key); }

    static RuntimeException mismatch(String given, String own) {
        return new IllegalStateException("zoobreak: this case is " + given + ", but in the simulator its provider gives " + own
            + "; make the provider repeatable, pass its variables with env, or use arguments that are serializable or records");
    }
}

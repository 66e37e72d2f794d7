package zoobreak;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.runner.Description;
import org.junit.runners.Parameterized;
import org.junit.runners.ParentRunner;
import org.junit.runners.Suite;
import org.junit.runners.parameterized.BlockJUnit4ClassRunnerWithParameters;

/**
 * The arguments of the tests below a runner of JUnit 4. {@code Parameterized} names a case by its number, and a simulated JVM calls
 * the provider again. So a case gets the arguments that it has in the build's JVM, or a warning.
 */
final class JUnit4Cases {
    /** The key of a test's place among those with arguments. */
    private static final String POSITION = "position";

    /** Has the arrays that the runners use, by the ids of their tests. It has null where they cannot be read. */
    private final Map<String, Object[]> arguments = new LinkedHashMap<>();

    /** Takes a runner that has not been filtered or sorted, so that positions are the same in each JVM. */
    JUnit4Cases(Object runner) { collect(runner); }

    private void collect(Object runner) {
        if (runner instanceof SimulatedRunner) {
            collect(((SimulatedRunner) runner).delegate);
        } else if (runner instanceof Parameterized) {
            childrenOf(runner).stream().filter(ParentRunner.class::isInstance).forEach(child -> addCase((ParentRunner<?>) child));
        } else if (runner instanceof Suite) {
            childrenOf(runner).forEach(this::collect);
        }
    }

    private static List<?> childrenOf(Object runner) {
        try {
            Method children = ParentRunner.class.getDeclaredMethod("getChildren");
            children.setAccessible(true);
            return (List<?>) children.invoke(runner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("zoobreak: the runner " + runner.getClass().getName() + " does not list its tests", e);
        }
    }

    private void addCase(ParentRunner<?> runner) {
        Object[] values;
        try {
            values = (Object[]) Fields.of(BlockJUnit4ClassRunnerWithParameters.class, "parameters").get(runner);
        } catch (ReflectiveOperationException | IllegalArgumentException ofAnotherFactory) {
            values = null;
        }
        for (Description test : runner.getDescription().getChildren()) {
            arguments.put(JUnit4Run.idOf(test), values);
        }
    }

    /** Runs in the build's JVM. */
    void handOver(String id, Handover handover) {
        if (!arguments.containsKey(id)) {
            return;
        }
        try {
            handover.put(byKey(arguments.get(id)));
            handover.addToList(POSITION, String.valueOf(new ArrayList<>(arguments.keySet()).indexOf(id)));
        } catch (RuntimeException | StackOverflowError | LinkageError unreadable) { // also what an argument's toString throws
            handover.addDifference("zoobreak cannot read the arguments of this case, so they may differ in the simulator");
        }
    }

    /** Gives a test its arguments in a simulated JVM, and returns its id there. That differs if it shows an argument that was replaced. */
    String correct(String id, Handover handover) {
        List<String> ids = new ArrayList<>(arguments.keySet());
        int position = handover.list(POSITION).stream().mapToInt(Integer::parseInt).findFirst().orElse(ids.size());
        String here = arguments.containsKey(id) || position >= ids.size() ? id : ids.get(position);
        Object[] values = arguments.get(here);
        if (values == null || handover.list(POSITION).isEmpty() || !HuntedMethod.withoutCase(here).equals(HuntedMethod.withoutCase(id))) {
            return id;
        }
        Map<String, Object> corrections = corrections(values, handover);
        for (int i = 0; i < values.length; i++) {
            values[i] = corrections.getOrDefault(key(i), values[i]);
        }
        return corrections.isEmpty() ? id : here;
    }

    private Map<String, Object> corrections(Object[] values, Handover handover) {
        try {
            String allCases = arguments.values().stream().distinct().flatMap(Stream::of).map(Values::describe).collect(Collectors.joining());
            return handover.corrections(byKey(values), ProcessState.ofOneCall(allCases));
        } catch (RuntimeException | StackOverflowError | LinkageError withoutCopy) {
            handover.warnings().add("in the simulator this case may have other arguments than in the build;"
                + " make the provider repeatable, or pass its variables with env");
            return Collections.emptyMap();
        }
    }

    private static Map<String, Object> byKey(Object[] values) {
        Map<String, Object> keyed = new TreeMap<>();
        for (int i = 0; i < values.length; i++) {
            keyed.put(key(i), values[i]);
        }
        return keyed;
    }

    private static String key(int index) { return "{" + index + "}"; }
}

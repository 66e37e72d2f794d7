package zoobreak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class VariableReadsTest {
    static final class Reads {
        String read() { return System.getenv("PWD") + System.getenv("PATH") + System.getenv("SET_BY_NO_BUILD"); }
    }

    static final class OnlyNames {
        String name() { return "PWD"; }
    }

    private static String found(Class<?> type, String... passed) { return VariableReads.of(type, passed).collect(Collectors.joining(",")); }

    @Test
    void namesOnlyTheVariablesThatTheSimulatorLacks() {
        assumeTrue(System.getenv("PWD") != null, "a shell sets it");
        assertEquals("PWD", found(Reads.class));
        assertEquals("", found(Reads.class, "PWD"));
        assertEquals("", found(Reads.class, "PWD=/"));
        assertEquals("", found(OnlyNames.class));
    }
}

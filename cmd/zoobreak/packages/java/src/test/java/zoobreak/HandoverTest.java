package zoobreak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandoverTest {
    private static final Runnable LAMBDA = () -> {};
    private static final ProcessState UNKNOWN = new ProcessState(Optional::empty);

    @Test
    void aClientGetsTheArgumentsOfItsCase() {
        assertEquals(Collections.singletonMap("0", "broken"), corrections(received("broken", 1), "good", 1));
        assertEquals(Collections.singletonMap("0", Arrays.asList(1, 2)), corrections(received(Arrays.asList(1, 2)), Arrays.asList(2, 1)));
        assertEquals(Collections.emptyMap(), corrections(received("same", LAMBDA), "same", LAMBDA));
    }

    @Test
    void argumentsOfTwoCasesAreNeverMixed() {
        assertThrows(IllegalStateException.class, () -> corrections(received("fast", LAMBDA), "slow", LAMBDA));
    }

    @Test
    void anArgumentMayComeFromTheSimulator() {
        Handover handover = received("localhost:2181");
        handover.putSimulated("ZOOKEEPER", "zk1:2181,zk2:2181");
        assertEquals(Collections.emptyMap(), corrections(handover, "zk1:2181,zk2:2181"));
    }

    @Test
    void theNameOfACaseTellsLambdasApart() {
        Handover handover = received(LAMBDA);
        handover.putName("[1] fast, Job@1f2e, Jobs$$Lambda$12/0x0001@aa");
        handover.requireName("[1] fast, Job@77, Jobs$$Lambda$9/0x0002@bb", UNKNOWN);
        assertThrows(IllegalStateException.class, () -> handover.requireName("[1] slow, Job@77, Jobs$$Lambda$9/0x0002@bb", UNKNOWN));
    }

    @Test
    void aClientKeepsTheStateOfItsProcess() {
        Handover handover = received(Arrays.asList("member", new UUID(1, 1)));
        assertEquals(Collections.emptyMap(), corrections(handover, Arrays.asList("member", new UUID(2, 2))));
        assertEquals(1, handover.warnings().size());
        assertEquals(Collections.emptyMap(), received("kqz").corrections(arguments("wjx"), new ProcessState(() -> Optional.of("[pfy]"))));
    }

    @Test
    void anIdOfAnotherCaseIsNoState() {
        List<UUID> ids = Arrays.asList(new UUID(1, 1), new UUID(2, 2));
        ProcessState state = new ProcessState(() -> Optional.of(ids.toString()));
        assertEquals(arguments(ids.get(0)), received(ids.get(0)).corrections(arguments(ids.get(1)), state));
    }

    private static Map<String, Object> corrections(Handover handover, Object... own) { return handover.corrections(arguments(own), UNKNOWN); }

    private static Handover received(Object... given) {
        Handover sent = new Handover("");
        sent.put(arguments(given));
        return new Handover(sent.encoded());
    }

    private static Map<String, Object> arguments(Object... values) {
        return IntStream.range(0, values.length).boxed().collect(Collectors.toMap(String::valueOf, i -> values[i]));
    }
}

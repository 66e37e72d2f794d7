package zoobreak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

class HandoverTest {
    private static final Runnable LAMBDA = () -> {};

    @Test
    void aClientGetsTheArgumentsOfItsCase() {
        assertEquals(Collections.singletonMap("0", "broken"), received("broken", 1).corrections(arguments("good", 1)));
        assertEquals(Collections.singletonMap("0", Arrays.asList(1, 2)), received(Arrays.asList(1, 2)).corrections(arguments(Arrays.asList(2, 1))));
        assertEquals(Collections.emptyMap(), received("same", LAMBDA).corrections(arguments("same", LAMBDA)));
    }

    @Test
    void argumentsOfTwoCasesAreNeverMixed() {
        assertThrows(ExtensionConfigurationException.class, () -> received("fast", LAMBDA).corrections(arguments("slow", LAMBDA)));
    }

    @Test
    void anArgumentMayComeFromTheSimulator() {
        Handover handover = received("localhost:2181");
        handover.putSimulated("ZOOKEEPER", "zk1:2181,zk2:2181");
        assertEquals(Collections.emptyMap(), handover.corrections(arguments("zk1:2181,zk2:2181")));
    }

    @Test
    void theNameOfACaseTellsLambdasApart() {
        Handover handover = received(LAMBDA);
        handover.putName("[1] fast, Job@1f2e, Jobs$$Lambda$12/0x0001@aa");
        handover.requireName("[1] fast, Job@77, Jobs$$Lambda$9/0x0002@bb");
        assertThrows(ExtensionConfigurationException.class, () -> handover.requireName("[1] slow, Job@77, Jobs$$Lambda$9/0x0002@bb"));
    }

    private static Handover received(Object... given) {
        Handover sent = new Handover("");
        sent.put(arguments(given));
        return new Handover(sent.encoded());
    }

    private static Map<String, Object> arguments(Object... values) {
        return IntStream.range(0, values.length).boxed().collect(Collectors.toMap(String::valueOf, i -> values[i]));
    }
}

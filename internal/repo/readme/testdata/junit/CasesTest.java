import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zoobreak.Always;
import zoobreak.Tree;
import zoobreak.Zoobreak;
import zoobreak.ZoobreakTest;

@ParameterizedClass
@MethodSource("places")
class CasesTest {
    @Parameter
    String ofClass;

    static List<String> places() {
        return List.of(System.getenv("ZOOBREAK_INSTANCE") == null ? "outside" : "inside");
    }

    @ParameterizedTest
    @MethodSource("places")
    @ZoobreakTest(clients = 1, seeds = 1, flags = "--no-faults")
    void hasTheArgumentsOfTheBuild(String ofMethod) {
        assertEquals("outside outside", ofClass + " " + ofMethod);
        Zoobreak.reachable("the case runs");
    }

    @Always
    void seesTheParameter(Tree tree) {
        assertEquals("outside", ofClass);
    }
}

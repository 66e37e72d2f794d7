import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import zoobreak.Client;
import zoobreak.Zoobreak;
import zoobreak.ZoobreakTest;

class OuterTest {
    int index;

    @BeforeEach
    void remember(Client me) {
        index = me.index();
    }

    @Nested
    class Inner {
        @ZoobreakTest(clients = 1, seeds = 1, flags = "--no-faults")
        void hasTheOuterFields() {
            assertEquals(1, index);
            Zoobreak.reachable("the inner test runs");
        }
    }
}

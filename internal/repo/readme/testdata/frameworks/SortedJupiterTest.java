import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.*;

/** It was written for a JVM for each test, so natively its second test fails. */
@zoobreak.Simulated(seeds = 1)
@TestMethodOrder(MethodOrderer.MethodName.class)
class SortedJupiterTest {
    static int calls;

    @Test
    void passesFirst() { assertEquals(1, ++calls); }

    @Test
    void passesOnlyAlone() { assertEquals(1, ++calls); }
}

package shop;

import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

/** An ordinary test must still run, and outside the simulator. */
public class PlainTest {
    @Test
    public void runsInTheBuild() {
        assertNull(System.getenv("ZOOBREAK_HOST"));
    }
}

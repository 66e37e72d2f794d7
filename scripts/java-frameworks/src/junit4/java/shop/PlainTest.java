package shop;

import static org.junit.Assert.assertNull;

import org.junit.Test;

/** An ordinary test must still run, and outside the simulator. */
public class PlainTest {
    @Test
    public void runsInTheBuild() {
        assertNull(System.getenv("ZOOBREAK_HOST"));
    }
}

package shop;

import static org.testng.Assert.assertNull;

import org.testng.annotations.Test;

/** An ordinary test must still run, and outside the simulator. */
public class PlainTest {
    @Test
    public void runsInTheBuild() {
        assertNull(System.getenv("ZOOBREAK_HOST"));
    }
}

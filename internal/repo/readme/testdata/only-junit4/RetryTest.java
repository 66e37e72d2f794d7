import org.junit.*;
import org.junit.runner.Description;
import org.junit.runners.model.Statement;

/** The build names its listener. */
@org.junit.runner.RunWith(zoobreak.SimulatedRunner.class)
@zoobreak.Simulated(seeds = 1)
public class RetryTest {
    static boolean started;
    static int attempts;

    public static class Server extends org.junit.runner.notification.RunListener {
        public void testRunStarted(Description all) { started = true; }
    }

    @Rule
    public org.junit.rules.TestRule retry = (test, description) -> new Statement() {
        public void evaluate() throws Throwable {
            try {
                test.evaluate();
            } catch (AssertionError first) {
                test.evaluate();
            }
        }
    };

    @Test
    public void passesTheSecondTime() {
        Assert.assertTrue(started);
        Assert.assertEquals(2, ++attempts);
    }
}

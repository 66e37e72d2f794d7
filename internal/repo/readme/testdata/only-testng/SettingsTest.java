import org.testng.*;
import org.testng.annotations.*;

/** The build excludes the group docker, and names the listener. */
@zoobreak.Simulated(seeds = 1)
public class SettingsTest {
    static boolean started;

    public static class Server implements IExecutionListener {
        public void onExecutionStart() { started = true; }
        public void onExecutionFinish() {}
    }

    private int setUps;
    private int attempts;

    @BeforeClass(groups = "docker")
    public void startContainer() { Assert.fail("an excluded set-up has run"); }

    @BeforeClass(groups = "docker", alwaysRun = true)
    public void runsAlways() { setUps++; }

    @BeforeClass(groups = "memory")
    public void isSelected() { setUps++; }

    @Test(groups = "docker")
    public void neverRuns() { Assert.fail(); }

    @Test(retryAnalyzer = Once.class)
    public void passesTheSecondTime() {
        Assert.assertTrue(started);
        Assert.assertEquals(setUps, 2);
        Assert.assertEquals(++attempts, 2);
    }

    public static class Once implements IRetryAnalyzer {
        private int retries;

        public boolean retry(ITestResult failure) { return retries++ == 0; }
    }
}

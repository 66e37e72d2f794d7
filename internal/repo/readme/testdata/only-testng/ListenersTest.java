import org.testng.*;
import org.testng.annotations.*;

/** The build names one of the listeners. */
@zoobreak.Simulated(seeds = 1)
public class ListenersTest {
    static boolean started;

    public static class Docker implements IExecutionListener {
        public void onExecutionStart() {
            if (System.getenv("ZOOBREAK_INSTANCE") != null) {
                throw new IllegalStateException("no Docker here");
            }
        }

        public void onExecutionFinish() {}
    }

    public static class Audit implements IHookable {
        public void run(IHookCallBack test, ITestResult result) {
            test.runTestMethod(result);
            Assert.assertFalse(started, "a server was left running");
        }
    }

    @Test
    public void leavesItsServerRunning() { started = true; }
}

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

    public static class Premise implements IExecutionListener {
        public void onExecutionStart() { Assert.assertNull(System.getenv("ZOOBREAK_INSTANCE")); }

        public void onExecutionFinish() {}
    }

    public static class Switch implements IInvokedMethodListener {
        public void beforeInvocation(IInvokedMethod method, ITestResult result) {
            if (System.getenv("ZOOBREAK_INSTANCE") != null) {
                throw new SkipException("the variable that turns it on is missing");
            }
        }

        public void afterInvocation(IInvokedMethod method, ITestResult result) {}
    }

    public static class Stage implements IInvokedMethodListener {
        public void beforeInvocation(IInvokedMethod method, ITestResult result) {}

        public void afterInvocation(IInvokedMethod method, ITestResult result) { Assert.assertEquals(System.getenv("STAGE"), "ci"); }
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

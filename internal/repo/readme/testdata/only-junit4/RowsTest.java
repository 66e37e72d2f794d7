import junitparams.*;
import org.junit.*;

@org.junit.runner.RunWith(zoobreak.SimulatedRunner.class)
@zoobreak.SimulatedRunner.Delegate(JUnitParamsRunner.class)
@zoobreak.Simulated(seeds = 1)
public class RowsTest {
    @Test
    @Parameters({"1, 2", "3, 3"})
    @junitparams.naming.TestCaseName("{0} is {1}")
    public void failsInOneRow(int a, int b) { Assert.assertEquals(a, b); }

    @Test
    public void passesWithoutRows() {}
}

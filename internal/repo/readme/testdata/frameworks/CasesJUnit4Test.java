import org.junit.*;
import org.junit.runners.Parameterized;

@org.junit.runner.RunWith(zoobreak.SimulatedRunner.class)
@zoobreak.SimulatedRunner.Delegate(Parameterized.class)
@zoobreak.Simulated(seeds = 1)
public class CasesJUnit4Test {
    static int calls;

    @Parameterized.Parameter public int number;

    @Parameterized.Parameters(name = "{0}")
    public static Object[] numbers() { return new Object[] {1, 2}; }

    @Test
    public void passesInAnUndeclaredOrder() { Assert.assertEquals(number, ++calls); }

    @AfterClass
    public static void allHaveRun() {
        new Where();
        Assert.assertEquals(2, calls);
    }
}

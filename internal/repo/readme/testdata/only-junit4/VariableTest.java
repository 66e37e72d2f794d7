import org.junit.*;
import org.junit.runners.Parameterized;

/** Only the build has the variable. */
@org.junit.runner.RunWith(zoobreak.SimulatedRunner.class)
@zoobreak.SimulatedRunner.Delegate(Parameterized.class)
@zoobreak.Simulated(seeds = 1)
public class VariableTest {
    @Parameterized.Parameter public String mode;

    @Parameterized.Parameters
    public static Object[] modes() { return new Object[] {System.getenv().getOrDefault("MODE", "good")}; }

    @Test
    public void failsInTheModeOfTheBuild() { Assert.assertEquals("good", mode); }
}

import java.util.*;
import org.junit.*;
import org.junit.runners.Parameterized;

/** Each JVM must keep its own argument, which is random and has no digit. */
@org.junit.runner.RunWith(zoobreak.SimulatedRunner.class)
@zoobreak.SimulatedRunner.Delegate(Parameterized.class)
@zoobreak.Simulated(seeds = 1)
public class RandomTest {
    static final String NAME = UUID.randomUUID().toString().replaceAll("[^a-f]", "x");

    @Parameterized.Parameter public Object argument;

    @Parameterized.Parameters
    public static Object[] arguments() { return new Object[] {NAME}; }

    @Test
    public void passesWithItsOwnName() { Assert.assertEquals(NAME, argument); }
}

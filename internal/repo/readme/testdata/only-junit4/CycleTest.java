import java.util.*;
import org.junit.*;
import org.junit.runners.Parameterized;

/** The text of its argument overflows the stack. */
@org.junit.runner.RunWith(zoobreak.SimulatedRunner.class)
@zoobreak.SimulatedRunner.Delegate(Parameterized.class)
@zoobreak.Simulated(seeds = 1)
public class CycleTest {
    @Parameterized.Parameter public List<?> parent;

    @Parameterized.Parameters
    public static Object[] parents() {
        List<Object> parent = new ArrayList<>();
        parent.add(Collections.singletonList(parent));
        return new Object[] {parent};
    }

    @Test
    public void passesWithoutAText() { Assert.assertEquals(1, parent.size()); }
}

@org.junit.runner.RunWith(zoobreak.SimulatedRunner.class)
@zoobreak.Simulated(seeds = 1)
public class OldJUnit4Test extends junit.framework.TestCase {
    public void test_failsInJUnit3() {
        new Where();
        assertEquals(1, 2);
    }
}

import org.junit.*;

@org.junit.runner.RunWith(zoobreak.SimulatedRunner.class)
@zoobreak.Simulated(seeds = 1)
public class PlainJUnit4Test {
    static final Where LOADED = new Where();

    @Test(expected = IllegalStateException.class, timeout = 60_000)
    public void passesByThrowing() { throw new IllegalStateException(); }

    @Test
    public void skipsByAssumption() { Assume.assumeTrue(false); }

    @Test @Ignore
    public void skipsByAnnotation() { Assert.fail(); }
}

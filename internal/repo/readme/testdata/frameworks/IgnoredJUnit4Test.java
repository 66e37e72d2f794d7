@zoobreak.Simulated
public class IgnoredJUnit4Test {
    @org.junit.Test
    public void passesWithAWarning() {}
}

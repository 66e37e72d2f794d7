import org.testng.Assert;
import org.testng.annotations.*;

@zoobreak.Simulated(seeds = 1)
@Test
public class GroupsTestNgTest {
    @BeforeMethod
    public void setUp() { new Where(); }

    @Test(groups = "first")
    public void failsFirst() { Assert.assertEquals(1, 2); }

    @Test(dependsOnGroups = "first")
    public void skipsAfterAFailure() {}

    public void skipsByException() { throw new org.testng.SkipException("no database"); }

    @Test(enabled = false)
    public void neverRuns() { Assert.fail(); }
}

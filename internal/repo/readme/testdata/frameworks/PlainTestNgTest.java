import org.testng.Assert;
import org.testng.annotations.*;

@zoobreak.Simulated(seeds = 1)
public class PlainTestNgTest {
    static final Where LOADED = new Where();

    private int sum;

    @BeforeSuite
    public void start() { sum = 10; }

    @DataProvider
    public Object[][] rows() { return new Object[][] {{1}, {2}}; }

    @Test(dataProvider = "rows", expectedExceptions = IllegalStateException.class)
    public void passesByThrowing(int row) {
        sum += row;
        throw new IllegalStateException();
    }

    @Test(dependsOnMethods = "passesByThrowing", timeOut = 60_000)
    public void passesAfterIt() { Assert.assertEquals(sum, 13); }
}

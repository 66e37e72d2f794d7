package shop;

import static org.testng.Assert.assertEquals;

import org.testng.annotations.Test;
import zoobreak.Simulated;

@Simulated(seeds = 2, threads = false, settings = "with=lost-replies")
public class OrdersTest {
    @Test
    public void placesOneOrder() throws Exception {
        assertEquals(Orders.placeAndCount(), 1);
    }
}

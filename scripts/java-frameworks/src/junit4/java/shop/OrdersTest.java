package shop;

import static org.junit.Assert.assertEquals;

import org.junit.Test;
import org.junit.runner.RunWith;
import zoobreak.Simulated;
import zoobreak.SimulatedRunner;

@RunWith(SimulatedRunner.class)
@Simulated(seeds = 2, threads = false, settings = "with=lost-replies")
public class OrdersTest {
    @Test
    public void placesOneOrder() throws Exception {
        assertEquals(1, Orders.placeAndCount());
    }
}

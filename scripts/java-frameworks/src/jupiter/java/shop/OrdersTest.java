package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import zoobreak.Simulated;

@Simulated(seeds = 2, threads = false, settings = "with=lost-replies")
public class OrdersTest {
    @Test
    public void placesOneOrder() throws Exception {
        assertEquals(1, Orders.placeAndCount());
    }
}

package shop;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zoobreak.Simulated;

@Simulated(env = "JAVA_TOOL_OPTIONS=-Xshare:auto")
class ExistingTest {
    /** Only the simulator has this variable. */
    private final String host = System.getenv("ZOOBREAK_HOST").trim();

    @Test
    @Timeout(1)
    void waitsForItsThread() throws Exception {
        assertNotNull(CompletableFuture.supplyAsync(() -> host).get());
    }
}

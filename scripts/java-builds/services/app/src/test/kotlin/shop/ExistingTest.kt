package shop

import java.util.concurrent.CompletableFuture
import org.junit.jupiter.api.Assertions.assertNotNull
import org.junit.jupiter.api.Test
import zoobreak.Simulated

@Simulated(env = ["JAVA_TOOL_OPTIONS=-Xshare:auto"])
class ExistingTest {
    /** Only the simulator has this variable. */
    private val host = System.getenv("ZOOBREAK_HOST")!!

    @Test
    fun waitsForItsThread() {
        assertNotNull(CompletableFuture.supplyAsync { host }.get())
    }
}

import java.net.ServerSocket;
import org.junit.*;
import org.junit.runners.Parameterized;

@org.junit.runner.RunWith(zoobreak.SimulatedRunner.class)
@zoobreak.SimulatedRunner.Delegate(Parameterized.class)
@zoobreak.Simulated(seeds = 1)
public class PortTest {
    static ServerSocket server;

    @Parameterized.Parameter public int port;

    @Parameterized.Parameters
    public static Object[] ports() throws Exception {
        server = new ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress());
        return new Object[] {server.getLocalPort()};
    }

    @Test
    public void passesWithItsOwnServer() { Assert.assertEquals(server.getLocalPort(), port); }
}

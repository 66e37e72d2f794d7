import static org.junit.jupiter.api.Assertions.*;

import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;
import org.mockito.*;

@zoobreak.Simulated(seeds = 1)
@ExtendWith(org.mockito.junit.jupiter.MockitoExtension.class)
class MocksJupiterTest {
    static class Service {
        Service(Runnable task) { new Where(); }
    }

    static class MustThrow implements InvocationInterceptor {
        public void interceptTestMethod(Invocation<Void> test, ReflectiveInvocationContext<java.lang.reflect.Method> call, ExtensionContext context) {
            assertThrows(IllegalStateException.class, test::proceed);
        }
    }

    @Mock Runnable task;
    @Spy Service spied = new Service(null);
    @InjectMocks Service service;

    @Test @ExtendWith(MustThrow.class)
    void passesByThrowing() { throw new IllegalStateException(); }

    static List<String> hosts() throws Exception { return List.of(java.net.InetAddress.getLocalHost().getHostName()); }

    @ParameterizedTest @MethodSource("hosts")
    void passesWithItsOwnHost(String host, @Mock List<String> mock) throws Exception {
        assertEquals(hosts().get(0), host);
        Mockito.verifyNoInteractions(mock, spied);
    }
}

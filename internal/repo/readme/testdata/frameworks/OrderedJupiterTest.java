import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.*;

@zoobreak.Simulated(seeds = 1)
@ExtendWith(OrderedJupiterTest.Server.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OrderedJupiterTest {
    static int calls;

    static class Server implements BeforeAllCallback, BeforeEachCallback, ParameterResolver {
        public void beforeAll(ExtensionContext context) { new Where(); }
        public void beforeEach(ExtensionContext context) { new Where(); }
        public boolean supportsParameter(ParameterContext p, ExtensionContext context) { return p.getParameter().getType() == Where.class; }
        public Object resolveParameter(ParameterContext p, ExtensionContext context) { return new Where(); }
    }

    OrderedJupiterTest(Where injected) {}

    @Test @Order(1)
    void passesFirst() { calls++; }

    @Test @Order(2)
    void failsAfterTheFirst() { assertEquals(0, calls); }
}

package zoobreak;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Keeps Spring from starting Mockito in a test that has no mocks. Its listeners ask Mockito about each bean, after the application
 * has connected, and so after the snapshot. That takes seconds in each run, and Mockito's agent ends the use of the class-data archive.
 */
final class MockResets {
    private static final List<String> LISTENERS = Arrays.asList(
        "org.springframework.boot.test.mock.mockito.ResetMocksTestExecutionListener",
        "org.springframework.test.context.bean.override.mockito.MockitoResetTestExecutionListener");

    private MockResets() {}

    /** Returns any other listener as it is. These do nothing but reset mocks, so they need no call until there can be one. */
    static Object onlyWithMocks(Object listener, Class<?> face) {
        return LISTENERS.contains(listener.getClass().getName()) ? calledIf(MockResets::mayHaveMocks, listener, face) : listener;
    }

    /** No mock is made without a class of this package, and asking for the package loads none. */
    @SuppressWarnings("deprecation") // Java 8 has no other way
    private static boolean mayHaveMocks() { return Package.getPackage("org.mockito.internal.configuration.plugins") != null; }

    static Object calledIf(BooleanSupplier isNeeded, Object listener, Class<?> face) {
        return Proxy.newProxyInstance(face.getClassLoader(), new Class<?>[] {face}, (proxy, method, arguments) -> {
            try {
                return method.getReturnType() != void.class || isNeeded.getAsBoolean() ? method.invoke(listener, arguments) : null;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}

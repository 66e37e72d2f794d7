package zoobreak;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Keeps Spring from starting a test's application in the build's JVM, where it would dial real addresses for as long as the hunt.
 * Spring's extension does all through a manager in JUnit's store, so a hunt puts one there that does nothing.
 */
final class Spring {
    private static final String PACKAGE = "org.springframework.test.context.";
    private static final String PARALLEL = "junit.jupiter.execution.parallel.enabled";

    private Spring() {}

    /** Takes the context of a hunt's method or class, before any instance is made. Returns what gives other tests their managers back. */
    static Runnable keepFromStarting(ExtensionContext hunt) {
        List<ExtensionContext> classes = new ArrayList<>();
        boolean isMethod = hunt.getTestMethod().isPresent();
        for (ExtensionContext above = isMethod ? hunt.getParent().get() : hunt; above.getTestClass().isPresent(); above = above.getParent().get()) {
            classes.add(above);
        }
        try {
            Class<?> extension = Class.forName(PACKAGE + "junit.jupiter.SpringExtension", false, hunt.getRequiredTestClass().getClassLoader());
            return replaceManagers(hunt.getRoot().getStore(Namespace.create(extension)), classes);
        } catch (ClassNotFoundException withoutSpring) {
            return () -> {};
        } catch (ReflectiveOperationException e) {
            warn(hunt, "zoobreak does not know this version of Spring (" + e + ")");
            return () -> {};
        }
    }

    /** Is called in a simulated JVM, before the test's instance is made. See {@link MockResets}. */
    @SuppressWarnings("unchecked")
    static void spareMockito(ExtensionContext context, Class<?> testClass) {
        try {
            Class<?> extension = Class.forName(PACKAGE + "junit.jupiter.SpringExtension", false, testClass.getClassLoader());
            Class<?> face = Class.forName(PACKAGE + "TestExecutionListener", false, testClass.getClassLoader());
            Object manager = context.getRoot().getStore(Namespace.create(extension)).get(testClass);
            if (manager != null) {
                List<Object> listeners = (List<Object>) manager.getClass().getMethod("getTestExecutionListeners").invoke(manager);
                listeners.replaceAll(listener -> MockResets.onlyWithMocks(listener, face));
            }
        } catch (ReflectiveOperationException | UnsupportedOperationException | LinkageError withoutKnownSpring) {
            // The test is at worst slower.
        }
    }

    private static Runnable replaceManagers(Store store, List<ExtensionContext> classes) throws ReflectiveOperationException {
        Class<?> outermost = classes.get(classes.size() - 1).getRequiredTestClass();
        boolean hasOtherTests = !AnnotationSupport.isAnnotated(outermost, Simulated.class) && !Hunts.areAllTests(outermost);
        Map<Class<?>, Object> replaced = new HashMap<>();
        for (ExtensionContext context : classes) {
            Class<?> type = context.getRequiredTestClass();
            Object manager = store.get(type);
            if (manager == null && AnnotationSupport.isAnnotated(outermost, Simulated.class)) { // Spring's extension may come after ours
                store.put(type, idleManager(type));
            }
            if (manager == null || replaced.containsKey(type)) {
                continue;
            }
            if (hasStarted(manager)) { // usually for an ordinary test
                if (context.getTestInstance().isPresent()) {
                    warn(context, "remove @TestInstance(PER_CLASS), which starts it before any hunt");
                }
            } else if (hasOtherTests && context.getConfigurationParameter(PARALLEL, Boolean::valueOf).orElse(false)) {
                warn(context, "move its hunts into a class of their own, since its other tests run in parallel");
            } else {
                replaced.put(type, manager);
                store.put(type, idleManager(type));
            }
        }
        return hasOtherTests ? () -> replaced.forEach(store::put) : () -> {}; // without them, another hunt may be running now
    }

    private static Object idleManager(Class<?> type) throws ReflectiveOperationException {
        Class<?> bootstrapper = Class.forName(PACKAGE + "TestContextBootstrapper", false, type.getClassLoader());
        Class<?> manager = Class.forName(PACKAGE + "TestContextManager", false, type.getClassLoader());
        return manager.getConstructor(bootstrapper).newInstance(idle(bootstrapper, type));
    }

    private static boolean hasStarted(Object manager) throws ReflectiveOperationException {
        Method getContext = manager.getClass().getMethod("getTestContext");
        return (Boolean) getContext.getReturnType().getMethod("hasApplicationContext").invoke(getContext.invoke(manager));
    }

    private static void warn(ExtensionContext context, String remedy) {
        Build.warn("test-differs",
            "Spring also runs the application of " + context.getRequiredTestClass().getSimpleName() + " outside the simulator; " + remedy);
    }

    /** Implements one of Spring's interfaces. It has no listeners, and each bean that a parameter asks for is null. */
    private static Object idle(Class<?> face, Class<?> testClass) {
        return Proxy.newProxyInstance(face.getClassLoader(), new Class<?>[] {face}, (proxy, method, arguments) -> {
            switch (method.getName()) {
                case "buildTestContext":
                case "getApplicationContext":
                case "getAutowireCapableBeanFactory":
                    return idle(method.getReturnType(), testClass);
                case "getTestExecutionListeners":
                    return Collections.emptyList();
                case "getTestClass":
                    return testClass;
                case "resolveDependency":
                    return zero((Class<?>) arguments[0].getClass().getMethod("getDependencyType").invoke(arguments[0]));
                default:
                    return zero(method.getReturnType());
            }
        });
    }

    static Object zero(Class<?> type) { return type == void.class ? null : Array.get(Array.newInstance(type, 1), 0); }
}

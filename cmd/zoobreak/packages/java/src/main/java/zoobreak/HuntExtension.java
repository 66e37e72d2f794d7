package zoobreak;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** In the build's JVM, it runs a hunt in place of a {@link ZoobreakTest}. In a simulated JVM, it lets the test run. Each method has its own. */
final class HuntExtension implements TestTemplateInvocationContextProvider, InvocationInterceptor, ParameterResolver, BeforeEachCallback {
    /** A test with this value does not state its number of clients, and gets three. */
    static final int DEFAULT_CLIENTS = 0;
    static final String JUPITER = "org.junit.jupiter.engine.JupiterTestEngine";

    private final SimulatedCase simulated = SimulatedCase.ofThisJvm();
    /** The folders of plans of the cases that have run. */
    private final Set<Path> folders = ConcurrentHashMap.newKeySet();
    private volatile Map<String, Object> constructorArguments = Collections.emptyMap();

    /** JUnit asks this before it makes any instance for the method, and no other call to this extension comes so early. */
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        if (simulated == null) {
            Runnable restoreSpring = bodyRunsHere(context) ? () -> {} : Spring.keepFromStarting(context);
            context.getStore(Namespace.create(this)).put(this, (AtEnd) () -> {
                restoreSpring.run();
                HuntedCase.warnOfUnusedCases(context, folders);
            });
        }
        return !hasCases(context.getRequiredTestMethod());
    }

    /** Its type is not Jupiter's, so that a caller can be verified where Jupiter is missing. */
    static RuntimeException mistake(String message) { return new ExtensionConfigurationException(message); }

    /** Another template, such as a parameterized test, provides the cases if there is one. */
    static boolean hasCases(Method test) {
        return Arrays.stream(test.getAnnotations()).map(annotation -> annotation.annotationType())
            .filter(type -> type != ZoobreakTest.class && !AnnotationSupport.isAnnotated(type, ZoobreakTest.class))
            .anyMatch(type -> AnnotationSupport.isAnnotated(type, TestTemplate.class));
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        return Stream.of(new TestTemplateInvocationContext() {
            @Override
            public String getDisplayName(int invocationIndex) {
                return context.getDisplayName();
            }
        });
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Client.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return simulated == null ? Client.ABSENT : simulated.client;
    }

    /**
     * JUnit needs an instance even though the method does not run here. Fields that need the simulated ensemble cannot be
     * initialized, so a blank instance will do. A constructor that is simply broken fails again in the simulator.
     */
    @Override
    public <T> T interceptTestClassConstructor(Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> call, ExtensionContext context)
            throws Throwable {
        if (CaseArguments.isInParameterizedClass(context)) {
            constructorArguments = CaseArguments.ofCall(call.getExecutable(), call.getArguments());
        }
        if (simulated != null) {
            Spring.spareMockito(context, call.getTargetClass());
            return simulated.construct(invocation, call, constructorArguments);
        }
        try {
            return invocation.proceed();
        } catch (Exception | AssertionError e) {
            if (Hunts.in(call.getTargetClass()).anyMatch(hunt -> !hunt.scenario().isEmpty())) { // such a test runs here, on this instance
                throw e;
            }
            return Blank.of(call.getExecutable().getDeclaringClass());
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IllegalAccessException {
        if (simulated != null) {
            simulated.correctFields(context);
        }
    }

    @Override
    public void interceptBeforeEachMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        proceedIfBodyRunsHere(invocation, context);
    }

    @Override
    public void interceptAfterEachMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        proceedIfBodyRunsHere(invocation, context);
    }

    @Override
    public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        if (simulated != null) {
            simulated.call(invocation, call, context);
            return;
        }
        HuntedCase test = new HuntedCase(context, call.getArguments(), constructorArguments);
        folders.add(test.plans());
        new AnnotatedHunt(test, AnnotatedHunt.optionsOf(context)).run();
        proceedIfBodyRunsHere(invocation, context);
    }

    @Override
    public void interceptTestMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        String name = call.getExecutable().getName();
        throw new ExtensionConfigurationException("zoobreak: @ZoobreakTest takes the place of @Test; remove @Test from " + name);
    }

    private boolean bodyRunsHere(ExtensionContext context) {
        return simulated != null || !AnnotatedHunt.optionsOf(context).scenario().isEmpty();
    }

    private void proceedIfBodyRunsHere(Invocation<Void> invocation, ExtensionContext context) throws Throwable {
        if (bodyRunsHere(context)) {
            invocation.proceed();
        } else {
            invocation.skip();
        }
    }

    /** JUnit closes it after the method's last case: before 5.13 by the first of these interfaces, and since then by the second. */
    interface AtEnd extends Store.CloseableResource, AutoCloseable {
        @Override
        void close();
    }
}

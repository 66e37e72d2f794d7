package zoobreak;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** In the build's JVM, it runs a hunt in place of a {@link ZoobreakTest}. In a simulated JVM, it lets the test run. */
final class HuntExtension implements TestTemplateInvocationContextProvider, InvocationInterceptor, ParameterResolver {
    static final int DEFAULT_CLIENTS = 3;
    static final String JUPITER = "org.junit.jupiter.engine.JupiterTestEngine";

    private static volatile Client client = Client.ABSENT;

    static void simulate(Client simulated) {
        client = simulated;
    }

    /** Another template, such as a parameterized test, provides the cases if there is one. */
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return Arrays.stream(context.getRequiredTestMethod().getAnnotations()).map(annotation -> annotation.annotationType())
            .filter(type -> type != ZoobreakTest.class && !AnnotationSupport.isAnnotated(type, ZoobreakTest.class))
            .noneMatch(type -> AnnotationSupport.isAnnotated(type, TestTemplate.class));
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
        return client;
    }

    /**
     * JUnit needs an instance even though the method does not run here. Fields that need the simulated ensemble cannot be
     * initialized, so a blank instance will do. A constructor that is simply broken fails again in the simulator.
     */
    @Override
    public <T> T interceptTestClassConstructor(Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> call, ExtensionContext context)
            throws Throwable {
        try {
            return invocation.proceed();
        } catch (Exception e) {
            if (client != Client.ABSENT || usesFields(call.getTargetClass())) {
                throw e;
            }
            return blank(call.getExecutable().getDeclaringClass());
        }
    }

    /** The body of a test with a scenario file runs in the build's JVM, on this instance. */
    private static boolean usesFields(Class<?> type) {
        return UnusedProperties.hunts(type).anyMatch(hunt -> !hunt.scenario().isEmpty());
    }

    private static <T> T blank(Class<T> type) throws ReflectiveOperationException {
        Field unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        unsafe.setAccessible(true);
        return type.cast(unsafe.getType().getMethod("allocateInstance", Class.class).invoke(unsafe.get(null), type));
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
        if (client == Client.ABSENT) {
            new AnnotatedHunt(context, call.getArguments()).run();
        }
        proceedIfBodyRunsHere(invocation, context);
    }

    @Override
    public void interceptTestMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        String name = call.getExecutable().getName();
        throw new ExtensionConfigurationException("zoobreak: @ZoobreakTest takes the place of @Test; remove @Test from " + name);
    }

    private static void proceedIfBodyRunsHere(Invocation<Void> invocation, ExtensionContext context) throws Throwable {
        if (client != Client.ABSENT || !AnnotatedHunt.optionsOf(context).scenario().isEmpty()) {
            invocation.proceed();
        } else {
            invocation.skip();
        }
    }
}

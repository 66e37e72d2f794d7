package zoobreak;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Keeps the other extensions of a {@link Simulated} test from acting in the build's JVM, where they would start servers, spy on
 * blank fields, or expect an exception. They still decide which tests exist and run.
 *
 * <p>Jupiter has no API for this, so each extension is wrapped in Jupiter's own registry. A context leads to its registry since
 * JUnit 5.11, and to that of its parent since 5.9.
 */
final class MutedExtensions implements InvocationHandler {
    /** Stands for an argument that an extension resolves only in the simulator. */
    static final Object UNRESOLVED = new Object();

    private static final Namespace STORE = Namespace.create(MutedExtensions.class);
    private static final String API = "org.junit.jupiter.api.extension.";
    private static final String OF_CLASS = "(before|after)(All|ClassTemplateInvocation)";
    private static final String OF_INSTANCE = "(preConstruct|postProcess|preDestroy)TestInstance";
    private static final String OF_TEST = "(before|after)(Each|TestExecution)";

    private final Object extension;

    private MutedExtensions(Object extension) { this.extension = extension; }

    static synchronized void mute(ExtensionContext context) {
        boolean reached = false;
        try {
            Object registry = Fields.read(ExtensionContext.class.getMethod("getExecutableInvoker").invoke(context), "extensionRegistry");
            for (; registry != null; registry = parentOf(registry)) {
                reached |= wrapAll(registry);
            }
        } catch (ReflectiveOperationException | RuntimeException otherJUnit) {
            reached = false;
        }
        Class<?> type = context.getRequiredTestClass();
        boolean runOutside = reached ? hasProviders(type) && hasOthers(type, BeforeAllCallback.class) : hasOthers(type, Extension.class);
        if (runOutside && !context.getTestMethod().isPresent()) {
            Build.warn("test-differs", "the extensions of " + type.getSimpleName() + " also run outside the simulator; "
                + (reached ? "its providers or conditions may need them" : "to prevent that, use JUnit 5.11 to 6 on the class path"));
        }
    }

    /** Later versions copy the extensions of the parent, and have no link to it. */
    private static Object parentOf(Object registry) throws ReflectiveOperationException {
        try {
            return Fields.read(registry, "parent");
        } catch (NoSuchFieldException e) {
            return null;
        }
    }

    /** Reports whether the registry has our own extension, and so those beside it. JUnit is iterating, so the list keeps its size. */
    @SuppressWarnings("unchecked")
    private static boolean wrapAll(Object registry) throws ReflectiveOperationException {
        List<Object> entries = (List<Object>) Fields.read(registry, "registeredExtensions");
        boolean hasOurs = false;
        for (int i = 0; i < entries.size(); i++) {
            Object entry = entries.get(i);
            Object extension = entry instanceof Extension ? entry : ((Optional<?>) ofEntry(registry, "getExtension").invoke(entry)).orElse(null);
            hasOurs |= extension instanceof SimulatedExtension;
            if (extension != null && isForeign(extension)) {
                entries.set(i, entry == extension ? wrap(extension) : ofEntry(registry, "of", Extension.class).invoke(null, wrap(extension)));
            }
        }
        return hasOurs;
    }

    private static Method ofEntry(Object registry, String name, Class<?>... parameters) throws ReflectiveOperationException {
        Class<?> entry = Class.forName(registry.getClass().getName() + "$Entry", false, registry.getClass().getClassLoader());
        Method method = entry.getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    private static boolean isForeign(Object extension) {
        boolean isWrapped = Proxy.isProxyClass(extension.getClass()) && Proxy.getInvocationHandler(extension) instanceof MutedExtensions;
        return !isWrapped && !extension.getClass().getName().matches("(zoobreak|org\\.junit\\.jupiter\\.(api|engine|params))\\..*");
    }

    private static boolean hasOthers(Class<?> type, Class<? extends Extension> kind) {
        Stream<Class<?>> ofFields = AnnotationSupport.findAnnotatedFields(type, RegisterExtension.class).stream()
            .filter(field -> Modifier.isStatic(field.getModifiers())).map(Field::getType);
        Stream<Class<?>> named = AnnotationSupport.findRepeatableAnnotations(type, ExtendWith.class).stream()
            .flatMap(with -> Stream.<Class<?>>of(with.value())).filter(each -> !each.getName().matches("(zoobreak|org\\.springframework)\\..*"));
        return Stream.concat(ofFields, named).anyMatch(kind::isAssignableFrom);
    }

    private static Object wrap(Object extension) {
        Class<?>[] faces = TestName.hierarchy(extension.getClass()).filter(type -> type.isInterface() && type.getName().startsWith(API))
            .distinct().toArray(Class<?>[]::new);
        return Proxy.newProxyInstance(Extension.class.getClassLoader(), faces, new MutedExtensions(extension));
    }

    /** Returns the arguments of a call, with {@link #UNRESOLVED} in the places of muted extensions. */
    static List<Object> arguments(ReflectiveInvocationContext<?> call, ExtensionContext context) {
        Parameter[] parameters = call.getExecutable().getParameters();
        List<Object> values = call.getArguments();
        return IntStream.range(0, values.size()).mapToObj(i -> context.getStore(STORE).getOrDefault(parameters[i], Object.class, values.get(i)))
            .collect(Collectors.toList());
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        ExtensionContext context = Stream.of(arguments == null ? new Object[0] : arguments).filter(ExtensionContext.class::isInstance)
            .map(ExtensionContext.class::cast).findFirst().orElse(null);
        if (context == null || !SimulatedExtension.optionsOf(context).isPresent()) { // other tests share a registry
            return call(method, arguments);
        } else if (name.startsWith("intercept")) {
            return ((InvocationInterceptor.Invocation<?>) arguments[0]).proceed();
        } else if (name.equals("resolveParameter")) {
            return resolve((ParameterContext) arguments[0], context);
        }
        return isMuted(name, context) ? null : call(method, arguments);
    }

    private Object call(Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(extension, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static boolean isMuted(String callback, ExtensionContext context) {
        if (callback.matches(OF_INSTANCE)) {
            return !needsInstance(context);
        }
        return callback.matches(OF_TEST) || callback.matches(OF_CLASS) && !hasProviders(context.getRequiredTestClass());
    }

    /** A provider or a condition of the user's runs here, and may ask an extension for what that has started. */
    private static boolean hasProviders(Class<?> type) {
        return Hunts.withNested(type).stream().flatMap(Hunts::allTests).flatMap(test -> Stream.of(test.getAnnotations()))
            .map(annotation -> annotation.annotationType().getSimpleName())
            .anyMatch(name -> name.matches("(Method|Field|Arguments)Sources?|TestTemplate|(En|Dis)abledIf"));
    }

    private static boolean needsInstance(ExtensionContext context) {
        return context.getTestInstanceLifecycle().orElse(null) == Lifecycle.PER_CLASS && hasProviders(context.getRequiredTestClass());
    }

    private Object resolve(ParameterContext parameter, ExtensionContext context) {
        Executable called = parameter.getDeclaringExecutable();
        ParameterResolver resolver = (ParameterResolver) extension;
        boolean runsHere = called instanceof Method ? !isSkipped((Method) called)
            : SimulatedExtension.providersMayNeedInstance(called.getDeclaringClass(), context);
        if (runsHere) {
            return resolver.resolveParameter(parameter, context);
        }
        if (called instanceof Method && HuntExtension.hasCases((Method) called) && mayNameCase(parameter.getParameter().getType())) {
            try {
                return resolver.resolveParameter(parameter, context);
            } catch (RuntimeException e) {
                // It needs what a muted callback prepares.
            }
        }
        context.getStore(STORE).put(parameter.getParameter(), UNRESOLVED);
        return Spring.zero(parameter.getParameter().getType());
    }

    private static boolean isSkipped(Method method) {
        return Stream.of(Testable.class, BeforeAll.class, BeforeEach.class, AfterEach.class, AfterAll.class)
            .anyMatch(annotation -> AnnotationSupport.isAnnotated(method, annotation));
    }

    /** The folder of a case's plans is named after such arguments. */
    private static boolean mayNameCase(Class<?> type) {
        return type.isPrimitive() || type.isEnum() || type.getName().matches("java\\.(lang|time)\\.\\w+");
    }
}

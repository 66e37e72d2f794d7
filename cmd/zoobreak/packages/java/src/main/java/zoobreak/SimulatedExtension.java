package zoobreak;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** In the build's JVM, it skips all methods of a {@link Simulated} class, and hunts each test. In a simulated JVM, it lets them run. */
final class SimulatedExtension implements InvocationInterceptor, BeforeEachCallback, AfterTestExecutionCallback {
    private static final Namespace STORE = Namespace.create(SimulatedExtension.class);

    private final SimulatedCase simulated = SimulatedCase.ofThisJvm();
    /** JUnit makes an instance on the thread that then calls its test. */
    private final ThreadLocal<Map<String, Object>> constructorArguments = ThreadLocal.withInitial(Collections::emptyMap);

    @Override
    public <T> T interceptTestClassConstructor(Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> call, ExtensionContext context)
            throws Throwable {
        if (CaseArguments.isInParameterizedClass(context)) {
            constructorArguments.set(CaseArguments.ofCall(call.getExecutable(), call.getArguments()));
        }
        if (simulated != null) {
            return simulated.construct(invocation, call, constructorArguments.get());
        }
        Class<T> type = call.getExecutable().getDeclaringClass();
        if (AnnotationSupport.isAnnotated(type, Simulated.class)) { // any other class has tests that need the application here
            Spring.keepFromStarting(context);
        }
        if (providersMayNeedInstance(type, context)) {
            return invocation.proceed();
        }
        invocation.skip();
        return Blank.of(type);
    }

    private static boolean providersMayNeedInstance(Class<?> type, ExtensionContext context) {
        return context.getTestInstanceLifecycle().orElse(null) == Lifecycle.PER_CLASS && Hunts.allTests(type).anyMatch(HuntExtension::hasCases);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IllegalAccessException, InterruptedException {
        Method test = context.getRequiredTestMethod();
        if (AnnotationSupport.isAnnotated(test, ZoobreakTest.class)) {
            throw new ExtensionConfigurationException("zoobreak: move " + test.getName() + ", a @ZoobreakTest, into a class without @Simulated");
        }
        if (simulated != null) {
            simulated.correctFields(context);
            Zoobreak.reachable("the test begins"); // from here on, a failure is no set-up error
            Thread.sleep(1); // seeds share the start-up until time passes
        }
    }

    @Override
    public void interceptBeforeAllMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        proceedInSimulator(invocation);
    }

    @Override
    public void interceptBeforeEachMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        proceedInSimulator(invocation);
    }

    @Override
    public void interceptAfterEachMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        proceedInSimulator(invocation);
    }

    @Override
    public void interceptAfterAllMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        proceedInSimulator(invocation);
    }

    @Override
    public void interceptTestMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        callOrDefer(invocation, call, context);
    }

    @Override
    public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        callOrDefer(invocation, call, context);
    }

    /** All tests of a factory are one hunt, because they exist only once it has run. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> T interceptTestFactoryMethod(Invocation<T> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        T tests = callOrDefer(invocation, call, context);
        return simulated == null ? (T) Stream.empty() : tests;
    }

    /** The hunt runs here, where a {@code @Timeout} that was chosen for one run no longer applies. */
    @Override
    public void afterTestExecution(ExtensionContext context) throws Exception {
        HuntedCase test = context.getStore(STORE).remove(HuntedCase.class, HuntedCase.class);
        if (test == null) {
            return;
        }
        Simulated options = optionsOf(context);
        HuntCommand hunt = test.command(options.env());
        Handover handover = test.handover(options.env());
        handover.putExistingTest();
        test.addProgram(hunt, handover, options.env());
        hunt.seeds(options.seeds());
        hunt.flags("--no-ensemble");
        hunt.set("with", options.threads() ? "threads" : "");
        hunt.set("strict", options.strict() ? "true" : "");
        hunt.settings(options.settings());
        hunt.set("time-limit", options.timeLimit());
        hunt.set("packages", String.join(",", options.packages()));
        if (HuntExtension.hasCases(context.getRequiredTestMethod())) {
            ExtensionContext method = context.getParent().get();
            method.getStore(STORE).getOrComputeIfAbsent(Cases.class, key -> new Cases(method), Cases.class).folders.add(test.plans());
        }
        test.execute(hunt, options.flags());
    }

    private static Simulated optionsOf(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), Simulated.class).orElseGet(() -> optionsOf(context.getParent().get()));
    }

    private void proceedInSimulator(Invocation<Void> invocation) throws Throwable {
        if (simulated == null) {
            invocation.skip();
        } else {
            invocation.proceed();
        }
    }

    private <T> T callOrDefer(Invocation<T> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) throws Throwable {
        if (simulated != null) {
            return simulated.call(invocation, call, context);
        }
        invocation.skip();
        context.getStore(STORE).put(HuntedCase.class, new HuntedCase(context, call.getArguments(), constructorArguments.get()));
        return null;
    }

    /** The folders of plans of the cases of one method that have run. */
    private static final class Cases implements HuntExtension.AtEnd {
        private final Set<Path> folders = ConcurrentHashMap.newKeySet();
        private final ExtensionContext method;

        Cases(ExtensionContext method) { this.method = method; }

        @Override
        public void close() { HuntedCase.warnOfUnusedCases(method, folders); }
    }
}

package zoobreak;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;
import zoobreak.ExistingHunt.DeclaredOrder;

/** In the build's JVM, it skips all methods of a {@link Simulated} class, and hunts each test. In a simulated JVM, it lets them run. */
final class SimulatedExtension
        implements ExecutionCondition, InvocationInterceptor, BeforeAllCallback, BeforeEachCallback, AfterTestExecutionCallback {
    private static final Namespace STORE = Namespace.create(SimulatedExtension.class);

    private final SimulatedCase simulated = SimulatedCase.ofThisJvm();
    private final SimulatedTest running = SimulatedTest.ofThisJvm();
    /** JUnit makes an instance on the thread that then calls its test. */
    private final ThreadLocal<Map<String, Object>> constructorArguments = ThreadLocal.withInitial(Collections::emptyMap);

    /** JUnit asks this after it has registered the extensions of a class or a test, and before it calls them. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (simulated == null) {
            MutedExtensions.mute(context);
        }
        return ConditionEvaluationResult.enabled("zoobreak hunts it");
    }

    /** JUnit resolves the parameters of a constructor before it lets an extension skip it. */
    @Override
    public void beforeAll(ExtensionContext context) {
        if (simulated == null) {
            Spring.keepFromStarting(context);
        }
    }

    @Override
    public <T> T interceptTestClassConstructor(Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> call, ExtensionContext context)
            throws Throwable {
        if (CaseArguments.isInParameterizedClass(context)) {
            constructorArguments.set(CaseArguments.ofCall(call.getExecutable(), MutedExtensions.arguments(call, context)));
        }
        if (simulated != null) {
            Spring.spareMockito(context, call.getTargetClass());
            return isCompanion(context) ? invocation.proceed() : simulated.construct(invocation, call, constructorArguments.get());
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

    private boolean isCompanion(ExtensionContext context) { return !JupiterRun.concerns(running, context.getUniqueId()); }

    static boolean providersMayNeedInstance(Class<?> type, ExtensionContext context) {
        return context.getTestInstanceLifecycle().orElse(null) == Lifecycle.PER_CLASS && Hunts.allTests(type).anyMatch(HuntExtension::hasCases);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IllegalAccessException {
        Method test = context.getRequiredTestMethod();
        if (AnnotationSupport.isAnnotated(test, ZoobreakTest.class)) {
            throw new ExtensionConfigurationException("zoobreak: move " + test.getName() + ", a @ZoobreakTest, into a class without @Simulated");
        }
        if (simulated != null && !isCompanion(context)) {
            simulated.correctFields(context);
            running.begin();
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
        if (HuntExtension.hasCases(context.getRequiredTestMethod())) {
            ExtensionContext method = context.getParent().get();
            method.getStore(STORE).getOrComputeIfAbsent(Cases.class, key -> new Cases(method), Cases.class).folders.add(test.plans());
        }
        ExtensionContext outermost = context;
        while (outermost.getParent().flatMap(ExtensionContext::getTestClass).isPresent()) {
            outermost = outermost.getParent().get();
        }
        ExistingHunt ofClass = outermost.getStore(STORE).getOrComputeIfAbsent(ExistingHunt.class, key -> new ExistingHunt(), ExistingHunt.class);
        Result result = ofClass.run(test, optionsOf(context).get(),
            test.nesting.stream().map(SimulatedExtension::orderOf).max(Comparator.naturalOrder()).get());
        if (result.isSkipped()) {
            throw new TestAbortedException(result.headline());
        }
    }

    private static DeclaredOrder orderOf(Class<?> type) {
        Class<?> orderer = AnnotationSupport.findAnnotation(type, TestMethodOrder.class).map(TestMethodOrder::value).orElse(null);
        if (orderer == null || orderer == MethodOrderer.Random.class) {
            return DeclaredOrder.NONE;
        }
        boolean byName = MethodOrderer.MethodName.class.isAssignableFrom(orderer) || orderer == MethodOrderer.DisplayName.class;
        return byName ? DeclaredOrder.ALPHABETICAL : DeclaredOrder.EXPLICIT;
    }

    /** Returns the closest annotation. */
    static Optional<Simulated> optionsOf(ExtensionContext context) {
        Optional<Simulated> own = AnnotationSupport.findAnnotation(context.getElement(), Simulated.class);
        return own.isPresent() ? own : context.getParent().flatMap(SimulatedExtension::optionsOf);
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
            return isCompanion(context) ? invocation.proceed() : callBody(invocation, call, context);
        }
        invocation.skip();
        context.getStore(STORE).put(HuntedCase.class, new HuntedCase(context, MutedExtensions.arguments(call, context), constructorArguments.get()));
        return null;
    }

    private <T> T callBody(Invocation<T> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) throws Throwable {
        running.enterBody();
        try {
            return simulated.call(invocation, call, context);
        } catch (AssertionError e) { // an extension may catch it, and call the method again
            running.forgive(e);
            throw e;
        } finally {
            if (!AnnotationSupport.isAnnotated(call.getExecutable(), TestFactory.class)) { // its tests are still to run
                running.leaveBody();
            }
        }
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

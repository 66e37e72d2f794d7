package zoobreak;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

/** The one case of a test that a simulated JVM runs. It gets the arguments that the case has in the build's JVM. */
final class SimulatedCase {
    private static volatile SimulatedCase running;

    final Client client;

    private final Handover handover;
    private volatile boolean called;

    private SimulatedCase(Client client, Handover handover) {
        this.client = client;
        this.handover = handover;
        handover.putSimulated("ZOOKEEPER", client.connectString());
    }

    static SimulatedCase begin(Client client, Handover handover) {
        running = new SimulatedCase(client, handover);
        return running;
    }

    /** Returns null in the build's JVM. */
    static SimulatedCase ofThisJvm() { return running; }

    /** An extension can skip the method, and JUnit reports a success then too. */
    boolean wasCalled() { return called; }

    <T> T construct(Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> call, Map<String, Object> provided) throws Throwable {
        Map<String, Object> corrections = handover.corrections(provided, new ProcessState(Optional::empty));
        if (corrections.isEmpty()) {
            return invocation.proceed();
        }
        invocation.skip();
        Constructor<T> constructor = call.getExecutable();
        constructor.setAccessible(true);
        try {
            return constructor.newInstance(CaseArguments.corrected(constructor, call.getArguments(), corrections));
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    void correctFields(ExtensionContext context) throws IllegalAccessException {
        List<Object> instances = context.getRequiredTestInstances().getAllInstances();
        Map<String, Object> corrections = handover.corrections(CaseArguments.ofFields(instances), new ProcessState(Optional::empty));
        for (Object instance : instances) {
            for (Field field : CaseArguments.fields(instance.getClass())) {
                field.set(instance, corrections.getOrDefault(CaseArguments.key(field), field.get(instance)));
            }
        }
    }

    <T> T call(Invocation<T> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) throws Throwable {
        T result = callBody(invocation, call, context);
        if (!client.running()) {
            Zoobreak.declare("test-tears-down");
        }
        return result;
    }

    private <T> T callBody(Invocation<T> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) throws Throwable {
        Method method = call.getExecutable();
        Map<String, Object> provided = CaseArguments.ofCall(method, call.getArguments());
        ProcessState state = new ProcessState(() -> CaseArguments.textOfAllCases(context));
        Map<String, Object> corrections = handover.corrections(provided, state);
        handover.requireName(CaseArguments.nameOfCase(context), state);
        called = true;
        if (corrections.isEmpty()) {
            return invocation.proceed();
        } else if (Hunts.isSuspending(method)) { // only JUnit can call it
            throw Handover.mismatch(corrections.values().toString(), provided.values().toString());
        } else {
            invocation.skip();
            ReflectionSupport.invokeMethod(method, call.getTarget().get(), CaseArguments.corrected(method, call.getArguments(), corrections));
            return null;
        }
    }
}

package zoobreak;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testng.IMethodInstance;
import org.testng.IMethodInterceptor;
import org.testng.ITestClass;
import org.testng.ITestContext;
import org.testng.ITestNGMethod;
import org.testng.TestListenerAdapter;
import org.testng.TestRunner;
import org.testng.internal.ConstructorOrMethod;
import org.testng.internal.MethodInstance;

/**
 * Shows a build's interceptors the user's classes and methods in place of their stubs. A stub has the same annotations, but no
 * base class, interfaces or parameters. An interceptor that selects by those would drop its tests, and the build would succeed.
 */
final class TestNgInterceptors extends TestListenerAdapter {
    @Override
    @SuppressWarnings("unchecked")
    public void onStart(ITestContext context) {
        if (Stream.of(context.getAllTestMethods()).noneMatch(test -> TestNgClass.originalOf(test.getRealClass()).isPresent())) {
            return;
        }
        try {
            List<IMethodInterceptor> all = (List<IMethodInterceptor>) Fields.of(TestRunner.class, "m_methodInterceptors").get(context);
            all.replaceAll(each -> Listeners.mayBeNeeded(each.getClass().getName()) ? (tests, same) -> intercept(each, tests, same) : each);
        } catch (ReflectiveOperationException | RuntimeException e) {
            Build.warn("test-differs", "zoobreak does not know this version of TestNG, so an interceptor may drop simulated tests (" + e + ")");
        }
    }

    private static List<IMethodInstance> intercept(IMethodInterceptor interceptor, List<IMethodInstance> tests, ITestContext context) {
        Map<ITestNGMethod, IMethodInstance> stubs = new IdentityHashMap<>();
        List<IMethodInstance> shown = new ArrayList<>();
        for (IMethodInstance test : tests) {
            Optional<Class<?>> type = TestNgClass.originalOf(test.getMethod().getRealClass());
            if (!type.isPresent()) {
                shown.add(test);
                continue;
            }
            for (Method overload : TestNgClass.testsNamed(type.get(), test.getMethod().getMethodName())) {
                ITestNGMethod original = asOriginal(test.getMethod(), type.get(), overload);
                stubs.put(original, test);
                shown.add(new MethodInstance(original));
            }
        }
        return interceptor.intercept(shown, context).stream()
            .map(test -> stubs.getOrDefault(test.getMethod(), test)).distinct().collect(Collectors.toList());
    }

    private static ITestNGMethod asOriginal(ITestNGMethod stub, Class<?> type, Method method) {
        Map<String, Object> answers = new HashMap<>();
        answers.put("getRealClass", type);
        answers.put("getTestClass", overriding(ITestClass.class, stub.getTestClass(), new HashMap<>(answers)));
        answers.put("getConstructorOrMethod", new ConstructorOrMethod(method));
        answers.put("getMethod", method); // of TestNG 6
        answers.put("getParameterTypes", method.getParameterTypes());
        return overriding(ITestNGMethod.class, stub, answers);
    }

    /** Returns a view of an object, in which the named methods have fixed results. */
    private static <T> T overriding(Class<T> kind, T target, Map<String, Object> answers) {
        return kind.cast(Proxy.newProxyInstance(kind.getClassLoader(), new Class<?>[] {kind}, (proxy, question, arguments) -> {
            if (question.getName().equals("equals")) {
                return proxy == arguments[0] || target.equals(arguments[0]);
            }
            try {
                return answers.containsKey(question.getName()) ? answers.get(question.getName()) : question.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }
}

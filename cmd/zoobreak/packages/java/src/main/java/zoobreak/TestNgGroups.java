package zoobreak;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testng.IMethodSelector;
import org.testng.IMethodSelectorContext;
import org.testng.ITestContext;
import org.testng.ITestNGMethod;
import org.testng.TestRunner;
import org.testng.annotations.Test;
import org.testng.internal.ConstructorOrMethod;

/**
 * Keeps the set-up methods that a build's groups leave out from running in the simulator. A build gives its groups as a suite, as
 * an expression or as a selector of its own, so this asks the build's TestNG about each method, and hands over the answers.
 */
final class TestNgGroups {
    private static final String SET_UP = "org\\.testng\\.annotations\\.(Before|After)\\w+";

    private TestNgGroups() {}

    /** Takes the stub's test that is running, and the classes that run in the simulator. */
    static void handOver(ITestContext context, ITestNGMethod running, List<Class<?>> classes, Handover handover) {
        try {
            Object selectors = Fields.of(TestRunner.class, "m_runInfo").get(context);
            Method includes = selectors.getClass().getMethod("includeMethod", ITestNGMethod.class, boolean.class);
            for (Method method : classes.stream().flatMap(TestNgClass::methodsOf).collect(Collectors.toList())) {
                Annotation setUp = setUpOf(method);
                boolean mayBeLeftOut = setUp == null ? isOtherTest(method, context) : !(Boolean) element(setUp, "alwaysRun");
                if (mayBeLeftOut && !(Boolean) includes.invoke(selectors, standIn(method, running), false)) {
                    handover.addToList(Handover.UNSELECTED, nameOf(method));
                }
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            handover.addDifference("zoobreak cannot tell which set-up methods the build's groups select, so all run in the simulator (" + e + ")");
        }
    }

    /** The simulator may run a whole class. */
    private static boolean isOtherTest(Method method, ITestContext context) {
        return TestNgClass.isTest(method) && Stream.of(context.getAllTestMethods()).noneMatch(test -> test.getMethodName().equals(method.getName()));
    }

    private static Annotation setUpOf(Method method) {
        return Stream.of(method.getAnnotations()).filter(each -> each.annotationType().getName().matches(SET_UP)).findFirst().orElse(null);
    }

    private static Object element(Annotation annotation, String name) throws ReflectiveOperationException {
        return annotation.annotationType().getMethod(name).invoke(annotation);
    }

    private static String nameOf(Method method) { return method.getDeclaringClass().getName() + "." + method.getName(); }

    /** Returns what a selector would be given for a method, which the build's TestNG knows nothing of. */
    private static ITestNGMethod standIn(Method method, ITestNGMethod running) throws ReflectiveOperationException {
        Annotation setUp = setUpOf(method);
        String[] groups = groupsOf(method, setUp);
        boolean isAroundGroups = setUp != null && setUp.annotationType().getSimpleName().endsWith("Groups");
        String[] around = isAroundGroups ? (String[]) element(setUp, "value") : new String[0];
        InvocationHandler answers = (proxy, question, arguments) -> {
            switch (question.getName()) {
                case "hashCode": // a selector may remember its answers
                    return System.identityHashCode(proxy);
                case "equals":
                    return proxy == arguments[0];
                case "getGroups":
                    return groups;
                case "getBeforeGroups":
                case "getAfterGroups":
                    return around;
                case "getMethodName":
                    return method.getName();
                case "getConstructorOrMethod":
                    return new ConstructorOrMethod(method);
                default: // a selector of tests by their names lets any kind of set-up pass
                    return question.getName().equals("isBeforeMethodConfiguration") ? Boolean.TRUE : question.invoke(running, arguments);
            }
        };
        return (ITestNGMethod) Proxy.newProxyInstance(ITestNGMethod.class.getClassLoader(), new Class<?>[] {ITestNGMethod.class}, answers);
    }

    private static String[] groupsOf(Method method, Annotation setUp) throws ReflectiveOperationException {
        List<String> groups = new ArrayList<>();
        Annotation own = setUp == null ? method.getAnnotation(Test.class) : setUp;
        if (own != null) {
            Collections.addAll(groups, (String[]) element(own, "groups"));
        }
        if (setUp == null || (Boolean) element(setUp, "inheritGroups")) {
            TestName.hierarchy(method.getDeclaringClass()).map(type -> type.getDeclaredAnnotation(Test.class)).filter(Objects::nonNull)
                .forEach(ofClass -> Collections.addAll(groups, ofClass.groups()));
        }
        return groups.toArray(new String[0]);
    }

    /** It applies the answers in a simulated JVM, and is public because TestNG constructs it. */
    @SuppressWarnings("serial") // TestNG 6 declares it serializable
    public static final class Selector implements IMethodSelector {
        private final List<String> unselected = SimulatedTest.ofThisJvm().handover.list(Handover.UNSELECTED);

        @Override
        public boolean includeMethod(IMethodSelectorContext context, ITestNGMethod method, boolean isTestMethod) {
            boolean isLeftOut = unselected.contains(nameOf(method.getConstructorOrMethod().getMethod()));
            context.setStopped(isLeftOut); // otherwise the next selector decides
            return !isLeftOut;
        }

        @Override
        public void setTestMethods(List<ITestNGMethod> methods) {}
    }
}

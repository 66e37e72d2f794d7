package zoobreak;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testng.IAlterSuiteListener;
import org.testng.IInvokedMethod;
import org.testng.IInvokedMethodListener;
import org.testng.ITestNGListener;
import org.testng.ITestResult;
import org.testng.TestNG;
import org.testng.xml.XmlClass;
import org.testng.xml.XmlPackage;
import org.testng.xml.XmlSuite;
import org.testng.xml.XmlTest;

/**
 * Replaces each {@link Simulated} class in TestNG's suites with a stub of the same name, whose tests hunt. So TestNG selects and
 * reports tests as usual, and runs no code of the class. Its hooks for single calls would not do: a build has only one of each.
 */
final class TestNgSuites implements IAlterSuiteListener {
    private final TestNG testNg;

    private TestNgSuites(TestNG testNg) { this.testNg = testNg; }

    @SuppressWarnings("deprecation") // a service has no other way to the instance that loads it
    static void install() {
        TestNG testNg = TestNG.getDefault();
        testNg.addListener((ITestNGListener) new TestNgSuites(testNg));
        testNg.addListener((ITestNGListener) new TestNgInterceptors());
    }

    @Override
    public void alter(List<XmlSuite> suites) {
        for (XmlSuite suite : suites) {
            for (XmlTest test : suite.getTests()) {
                classesOf(test).collect(Collectors.toList()).forEach(each -> replace(each, test));
            }
            alter(suite.getChildSuites());
        }
    }

    static Stream<XmlClass> classesOf(XmlTest test) {
        Stream<XmlPackage> packages = Stream.concat(test.getXmlPackages().stream(), test.getSuite().getXmlPackages().stream());
        return Stream.concat(test.getXmlClasses().stream(), packages.flatMap(each -> each.getXmlClasses().stream()));
    }

    private void replace(XmlClass entry, XmlTest test) {
        Class<?> type = TestName.load(entry.getName()).filter(each -> each.isAnnotationPresent(Simulated.class)).orElse(null);
        if (type == null || Modifier.isAbstract(type.getModifiers()) || TestNgClass.testsOf(type).isEmpty()) {
            return;
        }
        Class<?> stub = TestNgClass.stubOf(type, new TestNgListeners(testNg));
        try {
            introduceToEngine(type, stub);
        } catch (ReflectiveOperationException | RuntimeException e) {
            IgnoredAnnotations.warn(type, "zoobreak does not know this version of testng-engine (" + e + ")");
            return;
        }
        entry.setClass(stub);
        for (Class<?> nested : type.getClasses()) { // TestNG runs them with their class, and the stub has none
            if (!TestNgClass.testsOf(nested).isEmpty() && classesOf(test).noneMatch(other -> other.getName().equals(nested.getName()))) {
                XmlClass added = new XmlClass(nested);
                test.setXmlClasses(Stream.concat(test.getXmlClasses().stream(), Stream.of(added)).collect(Collectors.toList()));
                replace(added, test);
            }
        }
    }

    /** The engine for JUnit's platform knows a class by its identity, and would drop the tests of its stub. */
    @SuppressWarnings("unchecked")
    private void introduceToEngine(Class<?> type, Class<?> stub) throws ReflectiveOperationException {
        for (Object listener : testNg.getTestListeners()) {
            if (listener.getClass().getName().equals("org.junit.support.testng.engine.DiscoveryListener")) {
                Object engine = Fields.read(listener, "engineDescriptor");
                Map<Class<?>, Object> descriptors = (Map<Class<?>, Object>) Fields.read(engine, "classDescriptorsByTestClass");
                descriptors.putIfAbsent(stub, descriptors.get(type));
            }
        }
    }

    /** It is public for the service loader. Every version of TestNG loads it, so it implements only an old interface. */
    public static final class Listener implements IInvokedMethodListener {
        private final boolean isInBuild = SimulatedTest.ofThisJvm() == null;

        {
            if (isInBuild && TestName.load("org.testng.IAlterSuiteListener").isPresent()) {
                Jvm.hasOwnProperties(); // records the system properties, before any test can change them
                install();
            }
        }

        @Override
        public void beforeInvocation(IInvokedMethod invoked, ITestResult result) {
            if (!isInBuild || !invoked.isTestMethod()) {
                return;
            }
            Class<?> type = invoked.getTestMethod().getTestClass().getRealClass();
            if (TestNgClass.originalOf(type).isPresent()) {
                return;
            }
            if (type.isAnnotationPresent(Simulated.class)) {
                IgnoredAnnotations.warn(type, "it needs TestNG 6.10 or later, and a suite that names the class itself");
            } else if (invoked.getTestMethod().getConstructorOrMethod().getMethod().isAnnotationPresent(Simulated.class)) {
                IgnoredAnnotations.warn(type, "with TestNG, annotate the class too");
            }
        }

        @Override
        public void afterInvocation(IInvokedMethod invoked, ITestResult result) {}
    }
}

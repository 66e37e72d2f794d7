package zoobreak;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Stream;
import org.testng.IInvokedMethod;
import org.testng.IInvokedMethodListener;
import org.testng.ITestNGListener;
import org.testng.ITestObjectFactory;
import org.testng.ITestResult;
import org.testng.SkipException;
import org.testng.TestListenerAdapter;
import org.testng.TestNG;
import org.testng.xml.XmlClass;
import org.testng.xml.XmlInclude;
import org.testng.xml.XmlMethodSelector;
import org.testng.xml.XmlSuite;
import org.testng.xml.XmlTest;

/** Runs a test of TestNG in a simulated JVM, with all rows of its data provider. */
final class TestNgRun extends TestListenerAdapter implements IInvokedMethodListener {
    /** The key of the classes that set up the suite, or have groups on which the test depends. */
    static final String OTHER_CLASSES = "other-classes";

    private final SimulatedTest test;

    private TestNgRun(SimulatedTest test) { this.test = test; }

    static void run(SimulatedTest test) throws ReflectiveOperationException {
        TestNgRun run = new TestNgRun(test);
        TestNG testNg = new TestNG(false);
        testNg.setXmlSuites(new ArrayList<>(Collections.singleton(run.suite())));
        testNg.setVerbose(0);
        testNg.addListener((ITestNGListener) run);
        for (String factory : test.handover.list(Handover.OBJECT_FACTORY)) {
            testNg.setObjectFactory((ITestObjectFactory) Class.forName(factory).getConstructor().newInstance());
        }
        try {
            testNg.run();
        } catch (RuntimeException ofConstructorOrListener) {
            test.fail(ofConstructorOrListener);
        } catch (AssertionError | LinkageError e) {
            if (test.handover.sinceEngine13().isEmpty() || !run.getPassedTests().isEmpty()) {
                throw e;
            }
            test.fail(new IllegalStateException("TestNG cannot start: " + e, e)); // no check of the test, so a hunt without the listener follows
        }
        run.conclude();
    }

    private XmlSuite suite() {
        XmlSuite suite = new XmlSuite();
        suite.setParameters(test.handover.configuration());
        Listeners.received(test.handover).forEach(suite::addListener);
        test.handover.list(Handover.PARENT_MODULE).forEach(suite::setParentModule);
        XmlClass own = new XmlClass(test.testClass);
        if (!test.runsWholeClass()) {
            test.companions.forEach(name -> own.getIncludedMethods().add(new XmlInclude(name, own.getIncludedMethods().size())));
            own.getIncludedMethods().add(new XmlInclude(test.id, own.getIncludedMethods().size()));
        }
        XmlTest xml = new XmlTest(suite);
        xml.setName("zoobreak");
        test.handover.list(OTHER_CLASSES).forEach(name -> xml.getXmlClasses().add(new XmlClass(name)));
        xml.getXmlClasses().add(own);
        if (!test.handover.list(Handover.UNSELECTED).isEmpty()) {
            XmlMethodSelector selector = new XmlMethodSelector(); // with its priority of 0, it comes before TestNG's own
            selector.setName(TestNgGroups.Selector.class.getName());
            xml.getMethodSelectors().add(selector);
        }
        return suite;
    }

    private boolean isOwn(ITestResult result) {
        return result.getMethod().getMethodName().equals(test.id) && test.testClass.isAssignableFrom(result.getTestClass().getRealClass());
    }

    @Override
    public void beforeInvocation(IInvokedMethod invoked, ITestResult result) {
        if (invoked.isTestMethod() && isOwn(result)) {
            test.begin();
            test.enterBody();
        } else if (invoked.getTestMethod().isBeforeMethodConfiguration() && test.companions.isEmpty()) {
            test.begin();
        }
    }

    @Override
    public void afterInvocation(IInvokedMethod invoked, ITestResult result) {
        if (invoked.isTestMethod()) {
            test.leaveBody();
            test.next();
        }
    }

    @Override
    public void onTestFailure(ITestResult result) {
        if (isOwn(result)) {
            fail(result);
        }
    }

    @Override
    public void onConfigurationFailure(ITestResult result) {
        if (!result.getMethod().isAfterMethodConfiguration() && hasPassed()) {
            test.pass();
        }
        fail(result);
    }

    private void fail(ITestResult result) { test.fail(Optional.ofNullable(result.getThrowable()).orElseGet(AssertionError::new)); }

    private boolean hasPassed() {
        return Stream.concat(getPassedTests().stream(), getFailedButWithinSuccessPercentageTests().stream()).anyMatch(this::isOwn);
    }

    /** An attempt that is retried counts as skipped, so a skip matters only if nothing has passed. */
    private void conclude() {
        if (hasPassed()) {
            Stream.concat(getSkippedTests().stream(), getFailedButWithinSuccessPercentageTests().stream()).filter(this::isOwn)
                .map(ITestResult::getThrowable).filter(thrown -> thrown != null && !(thrown instanceof SkipException)).forEach(test::forgive);
            test.pass();
        } else {
            getSkippedTests().stream().filter(this::isOwn).findFirst().ifPresent(result -> test.skip(result.getThrowable()));
        }
    }
}

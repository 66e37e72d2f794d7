package zoobreak;

import java.util.ArrayList;
import java.util.List;

/** The verdict of a hunt, in zoobreak's words. */
final class Result {
    private final Json json;
    private boolean printed;

    Result(Json json) { this.json = json; }

    static Result skipped(String why) { return new Result(Json.object("verdict", "skipped", "headline", why)); }

    boolean isSkipped() { return json.text("verdict").equals("skipped"); }

    boolean isFailure() { return json.text("verdict").equals("fail"); }

    /** Reports whether an existing test fails in each run that has no fault. */
    boolean failsWithoutFaults() { return !json.text("without_faults").isEmpty(); }

    boolean failsInTeardown() { return json.text("without_faults").equals("teardown"); }

    /** Reports whether the test fails without faults, or cannot be set up. */
    boolean cannotPass() { return failsWithoutFaults() || !json.text("verdict").matches("pass|skipped|fail|undecided"); }

    /** The signature of a failed assertion ends with its file and line, and that of another exception with its type. */
    boolean isOfAssertion() { return json.text("signature").matches(".*\\.\\w+:\\d+"); }

    synchronized Result silent() {
        printed = true;
        return this;
    }

    String headline() { return json.text("headline"); }

    void print(TestName test) { print(test.toString()); }

    /** Prints in one piece, so that the reports of parallel tests do not mix. After Ctrl-C, two threads may call it. */
    synchronized void print(String test) {
        if (printed) {
            return;
        }
        printed = true;
        List<String> parts = new ArrayList<>();
        parts.add("zoobreak: " + test + ": " + json.text("verdict"));
        parts.add(headline());
        parts.add(json.text("report").replaceAll("\\s+$", ""));
        json.list("warnings").forEach(warning -> parts.add("warning: " + warning));
        parts.removeIf(String::isEmpty);
        Build.print(String.join("\n", parts));
    }

    void throwUnlessPassed(TestName test) {
        switch (json.text("verdict")) {
            case "pass":
            case "skipped":
                return;
            case "fail":
            case "undecided":
                throw withStack(new AssertionError(headline()), test);
            default:
                throw withStack(new IllegalStateException(headline()), test);
        }
    }

    /** Returns the exception by which the framework that is running this thread skips a test. Without one, it is an error. */
    RuntimeException asAbort(TestName test) {
        String[][] frameworks = {
            {"org.junit.jupiter.", "org.opentest4j.TestAbortedException"}, {"org.junit.runners.", "org.junit.AssumptionViolatedException"},
            {"org.testng.", "org.testng.SkipException"},
        };
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            for (String[] framework : frameworks) {
                if (frame.getClassName().startsWith(framework[0])) {
                    return newException(framework[1], test.testClass.getClassLoader());
                }
            }
        }
        return new IllegalStateException(headline());
    }

    private RuntimeException newException(String type, ClassLoader loader) {
        try {
            return (RuntimeException) Class.forName(type, true, loader).getConstructor(String.class).newInstance(headline());
        } catch (ReflectiveOperationException e) {
            return new IllegalStateException(headline(), e);
        }
    }

    /** Puts the line of the simulated program on top, where an IDE jumps to. */
    private <T extends Throwable> T withStack(T thrown, TestName test) {
        List<StackTraceElement> stack = new ArrayList<>();
        for (Json frame : json.list("frames")) {
            String function = frame.text("function");
            int dot = function.lastIndexOf('.');
            int line = frame.text("line").isEmpty() ? -1 : Integer.parseInt(frame.text("line"));
            String file = frame.text("file").replaceAll(".*/", "");
            stack.add(new StackTraceElement(function.substring(0, Math.max(dot, 0)), function.substring(dot + 1), file, line));
        }
        StackTraceElement own = test.stack.get(0); // a build's summary names a test by its frame
        if (own.getLineNumber() > 0 || stack.stream().noneMatch(frame -> frame.getMethodName().equals(own.getMethodName()))) {
            stack.addAll(test.stack);
        }
        thrown.setStackTrace(stack.toArray(new StackTraceElement[0]));
        return thrown;
    }
}

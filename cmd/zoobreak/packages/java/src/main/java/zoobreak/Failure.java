package zoobreak;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Describes an exception of a test or a property to zoobreak. */
final class Failure {
    private static final int MAX_MESSAGE = 2000;
    private static final int MAX_FRAMES = 20;
    private static final int MAX_CAUSES = 10;

    /** The answers of isUsers by the classes of the test and the frame. A condition fails hundreds of times before it holds. */
    private static final Map<Class<?>, Map<String, Boolean>> USERS_CLASSES = new ConcurrentHashMap<>();

    private Failure() {}

    /** Returns the message, and then the function, file and line of each of the user's frames. */
    static List<String> words(String message, Throwable thrown, Class<?> testClass) {
        List<String> words = new ArrayList<>();
        words.add(message.substring(0, Math.min(message.length(), MAX_MESSAGE)));
        for (StackTraceElement frame : usersFrames(thrown, testClass)) {
            Collections.addAll(words, frame.getClassName() + "." + frame.getMethodName(), Objects.toString(frame.getFileName(), ""),
                Integer.toString(Math.max(frame.getLineNumber(), 0)));
        }
        return words;
    }

    /** A library's wrapper may have none of them, while its cause has. */
    private static List<StackTraceElement> usersFrames(Throwable thrown, Class<?> testClass) {
        List<StackTraceElement> frames = new ArrayList<>();
        Map<String, Boolean> known = USERS_CLASSES.computeIfAbsent(testClass, type -> new ConcurrentHashMap<>());
        Predicate<StackTraceElement> ofUser = frame -> known.computeIfAbsent(frame.getClassName(), name -> isUsers(frame, testClass));
        Throwable cause = thrown;
        for (int depth = 0; cause != null && frames.isEmpty() && depth < MAX_CAUSES; depth++) {
            Arrays.stream(cause.getStackTrace()).filter(ofUser).limit(MAX_FRAMES).forEach(frames::add);
            cause = cause.getCause();
        }
        return frames;
    }

    /** The user's classes are in a directory or the test's own jar, or in a package of the same organization. A test may inherit its method. */
    private static boolean isUsers(StackTraceElement frame, Class<?> testClass) {
        if (frame.getClassName().startsWith("zoobreak.")) {
            return false;
        }
        if (declaresTests(frame, testClass) || organization(frame.getClassName()).equals(organization(testClass.getName()))) {
            return true;
        }
        return TestName.load(frame).flatMap(Jvm::locationOf)
            .filter(location -> Files.isDirectory(location) || Jvm.locationOf(testClass).filter(location::equals).isPresent()).isPresent();
    }

    /** Only for {@link Simulated}, because the signatures of released tests have no such frames. */
    private static boolean declaresTests(StackTraceElement frame, Class<?> testClass) {
        return testClass.isAnnotationPresent(Simulated.class)
            && TestName.hierarchy(testClass).filter(type -> (frame.getClassName() + "$").startsWith(type.getName() + "$"))
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods())).anyMatch(TestName::isTest);
    }

    /** Returns com.acme for com.acme.shop.Cart. Unrelated projects share such prefixes as org.apache, so those take one more name. */
    private static String organization(String className) {
        List<String> names = Arrays.asList(className.split("\\."));
        int length = className.matches("(org\\.(apache|eclipse)|(com|io)\\.(github|google))\\..*") ? 3 : 2;
        return String.join(".", names.subList(0, Math.min(length, names.size() - 1)));
    }
}

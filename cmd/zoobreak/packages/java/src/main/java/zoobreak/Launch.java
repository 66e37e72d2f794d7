package zoobreak;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Starts a main class in a simulated JVM, with the system properties of the test. */
final class Launch {
    static final String PROPERTIES = "ZOOBREAK_JAVA_PROPERTIES";

    private Launch() {}

    public static void main(String[] arguments) throws Throwable {
        setProperties();
        Class<?> type = Class.forName(arguments[0], false, ClassLoader.getSystemClassLoader());
        try {
            callMain(type, Arrays.copyOfRange(arguments, 1, arguments.length));
        } catch (InvocationTargetException e) {
            throw withoutLauncher(e.getCause());
        }
    }

    static void setProperties() {
        Words.pairs(System.getenv().getOrDefault(PROPERTIES, "")).forEach(System::setProperty);
    }

    /** Since Java 25, main need not be static and need not take arguments. */
    private static void callMain(Class<?> type, String[] arguments) throws ReflectiveOperationException {
        Method main = findMain(type, String[].class).orElseGet(() -> findMain(type)
            .orElseThrow(() -> new IllegalArgumentException(type.getName() + " has no method main")));
        Object instance = null;
        if (!Modifier.isStatic(main.getModifiers())) {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            instance = constructor.newInstance();
        }
        main.setAccessible(true);
        main.invoke(instance, main.getParameterCount() == 0 ? new Object[0] : new Object[] {arguments});
    }

    private static Optional<Method> findMain(Class<?> type, Class<?>... parameters) {
        try {
            return Optional.of(type.getDeclaredMethod("main", parameters));
        } catch (NoSuchMethodException e) {
            return type.getSuperclass() == null ? Optional.empty() : findMain(type.getSuperclass(), parameters);
        }
    }

    /** The signature of a crash has the outermost frame, which must be the program's. */
    private static Throwable withoutLauncher(Throwable thrown) {
        StackTraceElement[] frames = thrown.getStackTrace();
        int end = frames.length;
        while (end > 0 && frames[end - 1].getClassName().matches(Pattern.quote(Launch.class.getName()) + "|(java|jdk|sun)\\..*")) {
            end--;
        }
        thrown.setStackTrace(Arrays.copyOf(frames, end));
        return thrown;
    }
}

package zoobreak;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.function.Predicate;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** Makes an instance of a test's class without its constructor, for the build's JVM, where the test's code does not run. */
final class Blank {
    private Blank() {}

    static <T> T of(Class<T> type) throws ReflectiveOperationException {
        Field theUnsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        theUnsafe.setAccessible(true);
        Object unsafe = theUnsafe.get(null);
        T blank = type.cast(unsafe.getClass().getMethod("allocateInstance", Class.class).invoke(unsafe, type));
        // JUnit refuses such a field if it is null. It reads it as an Object, so a stand-in of another type will do.
        Predicate<Field> ofInstance = field -> !Modifier.isStatic(field.getModifiers());
        for (Field field : AnnotationSupport.findAnnotatedFields(type, RegisterExtension.class, ofInstance, HierarchyTraversalMode.TOP_DOWN)) {
            Object offset = unsafe.getClass().getMethod("objectFieldOffset", Field.class).invoke(unsafe, field);
            unsafe.getClass().getMethod("putObject", Object.class, long.class, Object.class).invoke(unsafe, blank, offset, standIn(field.getType()));
        }
        return blank;
    }

    /** It does nothing, unless the test's parameters may need it. */
    private static Object standIn(Class<?> type) {
        try {
            if (ParameterResolver.class.isAssignableFrom(type)) {
                Constructor<?> constructor = type.getDeclaredConstructor();
                constructor.setAccessible(true);
                return constructor.newInstance();
            }
        } catch (ReflectiveOperationException e) {
            // JUnit will name the parameter, if there is one.
        }
        return new Extension() {};
    }
}

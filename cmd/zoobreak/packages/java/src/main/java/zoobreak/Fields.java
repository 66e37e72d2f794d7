package zoobreak;

import java.lang.reflect.Field;

/** Reaches the private fields of a framework that has no API for them. Each caller must cope with a version that lacks one. */
final class Fields {
    private Fields() {}

    static Field of(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    static Object read(Object owner, String name) throws ReflectiveOperationException { return of(owner.getClass(), name).get(owner); }
}

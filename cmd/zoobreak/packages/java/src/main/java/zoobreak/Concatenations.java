package zoobreak;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Collections;

/**
 * Prepares the usual concatenations of strings before the snapshot. Since Java 9, the first one with given types of operands makes
 * several classes, which each run would otherwise do again.
 */
final class Concatenations {
    private static final Class<?>[] OPERANDS = {String.class, int.class, long.class};

    private Concatenations() {}

    /** Returns how many it has prepared. */
    static int prepare() {
        int prepared = 0;
        try {
            Method make = Class.forName("java.lang.invoke.StringConcatFactory")
                .getMethod("makeConcatWithConstants", MethodHandles.Lookup.class, String.class, MethodType.class, String.class, Object[].class);
            for (Class<?> first : OPERANDS) {
                prepare(make, first);
                for (Class<?> second : OPERANDS) {
                    prepare(make, first, second);
                }
                prepared += 1 + OPERANDS.length;
            }
        } catch (ReflectiveOperationException inJava8) {
            // Its concatenations need no preparation.
        }
        return prepared;
    }

    private static void prepare(Method make, Class<?>... operands) throws ReflectiveOperationException {
        String recipe = String.join("", Collections.nCopies(operands.length, "text\u0001"));
        make.invoke(null, MethodHandles.lookup(), "concatenate", MethodType.methodType(String.class, operands), recipe, new Object[0]);
    }
}

package zoobreak;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.testng.annotations.Test;

/**
 * Writes the class file that stands for a class of TestNG, as in chapter 4 of the JVM's specification. For each test it has:
 *
 * <pre>
 * &#64;Test(groups = ..., dependsOnMethods = ..., dependsOnGroups = ..., priority = ..., alwaysRun = true)
 * public void name() { ((Consumer) getClass().getClassLoader()).accept("name"); }
 * </pre>
 *
 * <p>Dependencies only order the tests here. TestNG in the simulator skips a test whose dependency fails.
 *
 * <p>A build's listeners and selectors may choose tests by any annotation. So the stub and its tests copy all that are not TestNG's.
 */
final class TestNgStub {
    private static final int MAGIC = 0xCAFEBABE;
    private static final int JAVA_8 = 52;
    private static final String OBJECT = "java/lang/Object";

    private static final int UTF8 = 1;
    private static final int INTEGER = 3;
    private static final int FLOAT = 4;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;
    private static final int NAME_AND_TYPE = 12;

    private static final int LDC_W = 0x13;
    private static final int ALOAD_0 = 0x2a;
    private static final int RETURN = 0xb1;
    private static final int INVOKEVIRTUAL = 0xb6;
    private static final int INVOKESPECIAL = 0xb7;
    private static final int INVOKEINTERFACE = 0xb9;

    private final Bytes pool = new Bytes();
    private final Map<ByteBuffer, Integer> constants = new HashMap<>();
    private int nextConstant = 1;

    private TestNgStub() {}

    static byte[] write(Class<?> type) {
        Map<String, List<Test>> tests = TestNgClass.testsOf(type);
        TestNgStub stub = new TestNgStub();
        Bytes body = new Bytes().u2(Modifier.PUBLIC, stub.type(type.getName().replace('.', '/')), stub.type(OBJECT));
        body.u2(0, 0, 1 + tests.size()).add(stub.constructor()); // the numbers of interfaces, fields and methods
        tests.forEach((name, annotations) -> body.add(stub.test(name, annotations, TestNgClass.testsNamed(type, name))));
        body.u2(1).add(stub.annotations(stub.copies(Stream.of(type.getAnnotations()))));
        return new Bytes().u4(MAGIC).u2(0, JAVA_8, stub.nextConstant).add(stub.pool).add(body).toByteArray();
    }

    private Bytes constructor() {
        Bytes code = new Bytes().u1(ALOAD_0).u1(INVOKESPECIAL).u2(member(METHOD, OBJECT, "<init>", "()V")).u1(RETURN);
        return new Bytes().u2(Modifier.PUBLIC, text("<init>"), text("()V"), 1).add(code(code));
    }

    private Bytes test(String name, List<Test> annotations, List<Method> overloads) {
        Bytes code = new Bytes().u1(ALOAD_0)
            .u1(INVOKEVIRTUAL).u2(member(METHOD, OBJECT, "getClass", "()Ljava/lang/Class;"))
            .u1(INVOKEVIRTUAL).u2(member(METHOD, "java/lang/Class", "getClassLoader", "()Ljava/lang/ClassLoader;"))
            .u1(LDC_W).u2(constant(new Bytes().u1(STRING).u2(text(name))))
            .u1(INVOKEINTERFACE).u2(member(INTERFACE_METHOD, "java/util/function/Consumer", "accept", "(Ljava/lang/Object;)V")).u1(2).u1(0)
            .u1(RETURN);
        Map<String, Object> elements = elementsOf(annotations.get(0));
        elements.keySet().removeIf(element -> !element.matches("priority|description|attributes"));
        elements.put("groups", union(annotations, Test::groups));
        elements.put("dependsOnMethods", union(annotations, Test::dependsOnMethods));
        elements.put("dependsOnGroups", union(annotations, Test::dependsOnGroups));
        elements.put("alwaysRun", true);
        Map<Class<?>, Bytes> all = copies(overloads.stream().flatMap(method -> Stream.of(method.getAnnotations())));
        all.put(Test.class, annotation(Test.class, elements));
        return new Bytes().u2(Modifier.PUBLIC, text(name), text("()V"), 2).add(code(code)).add(annotations(all));
    }

    /** It has two slots of stack, one local variable, no handlers and no attributes. */
    private Bytes code(Bytes code) { return attribute("Code", new Bytes().u2(2, 1).u4(code.size()).add(code).u2(0, 0)); }

    private Bytes attribute(String name, Bytes content) { return new Bytes().u2(text(name)).u4(content.size()).add(content); }

    private static String[] union(List<Test> annotations, Function<Test, String[]> element) {
        return annotations.stream().map(element).flatMap(Stream::of).distinct().toArray(String[]::new);
    }

    /** TestNG's own annotations would make it run the user's code, or call the stub with arguments. */
    private Map<Class<?>, Bytes> copies(Stream<Annotation> annotations) {
        Map<Class<?>, Bytes> copies = new LinkedHashMap<>();
        annotations.filter(each -> !each.annotationType().getName().startsWith("org.testng."))
            .forEachOrdered(each -> copies.putIfAbsent(each.annotationType(), annotation(each.annotationType(), elementsOf(each))));
        return copies;
    }

    private static Map<String, Object> elementsOf(Annotation annotation) {
        Map<String, Object> elements = new LinkedHashMap<>();
        for (Method element : annotation.annotationType().getDeclaredMethods()) {
            try {
                if (Modifier.isAbstract(element.getModifiers())) {
                    element.setAccessible(true);
                    elements.put(element.getName(), element.invoke(annotation));
                }
            } catch (ReflectiveOperationException | RuntimeException unreadable) {
                // It names a class that is missing, or its module is closed. No listener can read it either.
            }
        }
        return elements;
    }

    private Bytes annotations(Map<Class<?>, Bytes> all) {
        Bytes content = new Bytes().u2(all.size());
        all.values().forEach(content::add);
        return attribute("RuntimeVisibleAnnotations", content);
    }

    private Bytes annotation(Class<?> type, Map<String, Object> elements) {
        Bytes annotation = new Bytes().u2(text(descriptor(type)), elements.size());
        elements.forEach((name, value) -> annotation.u2(text(name)).add(value(value)));
        return annotation;
    }

    /** Returns an element_value. */
    private Bytes value(Object value) {
        if (value instanceof String) {
            return new Bytes().u1('s').u2(text((String) value));
        } else if (value instanceof Class) {
            return new Bytes().u1('c').u2(text(descriptor((Class<?>) value)));
        } else if (value instanceof Enum) {
            return new Bytes().u1('e').u2(text(descriptor(((Enum<?>) value).getDeclaringClass())), text(((Enum<?>) value).name()));
        } else if (value instanceof Annotation) {
            return new Bytes().u1('@').add(annotation(((Annotation) value).annotationType(), elementsOf((Annotation) value)));
        } else if (value.getClass().isArray()) {
            Bytes array = new Bytes().u1('[').u2(Array.getLength(value));
            IntStream.range(0, Array.getLength(value)).forEach(i -> array.add(value(Array.get(value, i))));
            return array;
        }
        Class<?> primitive = MethodType.methodType(value.getClass()).unwrap().returnType();
        return new Bytes().u1(descriptor(primitive).charAt(0)).u2(constant(number(value)));
    }

    /** Returns the entry of the constant pool for a boxed value. */
    private static Bytes number(Object value) {
        if (value instanceof Long) {
            return new Bytes().u1(LONG).u8((Long) value);
        } else if (value instanceof Double) {
            return new Bytes().u1(DOUBLE).u8(Double.doubleToLongBits((Double) value));
        } else if (value instanceof Float) {
            return new Bytes().u1(FLOAT).u4(Float.floatToIntBits((Float) value));
        } else if (value instanceof Boolean) {
            return new Bytes().u1(INTEGER).u4((Boolean) value ? 1 : 0);
        }
        return new Bytes().u1(INTEGER).u4(value instanceof Character ? (Character) value : ((Number) value).intValue());
    }

    private static String descriptor(Class<?> type) { return MethodType.methodType(type).toMethodDescriptorString().substring("()".length()); }

    private int member(int kind, String owner, String name, String descriptor) {
        return constant(new Bytes().u1(kind).u2(type(owner), constant(new Bytes().u1(NAME_AND_TYPE).u2(text(name), text(descriptor)))));
    }

    private int type(String name) { return constant(new Bytes().u1(CLASS).u2(text(name))); }

    private int text(String text) {
        Bytes entry = new Bytes().u1(UTF8);
        try {
            new DataOutputStream(entry).writeUTF(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return constant(entry);
    }

    /** Returns the index of an entry of the constant pool. */
    private int constant(Bytes entry) {
        return constants.computeIfAbsent(ByteBuffer.wrap(entry.toByteArray()), same -> {
            pool.add(entry);
            int index = nextConstant;
            nextConstant += same.get(0) == LONG || same.get(0) == DOUBLE ? 2 : 1; // these take two slots
            return index;
        });
    }

    private static final class Bytes extends ByteArrayOutputStream {
        Bytes u1(int value) {
            write(value);
            return this;
        }

        Bytes u2(int... values) {
            IntStream.of(values).forEach(value -> u1(value >> 8).u1(value));
            return this;
        }

        Bytes u4(int value) { return u2(value >> 16, value); }

        Bytes u8(long value) { return u4((int) (value >> 32)).u4((int) value); }

        Bytes add(Bytes other) {
            write(other.buf, 0, other.count);
            return this;
        }
    }
}

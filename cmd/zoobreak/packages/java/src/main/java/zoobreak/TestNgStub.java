package zoobreak;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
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
 */
final class TestNgStub {
    private static final int MAGIC = 0xCAFEBABE;
    private static final int JAVA_8 = 52;
    private static final String OBJECT = "java/lang/Object";

    private static final int UTF8 = 1;
    private static final int INTEGER = 3;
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

    private TestNgStub() {}

    static byte[] write(String name, Map<String, List<Test>> tests) {
        TestNgStub stub = new TestNgStub();
        Bytes body = new Bytes().u2(Modifier.PUBLIC, stub.type(name.replace('.', '/')), stub.type(OBJECT));
        body.u2(0, 0, 1 + tests.size()).add(stub.constructor()); // the numbers of interfaces, fields and methods
        tests.forEach((method, annotations) -> body.add(stub.test(method, annotations)));
        return new Bytes().u4(MAGIC).u2(0, JAVA_8, stub.constants.size() + 1).add(stub.pool).add(body).u2(0).toByteArray();
    }

    private Bytes constructor() {
        Bytes code = new Bytes().u1(ALOAD_0).u1(INVOKESPECIAL).u2(member(METHOD, OBJECT, "<init>", "()V")).u1(RETURN);
        return new Bytes().u2(Modifier.PUBLIC, text("<init>"), text("()V"), 1).add(code(code));
    }

    private Bytes test(String name, List<Test> annotations) {
        Bytes code = new Bytes().u1(ALOAD_0)
            .u1(INVOKEVIRTUAL).u2(member(METHOD, OBJECT, "getClass", "()Ljava/lang/Class;"))
            .u1(INVOKEVIRTUAL).u2(member(METHOD, "java/lang/Class", "getClassLoader", "()Ljava/lang/ClassLoader;"))
            .u1(LDC_W).u2(constant(new Bytes().u1(STRING).u2(text(name))))
            .u1(INVOKEINTERFACE).u2(member(INTERFACE_METHOD, "java/util/function/Consumer", "accept", "(Ljava/lang/Object;)V")).u1(2).u1(0)
            .u1(RETURN);
        Bytes annotation = new Bytes().u2(1, text("Lorg/testng/annotations/Test;"), 5) // one annotation, with five elements
            .add(strings("groups", annotations, Test::groups))
            .add(strings("dependsOnMethods", annotations, Test::dependsOnMethods))
            .add(strings("dependsOnGroups", annotations, Test::dependsOnGroups))
            .add(number("priority", 'I', annotations.get(0).priority()))
            .add(number("alwaysRun", 'Z', 1));
        return new Bytes().u2(Modifier.PUBLIC, text(name), text("()V"), 2).add(code(code)).add(attribute("RuntimeVisibleAnnotations", annotation));
    }

    /** It has two slots of stack, one local variable, no handlers and no attributes. */
    private Bytes code(Bytes code) { return attribute("Code", new Bytes().u2(2, 1).u4(code.size()).add(code).u2(0, 0)); }

    private Bytes attribute(String name, Bytes content) { return new Bytes().u2(text(name)).u4(content.size()).add(content); }

    private Bytes strings(String name, List<Test> annotations, Function<Test, String[]> element) {
        List<String> values = annotations.stream().map(element).flatMap(Stream::of).distinct().collect(Collectors.toList());
        Bytes array = new Bytes().u2(text(name)).u1('[').u2(values.size());
        values.forEach(value -> array.u1('s').u2(text(value)));
        return array;
    }

    private Bytes number(String name, char type, int value) {
        return new Bytes().u2(text(name)).u1(type).u2(constant(new Bytes().u1(INTEGER).u4(value)));
    }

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
            return constants.size() + 1;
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

        Bytes add(Bytes other) {
            write(other.buf, 0, other.count);
            return this;
        }
    }
}

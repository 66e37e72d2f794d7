package zoobreak;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamException;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the arguments of a test so that two JVMs can compare them, and copies them from one to the other. */
final class Values {
    /** All copies of a test share one variable, for which Linux has 128 KiB. */
    private static final int MAX_BYTES = 8 << 10;
    private static final int MAX_TEXT = 2000;
    /** Matches what differs between two JVMs in the text of the same object. */
    private static final Pattern IDENTITY = Pattern.compile("@[0-9a-f]{1,8}\\b|\\$\\$Lambda[$/\\w.]*|hashCode: -?\\d+|\\$(MockitoMock\\$|Proxy)\\w+");

    private Values() {}

    static boolean isPlain(Object value) {
        return value == null || value instanceof Enum || value.getClass().getName()
            .matches("java\\.lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double|Class)|java\\.time\\.Duration");
    }

    /** Returns no text for an object that is known by its identity, such as a lambda or a connection. */
    static String describe(Object value) {
        if (!isPlain(value) && !value.getClass().isArray() && !hasEquals(value.getClass())) {
            return "";
        }
        String text = Arrays.deepToString(new Object[] {value});
        text = isPlain(value) ? text : withoutIdentities(text);
        return text.length() <= MAX_TEXT ? text : "[" + words(text).hashCode() + "]";
    }

    static String withoutIdentities(String text) { return IDENTITY.matcher(text).replaceAll(""); }

    /** Ignores order, since that of a set differs between JVMs, and the paths of files, which the simulator changes. */
    static List<String> words(String text) {
        return Stream.of(text.split("[^\\w./-]+")).filter(word -> !word.contains("/simhost") && !(word.startsWith("/") && new File(word).exists()))
            .sorted().collect(Collectors.toList());
    }

    private static boolean hasEquals(Class<?> type) {
        return Stream.of(type.getMethods()).anyMatch(method -> method.getName().equals("equals") && method.getDeclaringClass() != Object.class);
    }

    /** Returns nothing unless the value consists of serializable objects and records. */
    static Optional<String> write(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new RecordWriter(bytes)) {
            out.writeObject(value);
        } catch (IOException | RuntimeException | StackOverflowError notSerializable) {
            return Optional.empty();
        }
        return Optional.of(bytes).filter(all -> all.size() <= MAX_BYTES).map(all -> Base64.getUrlEncoder().encodeToString(all.toByteArray()));
    }

    /** Reads what the build's JVM has written. */
    static Object read(String text) {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(Base64.getUrlDecoder().decode(text)))) {
            return in.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("zoobreak: an argument of the test cannot be copied: " + e, e);
        }
    }

    private static final class RecordWriter extends ObjectOutputStream {
        RecordWriter(OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object value) throws IOException {
            Class<?> parent = value.getClass().getSuperclass();
            try {
                return parent != null && parent.getName().equals("java.lang.Record") ? new Components(value) : value;
            } catch (ReflectiveOperationException e) {
                throw new IOException(e);
            }
        }
    }

    /** Stands for a record, which need not be serializable itself. */
    private static final class Components implements Serializable {
        private static final long serialVersionUID = 1;

        private final Class<?> type;
        private final ArrayList<Object> values = new ArrayList<>();

        Components(Object record) throws ReflectiveOperationException {
            type = record.getClass();
            for (Field field : fields()) {
                field.setAccessible(true);
                values.add(field.get(record));
            }
        }

        private List<Field> fields() {
            return Stream.of(type.getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers())).collect(Collectors.toList());
        }

        private Object readResolve() throws ObjectStreamException {
            try {
                Constructor<?> canonical = type.getDeclaredConstructor(fields().stream().map(Field::getType).toArray(Class<?>[]::new));
                canonical.setAccessible(true);
                return canonical.newInstance(values.toArray());
            } catch (ReflectiveOperationException e) {
                throw new InvalidObjectException(e.toString());
            }
        }
    }
}

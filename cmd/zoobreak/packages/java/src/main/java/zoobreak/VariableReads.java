package zoobreak;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.stream.Stream;

/** Finds the build's variables that a class may read, without running any of its code. */
final class VariableReads {
    /** The tag of a text among the constants of a class file. Two bytes of length follow it. */
    private static final char UTF8 = 1;
    /** Matches those that a simulated process has too. */
    private static final String IN_SIMULATOR = "PATH|HOME|LANG|TZ|TMPDIR|HOSTNAME|ZOOBREAK_.*";

    private VariableReads() {}

    /** Returns those that the simulator lacks, and whose names are constants of a class that calls getenv. */
    static Stream<String> of(Class<?> type, String[] passed) {
        String code = codeOf(type);
        if (!hasConstant(code, "getenv")) {
            return Stream.empty();
        }
        return System.getenv().keySet().stream().filter(name -> !name.matches(IN_SIMULATOR) && hasConstant(code, name))
            .filter(name -> Stream.of(passed).noneMatch(variable -> variable.split("=", 2)[0].equals(name))).sorted();
    }

    private static boolean hasConstant(String code, String text) { return code.contains(UTF8 + "\0" + (char) text.length() + text); }

    private static String codeOf(Class<?> type) {
        ByteArrayOutputStream code = new ByteArrayOutputStream();
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            byte[] buffer = new byte[1 << 13];
            for (int n = in == null ? -1 : in.read(buffer); n >= 0; n = in.read(buffer)) {
                code.write(buffer, 0, n);
            }
        } catch (IOException e) {
            return "";
        }
        return new String(code.toByteArray(), ISO_8859_1);
    }
}

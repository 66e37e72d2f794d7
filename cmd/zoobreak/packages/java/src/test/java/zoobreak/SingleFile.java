package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Generates the file that users copy: the class Zoobreak, with the classes that it needs nested in it. */
final class SingleFile {
    static final Path FILE = Paths.get("Zoobreak.java");

    private static final String HEADER =
        "// Copy this file into your project, or depend on the Maven artifact. It needs Java 8 and no library.\n"
        + "// Licensed under the Apache License 2.0. It is generated from src/main/java by SingleFile.java.\n";
    private static final List<String> NESTED = Arrays.asList(
        "HuntCommand", "Options", "SettingNames", "TestName", "UnusedPlans", "Build", "Maven", "Gradle",
        "Jvm", "Launch", "Words", "Binary", "Command", "Result", "Json");

    private SingleFile() {}

    /** Rewrites the file in the working directory. */
    public static void main(String[] arguments) throws IOException {
        Files.write(FILE, text().getBytes(UTF_8));
    }

    static String text() throws IOException {
        Set<String> imports = new TreeSet<>();
        StringBuilder code = new StringBuilder(body("Zoobreak", imports).replaceFirst("}\\s*$", ""));
        for (String name : NESTED) {
            String nested = body(name, imports).replaceFirst("(?m)^(final )?class ", "static $0");
            code.append('\n').append(nested.replaceAll("(?m)^(?=.)", "    "));
        }
        return HEADER + "package zoobreak;\n\n" + String.join("\n", imports) + "\n\n" + code + "}\n";
    }

    private static String body(String name, Set<String> imports) throws IOException {
        StringBuilder body = new StringBuilder();
        for (String line : Files.readAllLines(Paths.get("src/main/java/zoobreak", name + ".java"))) {
            if (line.startsWith("import ")) {
                imports.add(line);
            } else if (!line.startsWith("package ")) {
                body.append(line).append('\n');
            }
        }
        return body.toString().trim() + "\n";
    }
}

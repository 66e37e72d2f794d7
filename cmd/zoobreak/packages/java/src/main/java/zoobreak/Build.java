package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;

/** The tool that runs the test: its directories, its console and its commands. This class itself stands for an unknown one. */
class Build {
    /** The real path of the module that has the test. */
    final Path module;

    Build(Path module) { this.module = module; }

    static Build of(Path module) {
        if (Gradle.runsThis()) {
            return Gradle.running(module);
        }
        return Maven.runsThis() || Files.exists(module.resolve("pom.xml")) ? Maven.running(module) : new Build(module);
    }

    /** Returns the directory in which the build was started. Printed commands and paths work there. */
    Path start() { return module; }

    /** Returns the command that runs the test with the plan {plan}. */
    String replayCommand(TestName test) { return "export ZOOBREAK_PLAN={plan}  # and run " + test + " again"; }

    void beforeHunt(Class<?> testClass) throws IOException {}

    /** Returns a path as it opens from {@link #start}. */
    final Path shown(Path path) { return start().relativize(path.toAbsolutePath().normalize()); }

    /** A build can give its tests another working directory, such as one that it cleans. */
    static Path moduleOf(Class<?> testClass) {
        Path here = real(Paths.get(""));
        if (Gradle.runsThis()) {
            return Jvm.locationOf(testClass).flatMap(Gradle::moduleOf).filter(here::startsWith).orElse(here);
        }
        String base = System.getProperty("basedir");
        return Maven.runsThis() && base != null && new File(base).isDirectory() ? real(Paths.get(base)) : here;
    }

    static Path fromHere(Path absolute) { return real(Paths.get("")).relativize(absolute.normalize()); }

    static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path.toAbsolutePath().normalize();
        }
    }

    /** Returns the module's directory, and then those above it. */
    static List<Path> ancestors(Path module) {
        List<Path> all = new ArrayList<>();
        for (Path directory = module; directory != null; directory = directory.getParent()) {
            all.add(directory);
        }
        return all;
    }

    /** Returns no text for a file that cannot be read. */
    static String textOf(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    static String shellWord(String word) { return word.matches("[\\w./#,:=@-]+") ? word : "'" + word.replace("'", "'\\''") + "'"; }

    /** Reports whether this JVM's standard streams belong to the build tool, which talks to its fork over them. */
    static boolean ownsStreams() { return Gradle.runsThis() || Maven.runsThis(); }

    /** Prints a warning about the build, with a kind that zoobreak explains. One about a single test goes through its HuntCommand. */
    static void warn(String kind, String text) { print("warning: " + text + " (" + kind + ")"); }

    /** Gradle hides System.out and the messages of exceptions, but shows the real standard error of its workers. */
    static void print(String text) {
        if (!Gradle.runsThis()) {
            System.out.println(text);
            return;
        }
        try {
            new FileOutputStream(FileDescriptor.err).write((text + "\n").getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

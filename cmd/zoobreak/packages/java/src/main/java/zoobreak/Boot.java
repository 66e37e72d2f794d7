package zoobreak;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/**
 * Loads and links classes before the snapshot from which a client restarts. It initializes none, so each life runs all static
 * initializers itself. The simulator takes that snapshot at the first output.
 */
final class Boot {
    /** Names the list of classes. The simulator sets it only in a restart that has such a snapshot. */
    static final String CLASSES = "zoobreak.internal.bootClasses";
    /** A package is given up when so many more of its classes are missing than present, because each costs a search of all jars. */
    private static final int MISSES = 2;

    private Boot() {}

    static void loadClasses(String list, boolean needsJUnit) throws IOException {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(new FileInputStream(list), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (needsJUnit || !line.startsWith("org.junit.")) {
                    loadPackage(line.split(" "));
                }
            }
        }
        ClassLoader.getSystemResource("META-INF/zoobreak/absent"); // opens all jars, as the first search for a service would
    }

    /** Takes a package, with a dot at its end, and classes in it. */
    private static void loadPackage(String[] words) {
        for (int i = 1, loaded = 0, missing = 0; i < words.length && missing < loaded + MISSES; i++) {
            try {
                Class.forName(words[0].concat(words[i]), false, ClassLoader.getSystemClassLoader()).getConstructors(); // which links it
                loaded++;
            } catch (ClassNotFoundException | LinkageError ofAnotherVersion) {
                missing++;
            }
        }
    }
}

package zoobreak;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The options zoobreak.NAME of a build: a system property, else a variable such as ZOOBREAK_NAME, else JUnit's configuration. */
final class Options {
    static final String PREFIX = "zoobreak.";

    private final Function<String, Optional<String>> configuration;
    private final Set<String> keys = new TreeSet<>();

    /** Before 5.9, JUnit lists no keys, so a misspelled one is noticed only in its file. */
    Options(Function<String, Optional<String>> configuration, Collection<String> knownKeys) {
        this.configuration = configuration;
        keys.addAll(knownKeys);
        keys.addAll(file().stringPropertyNames());
        Stream.of(SettingNames.ALL).forEach(name -> keys.add(PREFIX + name));
    }

    /** Reads JUnit's file of configuration, for a hunt that JUnit does not know of. */
    static Options ofClassPath() {
        Properties file = file();
        return new Options(key -> Optional.ofNullable(file.getProperty(key)), file.stringPropertyNames());
    }

    private static Properties file() {
        Properties file = new Properties();
        ClassLoader loader = Optional.ofNullable(Thread.currentThread().getContextClassLoader()).orElseGet(ClassLoader::getSystemClassLoader);
        try (InputStream content = loader.getResourceAsStream("junit-platform.properties")) {
            if (content != null) {
                file.load(content);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file;
    }

    /** Returns the flags that pass on the settings of the build. zoobreak checks them, and reads the variables itself. */
    List<String> forwarded() {
        List<String> flags = new ArrayList<>();
        flags.add("--settings-from=configuration");
        settingsAmong(keys).filter(name -> configured(name) != null && !isProperty(name))
            .forEach(name -> flags.add("--set=" + name + "=" + configured(name)));
        flags.add("--settings-from=option");
        settingsAmong(System.getProperties().stringPropertyNames())
            .forEach(name -> flags.add("--set=" + name + "=" + System.getProperty(PREFIX + name)));
        // The build's time beats its seeds, wherever each is given.
        get("for").ifPresent(time -> flags.add("--set=for=" + time));
        return flags;
    }

    /** JUnit's configuration falls back on system properties. */
    private boolean isProperty(String name) { return configured(name).equals(System.getProperty(PREFIX + name)); }

    private static Stream<String> settingsAmong(Set<String> keys) {
        return keys.stream().filter(key -> key.startsWith(PREFIX)).map(key -> key.substring(PREFIX.length()))
            .filter(name -> !name.matches("binary|plan|real|runs|debug")).sorted();
    }

    Optional<String> get(String name) {
        String variable = "ZOOBREAK_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
        return Stream.of(System.getProperty(PREFIX + name), System.getenv(variable), configured(name))
            .filter(value -> value != null && !value.trim().isEmpty()).findFirst();
    }

    /** An option without a value is on, as in -Dzoobreak.real. */
    boolean isOn(String name) {
        if ("".equals(System.getProperty(PREFIX + name))) {
            return true;
        }
        String value = get(name).orElse("".equals(configured(name)) ? "true" : "false").trim();
        boolean isOn = value.matches("(?i)1|t|true|yes|on");
        if (!isOn && !value.matches("(?i)0|f|false|no|off")) {
            throw new IllegalArgumentException(PREFIX + name + " is \"" + value + "\"; it must be true or false");
        }
        return isOn;
    }

    private String configured(String name) { return configuration.apply(PREFIX + name).map(String::trim).orElse(null); }
}

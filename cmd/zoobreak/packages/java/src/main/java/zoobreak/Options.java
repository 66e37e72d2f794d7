package zoobreak;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Stream;

/** The options zoobreak.NAME of a build: a system property, else a variable such as ZOOBREAK_NAME, else JUnit's configuration. */
final class Options {
    private final Function<String, Optional<String>> configuration;

    Options(Function<String, Optional<String>> configuration) { this.configuration = configuration; }

    /** Reads JUnit's file of configuration, for a hunt that JUnit does not know of. */
    static Options ofClassPath() {
        Properties file = new Properties();
        ClassLoader loader = Optional.ofNullable(Thread.currentThread().getContextClassLoader()).orElseGet(ClassLoader::getSystemClassLoader);
        try (InputStream content = loader.getResourceAsStream("junit-platform.properties")) {
            if (content != null) {
                file.load(content);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Options(key -> Optional.ofNullable(file.getProperty(key)));
    }

    Optional<String> get(String name) {
        String variable = "ZOOBREAK_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
        return Stream.of(System.getProperty("zoobreak." + name), System.getenv(variable), configured(name))
            .filter(value -> value != null && !value.isEmpty()).findFirst();
    }

    /** An option without a value is on, as in -Dzoobreak.no-faults. */
    boolean isOn(String name) {
        return "".equals(System.getProperty("zoobreak." + name))
            || get(name).map(value -> !value.matches("(?i)0|f|false")).orElse("".equals(configured(name)));
    }

    private String configured(String name) { return configuration.apply("zoobreak." + name).map(String::trim).orElse(null); }
}

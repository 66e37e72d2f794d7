package zoobreak;

import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.ConfigurationParameters;

/** JUnit's configuration parameters. A build can give them in ways that no other JVM sees. */
final class Configuration {
    /** The keys of zoobreak's own options. */
    static final Set<String> OPTIONS = new ConcurrentSkipListSet<>();

    /** JUnit can list its keys since 5.9. These matter most before that. */
    private static final Set<String> KEYS = new ConcurrentSkipListSet<>(Arrays.asList(
        "junit.jupiter.extensions.autodetection.enabled", "junit.jupiter.extensions.autodetection.include",
        "junit.jupiter.extensions.autodetection.exclude", "junit.jupiter.testinstance.lifecycle.default"));
    /** Matches those that select, order, time or report tests. Only the build's JVM does that. */
    private static final Pattern OF_THE_BUILD = Pattern.compile("(zoobreak|junit\\.(platform|vintage))\\..*"
        + "|junit\\.jupiter\\.(execution|conditions|testmethod|testclass)\\..*");

    private Configuration() {}

    /** Only an engine gets the list of keys. It has those of the system properties too, which reach the clients in their own way. */
    static void remember(ConfigurationParameters parameters) {
        try {
            for (Object key : (Set<?>) ConfigurationParameters.class.getMethod("keySet").invoke(parameters)) {
                String name = key.toString();
                if (name.startsWith(Options.PREFIX)) {
                    OPTIONS.add(name);
                }
                if (!OF_THE_BUILD.matcher(name).matches() && !Objects.equals(System.getProperty(name), parameters.get(name).orElse(null))) {
                    KEYS.add(name);
                }
            }
        } catch (ReflectiveOperationException olderJUnit) {
            // The known keys must do.
        }
    }

    static void handOver(ExtensionContext context, Handover handover) {
        KEYS.forEach(key -> context.getConfigurationParameter(key).ifPresent(value -> handover.putConfiguration(key, value)));
    }
}

package zoobreak;

import java.io.File;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A command line that starts a JVM like this one, without its agents and its sizes. */
final class Jvm {
    static final Path JAVA = Paths.get(System.getProperty("java.home"), "bin", "java");

    /** Matches the options without which the test's code would not link or not behave alike. */
    private static final Pattern FORWARDED = Pattern.compile("--(add-(opens|exports|reads|modules)|(upgrade-)?module-path|patch-module"
        + "|enable-(preview|native-access)|illegal-(native-)?access|sun-misc-unsafe-memory-access)(=.*)?"
        + "|-D(file\\.encoding|user\\.(language|country|variant|timezone)|java\\.library\\.path)=.+|-Djava\\.security\\.manager=allow");
    /** Matches the JDK's own properties, some of which it reads before any main method could set them. Those of its agent are left out. */
    private static final Pattern READ_AT_START = Pattern.compile("-D((?:java|jdk|sun|com\\.sun(?!\\.management))\\.[^=]+)(=.*)?");
    /** Reports store a program's arguments. The JDK reads such properties only when it needs them. */
    private static final Pattern MAY_BE_SECRET = Pattern.compile("(?i).*(passw|secret|credential|token|://[^/]*@).*");
    /** Matches the properties that describe this JVM, or that control the build. They would make each run of a plan differ. */
    private static final Pattern NOT_FORWARDED = Pattern.compile("os\\.(name|arch|version)|user\\.(name|home|dir|timezone)|awt\\.toolkit"
        + "|user\\.(country|language|variant|script)(\\.(format|display))?|(file|line|path)\\.separator"
        + "|(file|native|stdin|stdout|stderr)\\.encoding(\\.pkg)?|java\\.awt\\.(graphicsenv|printerjob)"
        + "|java\\.(version|vendor|home|vm|specification|runtime|class|library|io\\.tmpdir|ext|endorsed|security\\.manager).*"
        + "|sun\\.(arch|boot|cpu|desktop|io\\.unicode|java|jnu|management|os|std(out|err)|nio\\.ch\\.bugLevel).*|jdk\\.(debug|module\\..*)"
        + "|(zoobreak|surefire|failsafe|maven|org\\.gradle|idea|intellij|jacoco-agent|library\\.jansi)\\..*|style\\.color|classworlds\\.conf"
        + "|(it\\.)?test|groups|excludedGroups|argLine|failIfNoTests|forkCount|reuseForks|trimStackTrace|localRepository");
    /** The properties as the build has set them. Those that earlier tests leave behind would make a run depend on their order. */
    private static final Map<String, String> PROPERTIES = forwardedProperties();

    private final Set<String> classPath = new LinkedHashSet<>();
    private final List<String> options = forwardedOptions(inputArguments());

    /** Includes the entries of a launcher that loads the tests with a class loader of its own. */
    Jvm(Class<?> test) {
        Collections.addAll(classPath, System.getProperty("java.class.path").split(File.pathSeparator));
        for (ClassLoader loader = test.getClassLoader(); loader != null; loader = loader.getParent()) {
            boolean isExtensions = loader.getClass().getName().endsWith("$ExtClassLoader"); // Java 8 finds those by itself
            if (loader instanceof URLClassLoader && !isExtensions) {
                Stream.of(((URLClassLoader) loader).getURLs()).forEach(url -> pathOf(url).ifPresent(path -> classPath.add(path.toString())));
            }
        }
        classPath.removeIf(entry -> entry.matches(".*/surefirebooter[^/]*\\.jar")); // each build names it anew
    }

    static Optional<Path> locationOf(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource()).map(CodeSource::getLocation).flatMap(Jvm::pathOf);
    }

    private static Optional<Path> pathOf(URL url) {
        return Optional.of(url).filter(u -> u.getProtocol().equals("file"))
            .map(u -> Paths.get(URI.create(u.toString().replace(" ", "%20"))).normalize());
    }

    /** Adds the jar of a class that the build tool has loaded from elsewhere than the test's class path. */
    void include(Class<?> type) {
        if (moduleOf(type) == null) {
            locationOf(type).ifPresent(path -> classPath.add(path.toString()));
        }
    }

    /** Lets this library reflect on the package of a class. */
    void open(Class<?> type) {
        String module = moduleOf(type);
        if (module != null) {
            String library = Optional.ofNullable(moduleOf(Jvm.class)).orElse("ALL-UNNAMED");
            options.add("--add-opens=" + module + "/" + type.getPackage().getName() + "=" + library);
        }
    }

    List<String> command(String... words) {
        List<String> command = new ArrayList<>(Arrays.asList(JAVA.toString(), "-ea"));
        command.addAll(options);
        if (System.getProperty("jdk.module.main") != null) { // the option that named this root module is not forwarded
            command.add("--add-modules=" + System.getProperty("jdk.module.main"));
        }
        Collections.addAll(command, "-cp", String.join(File.pathSeparator, classPath));
        Collections.addAll(command, words);
        return command;
    }

    /** Returns the class path with all modules, for a command that has no other option. */
    String flatClassPath() {
        Stream<String> modules = options.stream().filter(option -> option.matches("--(patch-module|module-path)=.*"))
            .sorted(Collections.reverseOrder()).map(option -> option.replaceFirst("--patch-module=[^=]*=|--module-path=", ""));
        return Stream.concat(modules, classPath.stream()).collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns null for a class in no named module. */
    private static String moduleOf(Class<?> type) {
        try {
            Object module = Class.class.getMethod("getModule").invoke(type);
            return (String) module.getClass().getMethod("getName").invoke(module);
        } catch (ReflectiveOperationException java8) {
            return null;
        }
    }

    /** Uses reflection, because a module into which this file is copied need not read java.management. */
    private static List<?> inputArguments() {
        try {
            Object runtime = Class.forName("java.lang.management.ManagementFactory").getMethod("getRuntimeMXBean").invoke(null);
            return (List<?>) Class.forName("java.lang.management.RuntimeMXBean").getMethod("getInputArguments").invoke(runtime);
        } catch (ReflectiveOperationException e) {
            Build.warn("toolchain-limit", "this JVM lacks the module java.management, so its options do not reach the program");
            return Collections.emptyList();
        }
    }

    static List<String> forwardedOptions(List<?> arguments) {
        return arguments.stream().map(String::valueOf).filter(Jvm::isForwarded).collect(Collectors.toList());
    }

    private static boolean isForwarded(String option) {
        Matcher property = READ_AT_START.matcher(option);
        return FORWARDED.matcher(option).matches()
            || property.matches() && !NOT_FORWARDED.matcher(property.group(1)).matches() && !MAY_BE_SECRET.matcher(option).matches();
    }

    static Map<String, String> forwardedProperties() {
        Map<String, String> forwarded = new TreeMap<>();
        for (String name : System.getProperties().stringPropertyNames()) {
            boolean isVariable = name.startsWith("env.") && System.getenv(name.substring("env.".length())) != null; // as Maven has them
            if (!isVariable && !NOT_FORWARDED.matcher(name).matches()) {
                forwarded.put(name, System.getProperty(name, ""));
            }
        }
        return forwarded;
    }

    /** Maven sets basedir in every build. */
    static boolean hasOwnProperties() { return PROPERTIES.keySet().stream().anyMatch(name -> !name.equals("basedir")); }

    static String encodedProperties() { return Words.encodePairs(PROPERTIES); }
}

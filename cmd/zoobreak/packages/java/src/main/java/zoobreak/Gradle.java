package zoobreak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One test task of Gradle. It skips a task whose inputs are unchanged, and knows neither plans nor seeds as inputs. */
final class Gradle extends Build {
    private static final Pattern TOKEN = Pattern.compile("(?<!:)//.*|(?s:(?<![*\\w])/\\*.*?\\*/)|doNotTrackState[ (]*['\"]zoobreak|[{};\\n]");
    private static boolean warnedOfCache;

    private final Path root;
    private final Path start;
    private final String task;

    Gradle(Path module, Path shellDirectory, String task) {
        super(module);
        this.task = task;
        root = ancestors(module).stream()
            .filter(dir -> Files.exists(dir.resolve("settings.gradle")) || Files.exists(dir.resolve("settings.gradle.kts")))
            .findFirst().orElse(module);
        start = shellDirectory.startsWith(root) ? shellDirectory : root;
    }

    static boolean runsThis() { return System.getProperty("org.gradle.test.worker") != null; }

    /** A worker has the variables of the shell that has called Gradle, and a temporary directory with the name of its task. */
    static Gradle running(Path module) {
        Matcher task = Pattern.compile(".*/tmp/([^/]+)/work").matcher(System.getProperty("org.gradle.internal.worker.tmpdir", ""));
        return new Gradle(module, real(Paths.get(System.getenv().getOrDefault("PWD", "/"))), task.matches() ? task.group(1) : "test");
    }

    /** Knows the usual place of classes, MODULE/build/classes/LANGUAGE/SOURCE_SET. */
    static Optional<Path> moduleOf(Path classes) {
        Matcher usual = Pattern.compile("(.+)/build/classes/[^/]+/[^/]+").matcher(real(classes).toString());
        return usual.matches() ? Optional.of(Paths.get(usual.group(1))).filter(dir -> Files.exists(dir.resolve("src"))) : Optional.empty();
    }

    @Override
    Path start() { return start; }

    @Override
    String replayCommand(TestName test) {
        Path wrapper = root.resolve("gradlew");
        String launcher = !Files.exists(wrapper) ? "gradle" : start.equals(root) ? "./gradlew" : start.relativize(wrapper).toString();
        String project = start.equals(module) ? "" : " -p " + shellWord(start.relativize(module).toString());
        return "ZOOBREAK_PLAN={plan} " + launcher + project + " " + shellWord(task) + " --tests "
            + shellWord(test.selectedClass() + test.selectedMethod().map("."::concat).orElse(""));
    }

    @Override
    void beforeHunt(Class<?> testClass) throws IOException {
        synchronized (Gradle.class) {
            if (isUntracked()) {
                return;
            }
            Optional<Path> classes = Jvm.locationOf(testClass);
            boolean changed = classes.isPresent() && changeAnInput(module.resolve("src"), classes.get());
            // The build cache has a result under the inputs from before that change, which a new checkout has again.
            if ((!changed || usesBuildCache()) && !warnedOfCache) {
                warnedOfCache = true;
                warn("toolchain-limit",
                    "Gradle may reuse this result for other plans or seeds; add doNotTrackState(\"zoobreak\") to the task " + task);
            }
        }
    }

    /** Reports whether a build file calls doNotTrackState for this task of this project. If that is unclear, it does not. */
    boolean isUntracked() {
        String thisTask = "(?s).*(\\b" + Pattern.quote(task) + "\\b|withType\\W+Test\\b).*";
        for (Path directory : ancestors(module)) {
            for (String file : Arrays.asList("build.gradle", "build.gradle.kts")) {
                for (String scope : scopesOfUntracking(textOf(directory.resolve(file)))) {
                    boolean forThisProject = scope.contains("allprojects") || directory.equals(module) != scope.contains("subprojects");
                    if (directory.startsWith(root) && forThisProject && scope.matches(thisTask) && !scope.matches("(?s).*\\b(project|if)\\b.*")) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Returns, for each such call, the text before the braces around it, and that before it on its line. */
    private static List<String> scopesOfUntracking(String script) {
        List<String> scopes = new ArrayList<>();
        List<String> blocks = new ArrayList<>();
        Matcher token = TOKEN.matcher(script);
        for (int from = 0; token.find(); from = token.end()) {
            String before = script.substring(from, token.start());
            if (token.group().equals("{")) {
                blocks.add(before);
            } else if (token.group().equals("}") && !blocks.isEmpty()) {
                blocks.remove(blocks.size() - 1);
            } else if (token.group().startsWith("doNotTrackState")) {
                scopes.add(String.join(" ", blocks) + " " + before);
            }
        }
        return scopes;
    }

    private boolean usesBuildCache() {
        Path home = Paths.get(System.getenv().getOrDefault("GRADLE_USER_HOME", System.getProperty("user.home") + "/.gradle"));
        Pattern caching = Pattern.compile("(?m)^\\s*org\\.gradle\\.caching\\s*[=:]\\s*true");
        return Stream.of(root, home).anyMatch(dir -> caching.matcher(textOf(dir.resolve("gradle.properties"))).find());
    }

    /**
     * Rewrites a resource of the test, which Git ignores. It must be among the sources: Gradle's daemon overlooks changes
     * in a directory that the same build has written.
     */
    static boolean changeAnInput(Path sources, Path classes) throws IOException {
        Path sourceSet = sources.resolve(classes.getFileName().toString());
        if (!Files.isWritable(sourceSet) || !classes.toString().matches(".*/classes/[^/]+/[^/]+")) {
            return false;
        }
        Path folder = Files.createDirectories(sourceSet.resolve("resources/zoobreak-ran"));
        Files.write(folder.resolve(".gitignore"), Collections.singleton("*"));
        Files.write(folder.resolve("README"), Arrays.asList("Each hunt rewrites this file, so that Gradle runs the tests again.",
            "To do without it, add doNotTrackState(\"zoobreak\") to the task test.", UUID.randomUUID().toString()));
        // The next build has this directory on the class path, and a plan should see the same files in both.
        Files.createDirectories(classes.getParent().getParent().resolveSibling("resources").resolve(classes.getFileName()));
        return true;
    }
}

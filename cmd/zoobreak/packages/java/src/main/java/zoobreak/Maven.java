package zoobreak;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One call of Maven. A replay keeps those of its arguments that decide whether and how a test runs. */
final class Maven extends Build {
    private static final String LAUNCHER = "org.codehaus.plexus.classworlds.launcher.Launcher";
    private static final String WRAPPER = "org.apache.maven.wrapper.MavenWrapperMain";
    private static final String KEPT = "-(P|f|s|gs|t|gt)|--(activate-profiles|file|(global-)?(settings|toolchains))";
    private static final String FROM_INTEGRATION = "((pre|post)-)?integration-test|verify|install|deploy";
    /** Matches the properties that select tests or seeds, or that would hide the failure. */
    private static final String REPLACED = "(it\\.)?test|zoobreak\\.(?!binary$).*|.*failIfNo.*|maven\\.test\\.failure\\.ignore|.*\\.rerunFailing.*";
    private static final String PUBLIC = "zoobreak\\.binary|maven\\.repo\\.local|jvm|revision|.*\\.version";

    private final Path start;
    private final String launcher;
    private final boolean reportsAsFailsafe;
    private final List<String> goals = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<String> withheld = new ArrayList<>();
    private Path root;

    Maven(Path module, Path start, String launcher, List<String> arguments, boolean reportsAsFailsafe) {
        super(module);
        this.start = start;
        this.launcher = launcher;
        this.reportsAsFailsafe = reportsAsFailsafe;
        root = start;
        for (Iterator<String> words = arguments.stream().flatMap(Maven::detachValue).iterator(); words.hasNext();) {
            String word = words.next();
            if (word.matches(KEPT + "|-(D|pl|rf)|--(define|projects|resume-from)") && words.hasNext()) {
                readOption(word, words.next());
            } else if (!word.startsWith("-")) {
                goals.add(word);
            }
        }
    }

    static boolean runsThis() { return System.getProperty("surefire.test.class.path") != null; }

    /** Only Maven's process has its directory and its exact arguments. A daemon or an IDE has none, so the top POM stands in. */
    static Maven running(Path module) {
        boolean failsafe = runsThis() && reportsAsFailsafe(commandLine(Paths.get("/proc/self")));
        for (Path process = Paths.get("/proc/self"); runsThis() && Files.exists(process); process = parentOf(process)) {
            List<String> words = commandLine(process);
            int main = Math.max(words.indexOf(LAUNCHER), words.indexOf(WRAPPER));
            if (main >= 0) {
                Path start = real(process.resolve("cwd"));
                boolean wrapped = words.contains(WRAPPER) || words.stream().anyMatch(word -> word.matches("-Dmaven\\.home=.*/wrapper/dists/.*"));
                return new Maven(module, start, wrapped ? wrapperFrom(start) : "mvn", words.subList(main + 1, words.size()), failsafe);
            }
        }
        Path top = ancestors(module).stream().filter(dir -> Files.exists(dir.resolve("pom.xml"))).reduce((inner, outer) -> outer).orElse(module);
        return new Maven(module, top, "mvn", Arrays.asList(System.getenv().getOrDefault("MAVEN_CMD_LINE_ARGS", "").split(" +")), failsafe);
    }

    private static List<String> commandLine(Path process) { return Arrays.asList(textOf(process.resolve("cmdline")).split("\0")); }

    private static Path parentOf(Path process) {
        Matcher parent = Pattern.compile("(?m)^PPid:\\s*(\\d+)").matcher(textOf(process.resolve("status")));
        return Paths.get("/proc", parent.find() ? parent.group(1) : "0");
    }

    private static String wrapperFrom(Path start) {
        return ancestors(start).stream().map(dir -> dir.resolve("mvnw")).filter(Files::exists).findFirst()
            .map(script -> script.getParent().equals(start) ? "./mvnw" : start.relativize(script).toString()).orElse("mvn");
    }

    /** Both plugins start the same program. Its last arguments are a directory, a name for dumps, and files of settings there. */
    private static boolean reportsAsFailsafe(List<String> fork) {
        for (int i = Math.max(fork.size() - 4, 0); i + 2 < fork.size(); i++) {
            File settings = new File(fork.get(i), fork.get(i + 2));
            if (settings.isFile()) {
                return Pattern.compile("(?m)^reportsDirectory=.*/failsafe-reports").matcher(textOf(settings.toPath())).find();
            }
        }
        return false;
    }

    private static Stream<String> detachValue(String word) {
        Matcher attached = Pattern.compile("(?s)(--[a-z-]+)=(.*)|(-[DPs]|-f(?!(?:ae|f|n|os)$))=?(.+)").matcher(word);
        if (!attached.matches()) {
            return Stream.of(word);
        }
        return attached.group(1) == null ? Stream.of(attached.group(3), attached.group(4)) : Stream.of(attached.group(1), attached.group(2));
    }

    private void readOption(String option, String value) {
        if (option.matches("-D|--define")) {
            readProperty(value);
        } else if (option.equals("-P")) {
            kept.add(shellWord(option + value));
        } else if (option.matches(KEPT)) {
            kept.add(option + " " + shellWord(value));
        }
        if (option.matches("-f|--file")) {
            Path pom = real(start.resolve(value));
            root = Files.isDirectory(pom) ? pom : pom.getParent();
        }
    }

    /** Reports store the command. So it has only values that are no secrets: switches, and those by which a POM activates a profile. */
    private void readProperty(String definition) {
        String[] parts = definition.split("=", 2);
        if (parts[0].matches(REPLACED)) {
            return;
        }
        boolean isPublic = parts.length == 1 || parts[1].matches("(?i)|true|false") || parts[0].matches(PUBLIC)
            || Stream.concat(Stream.of(root), ancestors(module).stream())
                .anyMatch(dir -> textOf(dir.resolve("pom.xml")).contains("<value>" + parts[1] + "</value>"));
        if (isPublic) {
            kept.add(shellWord("-D" + definition));
        } else if (parts[0].matches("[\\w.-]+") && !parts[0].matches("(excludedG|g)roups")) {
            withheld.add("-D" + parts[0]);
        }
    }

    @Override
    Path start() { return start; }

    @Override
    String replayCommand(TestName test) {
        boolean reachesFailsafe = goals.stream().anyMatch(goal -> goal.matches(FROM_INTEGRATION + "|.*failsafe.*"));
        boolean mayBeFailsafe = reachesFailsafe || goals.stream().allMatch(String::isEmpty);
        boolean failsafe = reportsAsFailsafe || mayBeFailsafe && test.selectedClass().matches("IT[A-Z].*|.*IT(Case)?(\\$.*)?");
        List<String> words = new ArrayList<>(Arrays.asList(launcher, replayGoals(failsafe)));
        words.addAll(kept);
        if (!root.equals(module)) {
            Collections.addAll(words, "-pl", shellWord(root.relativize(module).toString()), "-am");
            words.add("-D" + (failsafe ? "failsafe" : "surefire") + ".failIfNoSpecifiedTests=false");
        }
        words.add((failsafe ? "-Dit.test=" : "-Dtest=") + shellWord(test.selectedClass() + test.selectedMethod().map("#"::concat).orElse("")));
        words.add("-Dzoobreak.plan={plan}");
        return String.join(" ", words) + (withheld.isEmpty() ? "" : "  # add your " + String.join(", ", withheld));
    }

    /** A replay never installs or deploys. Failsafe fails a build only in its goal verify. */
    private String replayGoals(boolean failsafe) {
        List<String> direct = goals.stream().filter(goal -> goal.matches(".*" + (failsafe ? "failsafe" : "surefire") + "(-plugin)?:.*"))
            .map(Build::shellWord).collect(Collectors.toList());
        if (!direct.isEmpty()) {
            boolean lacksVerify = failsafe && direct.stream().noneMatch(goal -> goal.contains(":verify"));
            return "test-compile " + String.join(" ", direct) + (lacksVerify ? " failsafe:verify" : "");
        }
        if (failsafe || goals.stream().anyMatch(goal -> goal.matches(FROM_INTEGRATION))) {
            return "verify";
        }
        return goals.contains("package") ? "package" : "test";
    }
}

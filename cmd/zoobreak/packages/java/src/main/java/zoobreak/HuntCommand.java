package zoobreak;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the arguments and variables of one test's {@code zoobreak hunt}, and runs it. */
final class HuntCommand {
    static final int DEFAULT_SEEDS = 20;

    final Map<String, String> environment = new TreeMap<>(System.getenv());

    private final Options options;
    private final List<String> program = new ArrayList<>();
    private final List<String> flags = new ArrayList<>();
    private final List<String> searchFlags = new ArrayList<>();
    private final Map<String, String> settings = new TreeMap<>();
    private TestName name;
    private String seeds;

    HuntCommand(TestName name, Options options) {
        this.name = name;
        this.options = options;
    }

    /** Appends words to the program's command. */
    void runs(List<String> words) { program.addAll(words); }

    /** The default is left to zoobreak, because a scenario file may have its own. */
    void seeds(int count) { seeds = count == DEFAULT_SEEDS ? null : "--set=seeds=" + count; }

    /** Adds settings that zoobreak checks, each as NAME=VALUE. */
    void settings(String... entries) { Stream.of(entries).forEach(entry -> flags.add("--set=" + entry)); }

    /** Sets a flag that has one value. An empty one leaves zoobreak's default. */
    void set(String flag, String value) { settings.compute(flag, (same, former) -> value.isEmpty() ? null : value); }

    void flags(String... words) { Collections.addAll(flags, words); }

    /** Adds flags that a replay of one plan leaves out. */
    void searchFlags(String... words) { Collections.addAll(searchFlags, words); }

    /** Adds a warning to the result, unless the test accepts it. */
    void warn(String kind, String text) { flags.add("--warn=" + kind + "=" + text); }

    void nameCase(String folder) { name = name.withCase(folder); }

    /** Gives the program a value that may be a secret. zoobreak stores a program's arguments, but not such a variable. */
    void pass(String variable, String value) {
        environment.put(variable, value);
        flags.add("--env=" + variable);
    }

    void shareClassPath() {
        environment.put("CLASSPATH", new Jvm(name.testClass).flatClassPath());
        environment.merge("PATH", Jvm.JAVA.getParent().toString(), (path, bin) -> bin + File.pathSeparator + path);
    }

    /** Returns a result that has passed or was skipped. */
    Result execute() throws IOException, InterruptedException {
        Result result = run();
        result.print(name);
        result.throwUnlessPassed(name);
        return result;
    }

    /** Returns any result, and leaves it to the caller to show it. */
    Result run() throws IOException, InterruptedException {
        Optional<Result> skipped = whyNoSimulator().map(Result::skipped);
        if (skipped.isPresent()) {
            return skipped.get();
        }
        Build build = Build.of(name.module);
        build.beforeHunt(name.testClass);
        Optional<String> plan = options.get("plan").map(given -> locate(given, build));
        if (plan.filter(name::isOfAnotherModule).isPresent()) {
            return Result.skipped(plan.get() + " is a plan of another test").silent();
        }
        UnusedPlans.warnOfTests(name, build);
        List<String> command = new ArrayList<>(Arrays.asList(Binary.find(options), "hunt", "--json", "--lifeline"));
        Collections.addAll(command, "--framework=junit", "--test-name=" + name, "--paths-from=" + build.start());
        Collections.addAll(command, "--plans=" + name.plans(), "--out=" + name.out());
        command.add("--replay-command=" + replayCommand(build).replace("{plan}", planFromStart(plan, build)));
        for (Path former : name.formerFolders()) {
            warn("input-suspect",
                "the plans in " + build.shown(former) + " still run, but this test now keeps its plans in " + build.shown(name.plans()));
            command.add("--plans=" + former);
        }
        addSettings(command, plan);
        command.add("--");
        command.addAll(program);
        return Command.run(command, environment, name.toString());
    }

    /** A binary that the user names may run elsewhere, as in a container, so it answers for itself. */
    private Optional<String> whyNoSimulator() {
        return options.isOn("real") || options.get("binary").isPresent() ? Optional.empty()
            : Binary.whyNoSimulator(System.getProperty("os.name"), System.getProperty("os.arch"), System.getenv());
    }

    /** Is execute for a caller that takes a return for a pass. A hunt that only had no plan to run has always returned. */
    void executeOrAbort() throws IOException, InterruptedException {
        Result result = execute();
        if (result.isSkipped() && (options.isOn("real") || !Binary.hasSimulator(System.getProperty("os.name"), System.getProperty("os.arch")))) {
            throw result.asAbort(name);
        }
    }

    private String replayCommand(Build build) {
        String command = build.replayCommand(name);
        return !options.isOn("real") ? command
            : command.replace("-Dzoobreak.plan=", "-Dzoobreak.real -Dzoobreak.plan=").replace("ZOOBREAK_PLAN=", "ZOOBREAK_REAL=1 ZOOBREAK_PLAN=");
    }

    private void addSettings(List<String> command, Optional<String> plan) {
        command.add("--settings-from=test");
        settings.forEach((flag, value) -> command.add("--" + flag + "=" + value));
        command.addAll(flags);
        Optional.ofNullable(seeds).ifPresent(command::add);
        command.addAll(plan.map(file -> Collections.singletonList("--plan=" + file)).orElse(searchFlags));
        command.addAll(options.forwarded());
        command.addAll(overridingFlags(plan.isPresent() ? Collections.emptyList() : searchFlags));
        if (options.isOn("real")) {
            command.add("--real");
            Stream.of("runs", "debug").forEach(option -> options.get(option).ifPresent(value -> command.add("--" + option + "=" + value)));
        }
    }

    /** Returns the flags of the test that beat the options of the build: the extent of its search, and two switches that it has turned on. */
    private List<String> overridingFlags(List<String> search) {
        List<String> again = new ArrayList<>();
        for (int i = 0; i < search.size(); i++) {
            String flag = search.get(i).matches("--(seeds|for)") && i + 1 < search.size() ? search.get(i) + "=" + search.get(i + 1) : search.get(i);
            if (flag.matches("--(seeds|for)=.*")) {
                again.add("--set=" + flag.substring(2));
            }
        }
        Stream.of("no-faults", "keep-going").filter(flag -> flags.contains("--" + flag) || search.contains("--" + flag))
            .forEach(flag -> again.add("--set=" + flag));
        return again;
    }

    /** A plan's path may begin in the working directory, in the module, or where the build was started. */
    private String locate(String plan, Build build) {
        if (new File(plan).isAbsolute() || new File(plan).exists()) {
            return plan;
        }
        return Stream.of(build.start(), name.module).map(directory -> new File(directory.toFile(), plan)).filter(File::exists)
            .findFirst().map(file -> Build.fromHere(file.toPath()).toString()).orElse(plan);
    }

    /** zoobreak fills in a path from the working directory, unless it was given an absolute one or a plan as a line of text. */
    private static String planFromStart(Optional<String> given, Build build) {
        String here = build.shown(Paths.get("")).toString();
        boolean staysAsGiven = given.map(File::new).filter(file -> file.isAbsolute() || !file.exists()).isPresent();
        return here.isEmpty() || staysAsGiven ? "{plan}" : Build.shellWord(here) + "/{plan}";
    }
}

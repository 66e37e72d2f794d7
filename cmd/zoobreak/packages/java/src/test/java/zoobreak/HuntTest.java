package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import example.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.opentest4j.TestAbortedException;

/** Runs tests against a script that stands for the command, records its arguments, and prints a given result. */
class HuntTest {
    private Path dir;

    @BeforeEach
    void passByDefault(@TempDir Path temporary) throws IOException {
        dir = temporary;
        answer("'verdict':'pass'");
        Samples.CALLS.clear();
    }

    @AfterEach
    void clearOptions() {
        System.getProperties().keySet().removeIf(name -> name.toString().startsWith("zoobreak."));
    }

    @Test
    void optionsBecomeFlagsAndNothingRunsOutside() throws IOException {
        assertEquals(1, run(Samples.Options.class).getTestsSucceededCount());
        List<String> flags = flags("--");
        assertTrue(flags.containsAll(Arrays.asList("--clients=2", "--set=seeds=7", "--with=kills", "--with=data-loss", "--env=MODE",
            "--accept=HERD", "--accept=ME-effect", "--expect=always: x", "--with=threads",
            "--plans=zoobreak-plans/example.Samples.Options/hunts")), flags.toString());
        assertFalse(flags.toString().contains("secret"));
        assertEquals(Collections.emptyList(), flags("--checker"));
        assertEquals(Collections.emptyList(), Samples.CALLS);
    }

    @Test
    void eachExistingTestIsAHuntAndNothingRunsOutside() throws IOException {
        assertEquals(4, run(Samples.Existing.class).getTestsSucceededCount());
        assertEquals(4, flags("--plans").stream().distinct().count());
        assertEquals(4, flags("--no-ensemble").size());
        assertEquals(3, flags("--with=threads").size());
        assertEquals(3, flags("--time-limit=5m").size());
        answer("'verdict':'fail'");
        assertEquals(4, run(Samples.Existing.class).getTestsFailedCount());
        assertEquals(Collections.emptyList(), Samples.CALLS);
    }

    @Test
    void onlyTheLimitsThatATestSetsBecomeFlags() throws Exception {
        run(Samples.Options.class);
        assertFalse(flags("--").toString().matches(".*(thorough|--longest-outage|-session|--packages|--servers).*"));
        run(Samples.Limits.class);
        Zoobreak.hunt(Paths.get("a.yaml")).longestOutage(Duration.ofSeconds(5)).run();
        assertTrue(flags("--").containsAll(Arrays.asList("--with=thorough", "--longest-outage=30s", "--min-session=4s", "--max-session=1m",
            "--strict", "--set=duration=60s",
            "--packages=a.b,c", "--servers=pom.xml", "--longest-outage=5000ms")), flags("--").toString());
    }

    @Test
    void theBuildChoosesSeedsOrOnePlan() throws IOException {
        System.setProperty("zoobreak.seeds", "5..9");
        run(Samples.Options.class);
        System.setProperty("zoobreak.plan", "p.json");
        run(Samples.Options.class);
        assertTrue(flags("--set").indexOf("--set=seeds=5..9") > flags("--set").indexOf("--settings-from=option"));
        assertEquals(Collections.singletonList("--plan=p.json"), flags("--plan="));
    }

    @Test
    void seedsAmongTheHuntFlagsBeatThoseOfTheBuild() throws Exception {
        System.setProperty("zoobreak.seeds", "5..9");
        Zoobreak.hunt(Paths.get("a.yaml")).huntFlags("--seeds", "7..7").run();
        assertEquals(Arrays.asList("--set=seeds=5..9", "--set=seeds=7..7"), flags("--set=seeds"));
    }

    @Test
    void aRealRunThatShowsNothingIsSkipped() throws IOException {
        System.setProperty("zoobreak.real", "");
        System.setProperty("zoobreak.debug", "2");
        answer("'verdict':'skipped','headline':'not reproduced'");
        assertEquals(0, run(Samples.Options.class).getTestsSucceededCount());
        assertTrue(flags("--").containsAll(Arrays.asList("--real", "--debug=2")));
        assertThrows(TestAbortedException.class, () -> Zoobreak.hunt(Paths.get("a.yaml")).run());
    }

    @Test
    void aFailureHasItsHeadlineAndTheUsersLine() throws IOException {
        answer("'verdict':'fail','headline':'a \\'b\\' \\u003c c','later':[{'x':[1,true]}],"
            + "'frames':[{'function':'com.acme.Shards.assign','file':'src/Shards.java','line':42}]");
        Throwable thrown = failureOf(Samples.Options.class);
        assertEquals(AssertionError.class, thrown.getClass());
        assertEquals("a \"b\" < c", thrown.getMessage());
        assertEquals(new StackTraceElement("com.acme.Shards", "assign", "Shards.java", 42), thrown.getStackTrace()[0]);
        assertEquals("hunts", thrown.getStackTrace()[1].getMethodName());
    }

    @Test
    void onlyAPassPasses() throws IOException {
        answer("'verdict':'undecided'");
        assertEquals(AssertionError.class, failureOf(Samples.Options.class).getClass());
        answer("'verdict':'error'");
        assertEquals(IllegalStateException.class, failureOf(Samples.Options.class).getClass());
        answer("'verdict':'skipped'");
        assertEquals(1, run(Samples.Options.class).getTestsAbortedCount());
        script("echo unknown flag >&2");
        assertEquals("zoobreak exited with 0 and no result: unknown flag", failureOf(Samples.Options.class).getMessage());
    }

    @Test
    void eachCaseHasItsOwnPlans() throws IOException {
        assertEquals(3, run(Samples.Cases.class).getTestsSucceededCount());
        assertEquals(3, flags("--plans").stream().distinct().count());
        assertTrue(flags("--plans").contains("--plans=zoobreak-plans/example.Samples.Cases/each/plain"));
    }

    @Test
    void testsThatShareAMethodHaveTheirOwnPlansInsideTheProject() throws IOException {
        run(Samples.Shared.class);
        List<String> folders = flags("--plans").stream().map(flag -> flag.replaceAll("-\\w{6}$", "")).sorted().collect(Collectors.toList());
        String prefix = "--plans=zoobreak-plans/example.Samples.Shared/";
        assertEquals(Arrays.asList(prefix + "first/locks-a", prefix + "second/locks-a"), folders);
    }

    @Test
    void aNestedHuntHasThePropertiesAroundIt() throws IOException {
        TestExecutionSummary summary = run(Samples.Outer.class);
        assertEquals(1, summary.getTestsSucceededCount());
        assertEquals(0, summary.getTotalFailureCount());
        assertTrue(flags("--checker").contains("--checker=example.Samples$Outer"));
    }

    @Test
    void anInheritedNestedHuntChecksThePropertiesOfTheHeir() throws IOException {
        TestExecutionSummary summary = run(Samples.Heir.class);
        assertEquals(1, summary.getTestsSucceededCount());
        assertEquals(0, summary.getTotalFailureCount());
        assertTrue(flags("--replay-command").get(0).contains("-Dtest='Samples$Heir' "));
    }

    @Test
    void optionsComeFromJUnitsConfigurationToo() throws IOException {
        System.setProperty("zoobreak.workers", "1");
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(Samples.Options.class))
            .configurationParameter("zoobreak.settle", "9s")
            .configurationParameter("zoobreak.seeds", "4").configurationParameter("zoobreak.no-faults", "").build());
        assertTrue(flags("--").containsAll(Arrays.asList("--set=seeds=4", "--set=no-faults=", "--set=workers=1")), flags("--").toString());
        assertTrue(flags("--set").contains("--set=settle=9s"));
    }

    @Test
    void aPropertyThatWouldCheckNothingIsAnError() {
        assertTrue(failureOf(Samples.Lonely.class).getMessage().contains("nothing checks the property holds"));
        assertTrue(failureOf(Samples.Predicate.class).getMessage().contains("must be declared as void holds(Tree tree)"));
    }

    @Test
    @Timeout(60)
    void anInterruptEndsTheCommand() throws Exception {
        script("cat; touch \"$0.ended\"");
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> Zoobreak.hunt(Paths.get("a.yaml")).run());
        while (!Files.exists(dir.resolve("zoobreak.ended"))) {
            Thread.sleep(10);
        }
    }

    @Test
    @Timeout(60)
    void anInterruptKeepsTheFindingSoFar() throws Exception {
        answer("'verdict':'fail','headline':'two holders'");
        script("cat; cat \"$0.json\"");
        Thread.currentThread().interrupt();
        assertEquals("two holders", assertThrows(AssertionError.class, () -> Zoobreak.hunt(Paths.get("a.yaml")).run()).getMessage());
        assertTrue(Thread.interrupted());
    }

    private void answer(String fields) throws IOException {
        Files.write(dir.resolve("zoobreak.json"), ("{'type':'result'," + fields + "}\n").replace('\'', '"').getBytes(UTF_8));
        script("printf '%s\\n' \"$@\" >>\"$0.arguments\"; cat \"$0.json\"");
    }

    private void script(String body) throws IOException {
        Path script = Files.write(dir.resolve("zoobreak"), Arrays.asList("#!/bin/sh", body));
        assertTrue(script.toFile().setExecutable(true));
        System.setProperty("zoobreak.binary", script.toString());
    }

    private List<String> flags(String prefix) throws IOException {
        return Files.readAllLines(dir.resolve("zoobreak.arguments")).stream().filter(word -> word.startsWith(prefix)).collect(Collectors.toList());
    }

    private static TestExecutionSummary run(Class<?> type) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(type)).build(), listener);
        return listener.getSummary();
    }

    private static Throwable failureOf(Class<?> type) {
        List<TestExecutionSummary.Failure> failures = run(type).getFailures();
        assertEquals(1, failures.size());
        return failures.get(0).getException();
    }
}

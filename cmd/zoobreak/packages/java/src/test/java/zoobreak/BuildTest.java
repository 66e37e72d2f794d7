package zoobreak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import example.Samples;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildTest {
    private static final TestName TEST =
        new TestName(Samples.Outer.class, "m", Paths.get("a", "b"), Collections.emptyList(), Collections.emptyList());

    @Test
    void optionsReachTheProgramButAgentsAndValuesDoNot() {
        List<String> wanted = Arrays.asList("--add-opens=java.base/java.lang=ALL-UNNAMED", "--enable-preview", "-Djdk.attach.allowAttachSelf");
        assertEquals(wanted, Jvm.forwardedOptions(Arrays.asList("-javaagent:jacoco.jar", wanted.get(0), "-agentlib:jdwp=server=y",
            wanted.get(1), "-Dpassword=x", wanted.get(2), "-Xmx8g", "-Djdk.http.proxyPassword=x", "-Djava.io.tmpdir=/a")));
    }

    @Test
    void onlyTheUsersPropertiesReachTheProgram() {
        List<String> own = Arrays.asList("app.mode", "java.security.auth.login.config", "user.table", "env.name", "path.home", "java.awt.headless");
        List<String> ofBuild = Arrays.asList("zoobreak.seeds", "it.test", "org.gradle.test.worker", "env.PATH");
        own.forEach(name -> System.setProperty(name, "x"));
        ofBuild.forEach(name -> System.setProperty(name, "x"));
        try {
            assertTrue(Jvm.forwardedProperties().keySet().containsAll(own));
            assertTrue(Collections.disjoint(Jvm.forwardedProperties().keySet(), ofBuild));
            assertTrue(Collections.disjoint(Jvm.forwardedProperties().keySet(), Arrays.asList("java.home", "user.dir", "sun.java.command")));
        } finally {
            own.forEach(System::clearProperty);
            ofBuild.forEach(System::clearProperty);
        }
    }

    @Test
    void eachRunChangesAnInputOfGradle(@TempDir Path module) throws IOException {
        Path classes = module.resolve("build/classes/kotlin/slowTest");
        assertFalse(Gradle.changeAnInput(module.resolve("src"), classes), "the sources are elsewhere");
        Path stamp = Files.createDirectories(module.resolve("src/slowTest")).resolve("resources/zoobreak-ran/README");
        assertTrue(Gradle.changeAnInput(module.resolve("src"), classes));
        List<String> first = Files.readAllLines(stamp);
        Gradle.changeAnInput(module.resolve("src"), classes);
        assertNotEquals(first, Files.readAllLines(stamp));
    }

    @Test
    void aReplayKeepsWhatDecidesHowMavenRunsTheTest(@TempDir Path root) throws IOException {
        Files.write(root.resolve("pom.xml"), Collections.singleton("<property><name>stage</name><value>ci</value></property>"));
        String rest = " -Dtest='Samples$Outer#m' -Dzoobreak.plan={plan}";
        assertEquals("mvn test" + rest, mavenReplay(root, root, "-B clean test -Dzoobreak.seeds=3 -Dtest=A -pl install", false));
        assertEquals("mvn verify '-P!a,b' -s s.xml -Dstage=ci -Dfast" + rest + "  # add your -Ddb.password",
            mavenReplay(root, root, "-P !a,b -s s.xml -fae deploy -Dstage=ci -D fast -Ddb.password=x", false));
        assertEquals("mvn test -f shop -pl api -am -Dsurefire.failIfNoSpecifiedTests=false" + rest,
            mavenReplay(Files.createDirectories(root.resolve("shop/api")), root, "-f shop test", false));
        assertEquals("mvn verify -Pit -Dit.test='Samples$Outer#m' -Dzoobreak.plan={plan}", mavenReplay(root, root, "integration-test -Pit", true));
        assertEquals("mvn test-compile surefire:test@slow" + rest, mavenReplay(root, root, "surefire:test@slow sonar:sonar", false));
    }

    private static String mavenReplay(Path module, Path start, String arguments, boolean failsafe) {
        return new Maven(module, start, "mvn", Arrays.asList(arguments.split(" ")), failsafe).replayCommand(TEST);
    }

    @Test
    void aReplayKeepsGradlesTaskAndDirectory(@TempDir Path root) throws IOException {
        Files.createFile(root.resolve("settings.gradle.kts"));
        Files.createFile(root.resolve("gradlew"));
        Path module = root.resolve("api");
        assertEquals("ZOOBREAK_PLAN={plan} ./gradlew -p api slow --tests 'Samples$Outer.m'", new Gradle(module, root, "slow").replayCommand(TEST));
        assertEquals("ZOOBREAK_PLAN={plan} ../gradlew test --tests 'Samples$Outer.m'", new Gradle(module, module, "test").replayCommand(TEST));
    }

    @Test
    void onlyTheTaskThatSaysSoIsUntracked(@TempDir Path root) throws IOException {
        Files.createFile(root.resolve("settings.gradle"));
        Path module = root.resolve("api");
        Path script = root.resolve("build.gradle");
        Files.write(script, Arrays.asList("test {", "  exclude '**/*IT*'", "  doNotTrackState('zoobreak')", "}",
            "// slow.doNotTrackState('zoobreak')"));
        assertTrue(new Gradle(root, root, "test").isUntracked());
        assertFalse(new Gradle(root, root, "slow").isUntracked());
        assertFalse(new Gradle(module, root, "test").isUntracked());
        Files.write(script, Collections.singleton("subprojects { tasks.withType<Test> { doNotTrackState(\"zoobreak\") } }"));
        assertTrue(new Gradle(module, root, "slow").isUntracked());
        assertFalse(new Gradle(root, root, "test").isUntracked());
    }

    @Test
    void plansOfAMissingTestAreNoticed(@TempDir Path module) throws IOException {
        List<String> unused = Arrays.asList("example.Gone/hunts", "example.Samples.Options/renamed");
        List<String> used = Arrays.asList("example.Samples.Cases/each/plain", "example.Samples.Heir.Inner/hunts", "example.Slow/any", "test_a/b");
        for (String folder : Stream.concat(unused.stream(), used.stream()).collect(Collectors.toList())) {
            Files.createFile(Files.createDirectories(module.resolve("zoobreak-plans/" + folder)).resolve("a.json"));
        }
        Files.createFile(Files.createDirectories(module.resolve("src/slow/java/example")).resolve("Slow.java"));
        assertEquals(unused.stream().map(module.resolve("zoobreak-plans")::resolve).collect(Collectors.toList()),
            UnusedPlans.ofMissingTests(module, getClass().getClassLoader()));
    }

    @Test
    void theFileThatUsersCopyIsCurrent() throws IOException {
        assertTrue(SingleFile.text().equals(Build.textOf(SingleFile.FILE)), "run this beside pom.xml: java src/test/java/zoobreak/SingleFile.java");
    }

    @Test
    void foldersKeepTheirNamesUnlessTheyCannot() {
        assertEquals("[1] a/b", TestName.portable("[1] a/b"));
        for (String name : Arrays.asList("/locks/a", "../a", "gr\u00f6\u00dfe")) {
            assertTrue(TestName.portable(name).matches("\\w[\\w-]*"), name);
        }
        for (String lambda : Arrays.asList("lambda$works$12", "works$lambda$0$lambda$1", "works$lambda-3")) {
            assertEquals("works", TestName.withoutLambda(lambda));
        }
    }

    @Test
    void aUnitTestLeavesTheStreamsOfTheBuildAlone() {
        assertThrows(IllegalStateException.class, () -> Zoobreak.read("counter"));
    }

    private static ByteBuffer header(int magic, int machine) {
        return ByteBuffer.allocate(20).order(ByteOrder.LITTLE_ENDIAN).putInt(0, magic).putShort(18, (short) machine);
    }

    @Test
    void eachHostTakesItsOwnCommand() {
        ByteBuffer[] commands = {header(0x464c457f, 62), header(0x464c457f, 183), header(0xfeedfacf, 0)};
        String[][] hosts = {{"Linux", "amd64"}, {"Linux", "aarch64"}, {"Mac OS X", "aarch64"}};
        for (int host = 0; host < hosts.length; host++) {
            for (int command = 0; command < commands.length; command++) {
                assertEquals(host == command, Binary.runsOn(hosts[host][0], hosts[host][1], commands[command]), host + ", " + command);
            }
        }
    }

    @Test
    void anotherHostSkipsExceptInAPipeline() {
        assertFalse(Binary.whyNoSimulator("Linux", "amd64", Collections.singletonMap("CI", "true")).isPresent());
        assertFalse(Binary.whyNoSimulator("Linux", "aarch64", Collections.emptyMap()).isPresent());
        assertTrue(Binary.whyNoSimulator("Linux", "riscv64", Collections.emptyMap()).get().contains("riscv64; -Dzoobreak.real"));
        assertTrue(Binary.whyNoSimulator("Mac OS X", "aarch64", Collections.emptyMap()).get().matches(".*: docker run .*-\\d+ mvn test"));
        assertThrows(IllegalStateException.class, () -> Binary.whyNoSimulator("Mac OS X", "x86_64", Collections.singletonMap("CI", "true")));
    }
}

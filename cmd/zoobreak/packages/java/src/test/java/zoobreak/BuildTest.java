package zoobreak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import example.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zoobreak.Zoobreak.Binary;
import zoobreak.Zoobreak.Build;
import zoobreak.Zoobreak.Jvm;
import zoobreak.Zoobreak.TestName;

class BuildTest {
    @Test
    void optionsReachTheProgramButAgentsAndValuesDoNot() {
        List<String> wanted = Arrays.asList("--add-opens=java.base/java.lang=ALL-UNNAMED", "--enable-preview", "-Dfile.encoding=UTF-8");
        assertEquals(wanted, Jvm.forwardedOptions(Arrays.asList("-javaagent:jacoco.jar", wanted.get(0), "-agentlib:jdwp=server=y",
            wanted.get(1), "-Dpassword=x", wanted.get(2), "-Xmx8g")));
    }

    @Test
    void onlyTheUsersPropertiesReachTheProgram() {
        List<String> own = Arrays.asList("app.mode", "java.security.auth.login.config", "user.table");
        List<String> ofBuild = Arrays.asList("zoobreak.seeds", "it.test", "org.gradle.test.worker");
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
        assertFalse(Build.changeAnInput(module.resolve("src"), classes), "the sources are elsewhere");
        Path stamp = Files.createDirectories(module.resolve("src/slowTest")).resolve("resources/zoobreak-ran/README");
        assertTrue(Build.changeAnInput(module.resolve("src"), classes));
        List<String> first = Files.readAllLines(stamp);
        Build.changeAnInput(module.resolve("src"), classes);
        assertNotEquals(first, Files.readAllLines(stamp));
    }

    @Test
    void aReplayWorksFromTheRootOfABuildWithModules(@TempDir Path root) throws IOException {
        for (String file : Arrays.asList("pom.xml", "settings.gradle.kts", "gradlew")) {
            Files.createFile(root.resolve(file));
        }
        TestName test = new TestName(Samples.Outer.class, "m", Paths.get("a", "b"), Collections.emptyList(), Collections.emptyList());
        List<Path> ancestors = Arrays.asList(root.resolve("api"), root);
        assertEquals("mvn test -pl api -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest='Samples$Outer#m' -Dzoobreak.plan={plan}",
            Build.mavenCommand(test, ancestors));
        assertEquals("ZOOBREAK_PLAN={plan} ./gradlew -p api test --tests 'Samples$Outer.m'", Build.gradleCommand(test, ancestors));
    }

    @Test
    void aReplayNamesThePropertiesOfTheCommandLineWithoutTheirValues() {
        Set<String> properties = new TreeSet<>(Arrays.asList("basedir", "db", "db.password", "fast"));
        assertEquals("  # add your -Ddb.password, -Dfast", Build.reminder(properties, " test -Ddb.password=x -Dzoobreak.seeds=3 -Dfast"));
        assertEquals("", Build.reminder(properties, " test"));
        assertEquals("", Build.reminder(properties, null));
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

    @Test
    void anotherHostGetsOneMessage() {
        Binary.requireHost("Linux", "amd64");
        assertTrue(assertThrows(IllegalStateException.class, () -> Binary.requireHost("Mac OS X", "aarch64")).getMessage().contains("Mac OS X"));
    }
}

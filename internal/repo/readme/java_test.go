//go:build unix

package readme

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const (
	javaTutorial = "docs/java-tutorial.md"
	javaLibrary  = "cmd/zoobreak/packages/java"
)

func mavenProject(t *testing.T) *tutorial {
	return mavenProjectOf(t, blocksOf(t, javaTutorial, "xml")[0])
}

// mavenProjectOf returns a project with a POM, or nil if the test has run in a namespace and must return.
// Maven fetches what it needs before that, with a test that runs no hunt.
func mavenProjectOf(t *testing.T, pom string) *tutorial {
	slowtest.EndToEnd(t)
	x := openTutorial(t, javaTutorial, "true")
	for _, tool := range []string{"javac", "mvn"} { // those that have installed the library; Debian's are older than the pages need
		path, err := exec.LookPath(tool)
		require.NoError(t, err)
		x.tools = append(x.tools, filepath.Dir(path))
	}
	x.env = []string{"HOME=" + os.Getenv("HOME"), "MAVEN_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"}
	x.expect("mkdir -p src/main/java src/test/java .mvn", 0, "")
	x.write("pom.xml", withOtherVersions(pom))
	if os.Getenv("MAVEN_FETCHED") == "" {
		x.write("src/test/java/FetchTest.java", "public class FetchTest { @"+testAnnotationOf(pom)+" public void fetches() {} }")
		out, err := exec.Command("mvn", "-B", "-q", "-f", x.dir, "test").CombinedOutput()
		require.NoError(t, err, "%s", out)
		x.expect("rm -r target src/test/java/FetchTest.java", 0, "")
		t.Setenv("MAVEN_FETCHED", "1")
	}
	if !netns.Enter(t) {
		return nil
	}
	x.write(".mvn/maven.config", "--offline\n--batch-mode\n")
	return x
}

func testAnnotationOf(pom string) string {
	switch {
	case strings.Contains(pom, "<artifactId>only-junit4<"):
		return "org.junit.Test"
	case strings.Contains(pom, "<artifactId>only-testng<"):
		return "org.testng.annotations.Test"
	}
	return "org.junit.jupiter.api.Test"
}

func withOtherVersions(pom string) string {
	for pair := range strings.FieldsSeq(os.Getenv(versionsEnv)) {
		artifact, version, _ := strings.Cut(pair, "=")
		beginning := "<artifactId>" + artifact + "</artifactId><version>"
		pom = regexp.MustCompile(regexp.QuoteMeta(beginning)+"[^<]*").ReplaceAllLiteralString(pom, beginning+version)
	}
	return pom
}

func TestMavenRunsTheJavaTutorial(t *testing.T) {
	slowtest.LongOnly(t, "it hunts twice with no setting")
	x := mavenProject(t)
	if x == nil {
		return
	}
	require.Contains(t, document(t, "Makefile"), strings.Replace(commandOf(t, javaTutorial, "mvn -f"), "mvn", "mvn -B", 1))
	code := blocksOf(t, javaTutorial, "java")
	service, test := code[0], code[1]
	x.write("src/main/java/Tasks.java", service)
	x.write("src/test/java/TasksTest.java", test)
	x.expect(commandOf(t, javaTutorial, "mvn test -D"), 0, "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0")

	test = strings.TrimSuffix(test, "}\n") + "\n" + code[2] + "}\n"
	x.write("src/test/java/TasksTest.java", test)
	require.Contains(t, document(t, javaTutorial), "\n    mvn test\n")
	out, exit := x.sh("mvn test")
	require.Equal(t, 1, exit, out)
	requireShown(t, blocksOf(t, javaTutorial, "text")[0], out)
	replay := regexp.MustCompile(`To reproduce: +(mvn .*)`).FindStringSubmatch(out)
	require.NotNil(t, replay, out)
	x.expect(replay[1], 1, "aTaskHasOneWorker")

	diffs := blocksOf(t, javaTutorial, "diff")
	service, test = patched(t, service, diffs[0]), patched(t, test, diffs[1])
	x.write("src/main/java/Tasks.java", service)
	x.write("src/test/java/TasksTest.java", test)
	out, exit = x.sh("mvn test")
	require.Equal(t, 0, exit, out)
	require.Contains(t, out, "everyTaskIsDone")
	require.Regexp(t, `\d+ saved plans? and `, out, "the saved plan runs too")
	require.Regexp(t, `calls of which \d+ succeeded`, out)

	t.Run("cover", func(t *testing.T) {
		slowtest.LongOnly(t, "it hunts twice more, with JaCoCo")
		x.write("src/main/java/Tasks.java", strings.TrimSuffix(service, "}\n")+recovery+"}\n")
		x.write("src/test/java/TasksTest.java", strings.Replace(test, "new Tasks(zk);", "new Tasks(zk); tasks.start();", 1))
		cover := "rm -rf zoobreak-plans; mvn test -Dzoobreak.cover -Dzoobreak.no-faults"
		out, _ := x.sh(cover + " -Dzoobreak.seeds=1")
		requireShown(t, "never reached  function  branch\nsrc/main/java/Tasks.java:[...]  Tasks.start  catch (FileAlreadyExistsException)", out)
		out, _ = x.sh(strings.Replace(cover, "no-faults", "seeds=4", 1))
		require.Contains(t, out, ".exec  2 of 2")
	})
}

// recovery is a method with a catch block that only a restart reaches.
const recovery = `    void start() throws Exception {
        try {
            java.nio.file.Files.createFile(java.nio.file.Path.of("/tmp/tasks.pid"));
        } catch (java.nio.file.FileAlreadyExistsException e) {
            System.err.println("recovering from a crash");
        }
    }
`

func TestMavenRunsEachKindOfTest(t *testing.T) {
	shortSeedsInCI(t)
	x := mavenProject(t)
	if x == nil {
		return
	}
	x.copyIn("internal/repo/readme/testdata/junit")
	out, exit := x.sh("mv *.java src/test/java && mvn test -Dzoobreak.shrink=0 -Dapp.password=hunter2 -DargLine=--add-opens=java.base/java.lang=ALL-UNNAMED")
	require.Equal(t, 1, exit, out)
	for _, want := range []string{
		"Tests run: 9, Failures: 2, Errors: 1, Skipped: 0", "KindsTest.failsAfterTheEnd:", "too late", "nothing checks the property unused",
		"exits with 0 before the test has ended",
	} {
		require.Contains(t, out, want)
	}
	x.expect("ls zoobreak-plans/KindsTest/failsAfterTheEnd", 0, ".json")
	x.expect("grep -r hunter2 zoobreak-plans zoobreak-out", 1, "")
}

func TestMavenLetsATestConfigureTheNetwork(t *testing.T) {
	x := mavenProject(t)
	if x == nil {
		return
	}
	x.copyIn("internal/repo/readme/testdata/hosts")
	x.expect("mv *.java src/test/java && mvn test -Dzoobreak.no-faults", 0, "Tests run: 1, Failures: 0, Errors: 0")
}

func TestMavenRunsASeedOfKafka(t *testing.T) {
	slowtest.LongOnly(t, "the runs of its seed take six minutes")
	const example = "examples/kafka"
	x := mavenProjectOf(t, document(t, example+"/pom.xml"))
	if x == nil {
		return
	}
	x.copyIn(example)
	x.expect("mvn test -Dtest=KafkaTest#syncsEachRecord -Dzoobreak.seeds=1", 0, "everyPartitionHasALiveLeader")
}

func TestMavenPackagesTheArtifact(t *testing.T) {
	slowtest.EndToEnd(t)
	x := openTutorial(t, "docs/install.md", "mvn --version")
	out, err := x.dist("FORMATS=maven", "BINARY=/bin/true")
	require.NoError(t, err, out)
	x.expect("jar xf dist/zoobreak-1.2.3-rc.4.jar && cmp META-INF/zoobreak/zoobreak /bin/true && ls zoobreak", 0, "ZoobreakTest.class")
	require.FileExists(t, filepath.Join(x.dir, "META-INF/zoobreak/THIRD-PARTY"))
	x.expect("jar tf dist/maven/zoobreak-1.2.3-rc.4-sources.jar", 0, "zoobreak/Zoobreak.java")
	x.expect("jar tf dist/maven/zoobreak-1.2.3-rc.4-javadoc.jar", 0, "zoobreak/ZoobreakTest.html")
	x.expect("cat dist/zoobreak-1.2.3-rc.4.pom", 0, "<version>1.2.3-rc.4</version>")
}

func TestTheCopiedJavaFileKeepsAPlan(t *testing.T) {
	slowtest.LongOnly(t, "it hunts a JVM")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, javaTutorial, "which javac && ls /usr/share/java/junit-platform-console-standalone.jar /usr/share/java/curator-framework.jar")
	x.copyIn("examples/tests/junit")
	x.write("Zoobreak.java", document(t, javaLibrary+"/Zoobreak.java"))
	fixed := document(t, "examples/tests/junit/Registry.java")
	const junit, failure = "HOME=$PWD ./test.sh Zoobreak.java", "expected: <[a]> but was: <[]>"
	x.write("Registry.java", theFix.ReplaceAllString(fixed, ""))
	x.expect(junit, 1, failure)
	x.expect("ls zoobreak-plans/RegistryTest/staysRegistered", 0, ".json")
	x.expect("ZOOBREAK_SEEDS=0 "+junit, 1, failure)
	x.write("Registry.java", fixed)
	x.expect("ZOOBREAK_SEEDS=0 "+junit, 0, "")
}

// scenarioHunt hunts through another method, after which earlier releases named the folder.
const scenarioHunt = `public class T {
    public static void main(String[] arguments) throws Exception { test(); }
    static void test() throws Exception { helper(); }
    static void helper() throws Exception { zoobreak.Zoobreak.hunt(java.nio.file.Paths.get("a.yaml")).seeds(1).run(); }
}`

func TestTheCopiedJavaFileTakesAScenarioFile(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, javaTutorial, "which javac")
	x.write("Zoobreak.java", document(t, javaLibrary+"/Zoobreak.java"))
	x.write("a.yaml", switchedServer)
	x.write("T.java", scenarioHunt)
	x.expect("javac -J-XX:TieredStopAtLevel=1 -d classes *.java", 0, "")
	x.expect("java -cp classes T", 1, "it is broken")
	x.expect("mv zoobreak-plans/T/test zoobreak-plans/T/helper && ZOOBREAK_SEEDS=0 java -cp classes T", 1, "it is broken")
	x.expect("FIXED=1 java -cp classes T", 0, "the plans in zoobreak-plans/T/helper still run")
}

package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// shellBeside returns a function that runs a script which must succeed, in a folder with a program of testdata/cover.
func shellBeside(t *testing.T, program string) func(script string) string {
	dir, _ := programsIn(t, map[string]string{program: contentOf(t, "testdata/cover", program)})
	return func(script string) string {
		c := exec.Command("sh", "-ec", `hunt() { "$0" hunt --cover --no-faults --seeds 1 --clients 1 "$@"; }; `+script, binary)
		c.Dir, c.Env = dir, append(os.Environ(), "PATH=/usr/bin:/bin")
		out, err := c.CombinedOutput()
		require.NoError(t, err, "%s", out)
		return string(out)
	}
}

func TestCoverNamesTheExceptBlocksThatNeverRan(t *testing.T) {
	slowtest.EndToEnd(t)
	if exec.Command("/usr/bin/python3", "-c", "import coverage").Run() != nil {
		t.Skip("it needs coverage.py")
	}
	if !netns.Enter(t) {
		return
	}
	sh := shellBeside(t, "handlers.py")
	out := sh(`printf '[run]\nbranch = true\n' >.coveragerc; hunt --plans plans -- python3 handlers.py`)
	require.Regexp(t, `2 of 4\n\n.*\nhandlers.py:10 +parse +except KeyError\nhandlers.py:19 +unused \(never called\) +except \(OSError, EOFError\)\n`, out)
	require.Regexp(t, `handlers.py .* 11, 17-20`, sh("python3 -m coverage combine zoobreak-out/coverage; python3 -m coverage report -m"))
	// Now only the project's own data shows that it measures branches.
	sh("rm .coveragerc; hunt -- python3 handlers.py; python3 -m coverage combine --append zoobreak-out/coverage")
	sh("python3 -m coverage combine --append zoobreak-out/coverage/branches")
	require.Contains(t, sh("hunt -- python3 -S handlers.py"), "unknown: no JVM or Python was measured")
}

func TestCoverNamesTheCatchBlocksThatNeverRan(t *testing.T) {
	slowtest.EndToEnd(t)
	if agents, _ := filepath.Glob(os.ExpandEnv("$HOME/.m2/repository/org/jacoco/org.jacoco.agent/*/*-runtime.jar")); len(agents) == 0 {
		t.Skip("it needs JaCoCo's agent in Maven's repository")
	}
	if !netns.Enter(t) {
		return
	}
	sh := shellBeside(t, "Catches.java")
	out := sh("javac -J-XX:TieredStopAtLevel=1 -d classes Catches.java; hunt -- java -cp classes Catches; grep -q Catches zoobreak-out/coverage/*.exec")
	require.Regexp(t, `1 of 3\n\n.*\nCatches.java:4 +Catches.main +catch \(IllegalStateException \| NumberFormatException\)\nCatches.java:11 .*Throwable`, out)
	require.Contains(t, sh("export JACOCO_AGENT=Catches.java; hunt -- java -cp classes Catches"), "unknown: Catches.java is not JaCoCo's agent")
}

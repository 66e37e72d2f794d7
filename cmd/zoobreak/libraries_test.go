package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// example returns the absolute name of a file below examples.
func example(t *testing.T, name string) string {
	file, err := filepath.Abs(filepath.Join("../../examples", name))
	require.NoError(t, err)
	return file
}

// libraryTest runs a program that uses a client library, in a directory of its own.
type libraryTest struct {
	*testing.T
	dir     string
	program []string
}

// enterLibrary returns nil if the test has run in a child process. It skips the test unless all the files exist.
func enterLibrary(t *testing.T, needs []string, program ...string) *libraryTest {
	slowtest.EndToEnd(t)
	realproc.Need(t)
	for _, file := range needs {
		if _, err := os.Stat(file); err != nil {
			t.Skip(err)
		}
	}
	if !netns.Enter(t) {
		return nil
	}
	return &libraryTest{t, t.TempDir(), program}
}

// pathWithJDK returns the variable PATH with the system's programs, after the JDK with which the tests compile.
func pathWithJDK() string {
	javac, err := exec.LookPath("javac")
	if err != nil {
		return "PATH=/usr/bin:/bin"
	}
	return "PATH=" + filepath.Dir(javac) + ":/usr/bin:/bin"
}

func (l *libraryTest) zoobreak(args ...string) result {
	c := exec.Command(binary, slices.Concat(args, []string{"--"}, l.program)...)
	c.Dir, c.Env = l.dir, slowtest.Env(l.T, pathWithJDK(), "XDG_CACHE_HOME="+filepath.Join(l.dir, "cache"))
	return run(l.T, c)
}

var digestLine = regexp.MustCompile(`digest [0-9a-f]{16}`)

// assertDeterministic runs each seed twice.
func (l *libraryTest) assertDeterministic(clients string, seeds ...string) {
	var seen []string
	for _, seed := range seeds {
		first, second := l.zoobreak("run", "--seed", seed, "--clients", clients), l.zoobreak("run", "--seed", seed, "--clients", clients)
		digest := digestLine.FindString(first.out)
		require.NotEmpty(l, digest, first.out+first.err)
		assert.Equal(l, digest, digestLine.FindString(second.out), "seed %s", seed)
		assert.NotContains(l, seen, digest, "seed %s", seed)
		seen = append(seen, digest)
	}
}

func (l *libraryTest) assertReplays(plan, rule string) {
	r := l.zoobreak("replay", example(l.T, plan))
	assert.Equal(l, 1, r.code, r.out+r.err)
	assert.Contains(l, r.out, "rule "+rule)
}

func TestKazoo(t *testing.T) {
	slowtest.ShortSeeds(t)
	l := enterLibrary(t, []string{"/usr/bin/python3", "/usr/lib/python3/dist-packages/kazoo"}, "python3", example(t, "kazoo/rwlock.py"))
	if l == nil {
		return
	}
	l.assertDeterministic("2", "1", "2", "3")
	if r := run(t, exec.Command("/usr/bin/python3", "-c", "import kazoo.version as v; print(v.__version__)")); r.out != "2.8.0\n" {
		t.Skipf("the saved plan needs kazoo 2.8.0, not %s%s", r.out, r.err)
	}
	l.assertReplays("kazoo/plans/rwlock.json", "lock-granted")
}

func TestCurator(t *testing.T) {
	slowtest.LongOnly(t, "it trains a class-data archive for each of two commands")
	slowtest.ShortSeeds(t)
	l := enterLibrary(t, []string{"/usr/bin/javac", "/usr/share/java/curator-recipes.jar"}, "java", "-cp", "examples.jar", "Latch")
	if l == nil {
		return
	}
	r := run(t, exec.Command(example(t, "curator/build.sh"), filepath.Join(l.dir, "examples.jar"), example(t, "curator/Latch.java")))
	require.Zero(t, r.code, r.out+r.err)
	l.assertDeterministic("3", "1", "2") // as many clients as in the plan, so that they share a class-data archive
	printed := l.zoobreak("run", "--seed", "1", "--clients", "3", "--no-faults").out
	assert.Contains(t, printed, "the program starts")
	assert.NotContains(t, printed, "VM warning", "the options that zoobreak adds must not show in a program's output")
	if _, err := os.Stat("/usr/share/java/curator-recipes-5.4.0.jar"); err != nil {
		t.Skipf("the saved plan needs Curator 5.4.0: %v", err)
	}
	l.assertReplays("curator/plans/latch.json", "leader-notified")

	l.program = slices.Insert(l.program, 1, "-verbose:class")
	printed = l.zoobreak("run", "--seed", "2", "--clients", "3", "--output").out
	assert.Equal(t, "SetWatches source: shared", regexp.MustCompile(`SetWatches source: \w+`).FindString(printed), "only a client that reconnects loads it")
}

func TestLibraryExamplesHaveAtMost30Lines(t *testing.T) {
	for _, pattern := range []string{"kazoo/*.py", "curator/*.java"} {
		files, _ := filepath.Glob(example(t, pattern)) // the pattern is valid
		require.NotEmpty(t, files)
		for _, file := range files {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			assert.LessOrEqual(t, strings.Count(string(text), "\n"), 30, file)
		}
	}
}

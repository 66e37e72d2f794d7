package compat

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// offline returns a command that runs another one with no network but loopback.
func offline(command ...string) []string {
	return append([]string{"unshare", "--map-root-user", "--net", "sh", "-c", `ip link set lo up; exec "$@"`, "sh"}, command...)
}

// need skips a test on a machine that cannot run real processes, or on which a shell command fails.
func need(t *testing.T, what, command string) {
	t.Helper()
	check := offline("sh", "-c", command)
	if runtime.GOOS != "linux" || runtime.GOARCH != "amd64" || exec.Command(check[0], check[1:]...).Run() != nil {
		t.Skip("this needs linux/amd64, a network namespace, " + what)
	}
}

// longOnly is slowtest.LongOnly, which this module does not import.
func longOnly(t *testing.T, reason string) {
	t.Helper()
	if os.Getenv("LONG_TESTS") == "" {
		t.Skipf("it is a long test: run make long, or set LONG_TESTS=1\n%s", reason)
	}
}

// needProcesses skips a test on a machine that cannot run the samples with real processes.
func needProcesses(t *testing.T) {
	t.Helper()
	need(t, "redis-server and python3-kazoo", `command -v redis-server && /usr/bin/python3 -c "import kazoo"`)
}

func withProcesses(t *testing.T, dir string) cli {
	t.Helper()
	needProcesses(t)
	return cli{t: t, path: binary, dir: dir, offline: true}
}

// firstWithProcesses is the release that brought scenario files with roles, declarations and variables.
var firstWithProcesses = releases[2]

func TestHuntsOfTheReleaseStillFindTheirBugs(t *testing.T) { forEachRelease(t, huntsFindTheirBugs) }

func huntsFindTheirBugs(t *testing.T, r *release) {
	if r != firstWithProcesses {
		longOnly(t, "each release adds several hunts")
	}
	for rule, files := range r.hunts {
		for _, file := range files {
			target := []string{file}
			if filepath.Ext(file) == ".py" {
				target = []string{"--", "python3", file}
			}
			z := withProcesses(t, r.copyOfSample(t, "programs"))
			z.env = r.env()
			hunt := z.run(append([]string{"hunt", "--shrink", "0", "--out", "out"}, target...)...)
			require.Equal(t, 1, hunt.code, "%s: %s", file, hunt.stderr)
			found, err := filepath.Glob(filepath.Join(z.dir, "out", "*-"+rule+"-*"))
			require.NoError(t, err)
			require.NotEmpty(t, found, "%s: %s", file, hunt.stdout)
		}
	}
}

// The last line of the client is a failure, which shows that its lines were read to the end.
func TestDeclarationsAndVariablesOfTheReleaseAreKept(t *testing.T) {
	t.Parallel()
	z := withProcesses(t, t.TempDir())
	file, err := filepath.Abs("testdata/50c244a8.yaml")
	require.NoError(t, err)
	run := z.run("run", file, "--seed", "1", "--out", "out", "--json")
	require.Equal(t, 1, run.code, "%s", run.stderr)
	signatures := strings.Join(signaturesIn(t, run), "\n")
	require.Contains(t, signatures, "process-fail: as planned")
	require.NotContains(t, signatures, "bad-declaration")

	histories, err := filepath.Glob(filepath.Join(z.dir, "out", "*", "history.jsonl"))
	require.NoError(t, err)
	require.NotEmpty(t, histories)
	history, err := os.ReadFile(histories[0])
	require.NoError(t, err)
	require.Contains(t, string(history), "variables db 1 10.0.0.1 /simdisk db1 10.0.0.1 /simdisk")
	require.Contains(t, string(history), "answers 0 ok")
}

func TestScenarioFilesOfTheReleaseStillRun(t *testing.T) {
	t.Parallel()
	z := withProcesses(t, filepath.Join(firstWithProcesses.tree, "examples", "kazoo"))
	files := filesBelow(t, z.dir, ".yaml")
	require.NotEmpty(t, files)
	for _, file := range files {
		run := z.run("run", file, "--seed", "1", "--json")
		require.NotEmpty(t, decodeLines[runLine](t, run), "%s: %s", file, run.stderr)
	}
}

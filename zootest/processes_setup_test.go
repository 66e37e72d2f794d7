package zootest

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// These tests are about the code before Hunt, which workers and clients execute again.

var textFlag = flag.String("text", "", "what the victim Variables expects")

var oneClient = World{Servers: 1, Clients: 1, Duration: 6 * time.Second}

// makeFixtures makes temporary files in all usual ways, and returns their paths. Each has the content "0".
func makeFixtures(t *testing.T) []string {
	dir := t.TempDir()
	other, err := os.MkdirTemp("", "other")
	require.NoError(t, err)
	t.Cleanup(func() { os.RemoveAll(other) })
	named := filepath.Join(os.TempDir(), fmt.Sprint("zootest-", rand.Uint64()))
	require.NoError(t, os.MkdirAll(filepath.Join(named, "a", "b"), 0o777))
	t.Cleanup(func() { os.RemoveAll(named) })
	require.NoError(t, os.Mkdir(filepath.Join(dir, "data"), 0o777))
	require.NoError(t, os.Symlink("data", filepath.Join(dir, "link")))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "key"), []byte("read-only"), 0o400))
	written := []string{filepath.Join(dir, "link", "n"), filepath.Join(other, "n"), filepath.Join(named, "a", "b", "n")}
	for _, name := range written {
		require.NoError(t, os.WriteFile(name, []byte("0"), 0o666))
	}
	copied := t.TempDir()
	require.NoError(t, os.CopyFS(copied, fstest.MapFS{"sub/n": {Data: []byte("0")}}))
	f, err := os.CreateTemp(dir, "n")
	require.NoError(t, err)
	defer f.Close()
	f.WriteString("0")
	return append(written, filepath.Join(copied, "sub", "n"), f.Name())
}

// keepsItsFiles fails with "all was kept" in the third incarnation, and with other words if something was not.
func keepsItsFiles(t *testing.T) {
	fixtures, dir, id := makeFixtures(t), t.TempDir(), fmt.Sprint(rand.Uint64())
	require.NoError(t, os.WriteFile(filepath.Join(dir, "id"), []byte(id), 0o666))
	read := func(name string) string {
		content, err := os.ReadFile(name)
		require.NoError(t, err)
		return string(content)
	}
	Hunt(t, oneClient, func(p *Process) {
		for _, name := range fixtures {
			require.Equal(t, strings.Repeat("+", p.Life()-1)+"0", read(name), name)
			require.NoError(t, os.WriteFile(name, []byte("+"+read(name)), 0o666))
		}
		require.Equal(t, id, read(filepath.Join(dir, "id")), "a fixture with new content")
		drawn, pointer := fmt.Sprint(rand.Uint64()), filepath.Join(dir, "pointer")
		if p.Life() > 1 {
			require.NotEqual(t, drawn, read(read(pointer)), "a stored absolute path, and new randomness")
		}
		require.NoError(t, os.WriteFile(filepath.Join(dir, "drawn"), []byte(drawn), 0o666))
		require.NoError(t, os.WriteFile(pointer, []byte(filepath.Join(dir, "drawn")), 0o666))
		if p.Life() == 3 {
			t.Error("all was kept")
		}
		idles(p)
	}, asProcesses)
}

// isRestart reports whether an earlier incarnation of this client has called it.
func isRestart(t *testing.T) bool {
	if !isClient {
		return false
	}
	f, err := os.OpenFile(filepath.Join(os.TempDir(), "service.pid"), os.O_CREATE|os.O_EXCL, 0o666)
	if err == nil {
		require.NoError(t, f.Close())
	}
	return err != nil
}

func init() {
	victims = append(victims, []testing.InternalTest{
		{Name: "KeepsItsFiles", F: keepsItsFiles},
		{Name: "CannotRestart", F: func(t *testing.T) {
			assert.False(t, isRestart(t), "the PID file is there")
			Hunt(t, oneClient, idles, asProcesses)
		}},
		{Name: "SkipsAtRestart", F: func(t *testing.T) {
			if isRestart(t) {
				t.Skip("it runs already")
			}
			Hunt(t, oneClient, idles, asProcesses)
		}},
		{Name: "SkipsInClient", F: func(t *testing.T) {
			if isClient {
				t.Skip("this is another machine")
			}
			Hunt(t, oneClient, idles, asProcesses)
		}},
		{Name: "NamesItsSubtest", F: func(t *testing.T) {
			t.Run(fmt.Sprint(isClient), func(t *testing.T) { Hunt(t, oneClient, idles, asProcesses) })
		}},
		{Name: "FailsAbove", F: func(t *testing.T) {
			t.Error("not the fault of a run")
			t.Run("below", func(t *testing.T) { Hunt(t, oneClient, alone, asProcesses) })
		}},
		{Name: "FailsInWorker", F: func(t *testing.T) {
			assert.Empty(t, os.Getenv(worker.Env), "the port is in use")
			Hunt(t, oneClient, alone)
		}},
		{Name: "LeavesVariables", F: func(*testing.T) { os.Setenv("ZOOTEST_LEFT", "left"); os.Unsetenv("ZOOTEST_REMOVED") }},
		{Name: "Variables", F: func(t *testing.T) {
			t.Setenv("ZOOTEST_LIST", os.Getenv("ZOOTEST_LIST")+",b")
			t.Setenv("ZOOTEST_NEW", os.Getenv("ZOOTEST_NEW")+"c")
			dir := t.TempDir()
			t.Setenv("ZOOTEST_DIR", dir)
			Hunt(t, oneClient, func(p *Process) {
				for name, want := range map[string]string{"LIST": "${ZOOKEEPER},b", "NEW": "c", "DIR": dir, "LEFT": "left", "REMOVED": ""} {
					assert.Equal(t, want, os.Getenv("ZOOTEST_"+name), name)
				}
				assert.Contains(t, os.Getenv("GODEBUG"), "http2client=0,")
				assert.Equal(t, "${ZOOBREAK_HOST}", *textFlag)
				alone(p)
			})
		}},
	}...)
}

// withRestarts runs a victim whose client is killed, and then loses power, by the rules of an engine.
func withRestarts(t *testing.T, name string, engineNumber int) (passed bool, output string) {
	t.Helper()
	realproc.Need(t)
	plan := filepath.Join(t.TempDir(), "plan.json")
	const format = `{"version": 1, "engine": %d, "scenario": %q, "seed": "1", "noise": 1, "servers": 1, "clients": 1, "duration": "6s",
		"session_timeout": "4s", "date": "2026-01-01T00:00:00Z", "ops": [], "faults": [
		{"kind": "kill", "who": "client 1", "at": "1s", "for": "1s"}, {"kind": "powerloss", "who": "client 1", "at": "3s", "for": "1s"}]}`
	require.NoError(t, os.WriteFile(plan, fmt.Appendf(nil, format, engineNumber, name), 0o666))
	return victim(t, t.TempDir(), "^"+name+"$", "-zoobreak.plan="+plan, "-zoobreak.seeds=")
}

func TestARestartedClientFindsItsTemporaryFiles(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	_, output := withRestarts(t, "KeepsItsFiles", engine.Latest)
	require.Regexp(t, `test-failed \[bug\]: processes_setup_test\.go:\d+: all was kept\n`, output)
	_, output = withRestarts(t, "KeepsItsFiles", 13)
	require.Contains(t, output, "Not equal")
}

func TestAFailureOfAClientBeforeHuntCounts(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	passed, output := withRestarts(t, "CannotRestart", engine.Latest)
	require.False(t, passed, output)
	require.Regexp(t, `test-failed \[bug\]: processes_setup_test\.go:\d+: the PID file is there`, output)
	passed, output = withRestarts(t, "CannotRestart", 13)
	require.True(t, passed, output)
	require.Contains(t, withoutFaults(t, t.TempDir(), "FailsAbove", false), "--- PASS: FailsAbove/below")
}

func TestAFailureOfAWorkerBeforeHuntIsQuoted(t *testing.T) {
	t.Parallel()
	require.Regexp(t, `(?s)neither fail nor skip.*the port is in use`, withoutFaults(t, t.TempDir(), "FailsInWorker", false, "-zoobreak.processes"))
}

func TestAClientThatDoesNotReachHuntSaysWhy(t *testing.T) {
	t.Parallel()
	require.Regexp(t, `(?s)ends before the test SkipsInClient calls Hunt.*another machine`, withoutFaults(t, t.TempDir(), "SkipsInClient", false))
	require.Regexp(t, `(?s)NamesItsSubtest/false calls Hunt.*name of a subtest`, withoutFaults(t, t.TempDir(), "NamesItsSubtest", false))
	passed, output := withRestarts(t, "SkipsAtRestart", engine.Latest)
	require.False(t, passed, output)
	require.Regexp(t, `(?s)calls Hunt, after a restart.*it runs already`, output)
}

func TestProgramsHaveTheVariablesOfTheirTest(t *testing.T) {
	t.Setenv("GODEBUG", "http2client=0")
	t.Setenv("ZOOTEST_LIST", "${ZOOKEEPER}")
	t.Setenv("ZOOTEST_REMOVED", "1")
	for _, processes := range []string{"false", "true"} {
		withoutFaults(t, t.TempDir(), "(Leaves)?Variables", true, "-zoobreak.processes="+processes, "-text=${ZOOBREAK_HOST}")
	}
}

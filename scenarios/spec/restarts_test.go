package spec_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

const (
	lives       = 4 // of which the second and the third have a snapshot
	innerPytest = "/usr/bin/python3 -m pytest -s -p zoobreak.pytest_plugin --zoobreak-inner"
)

// restartsProject returns a copy of testdata/restarts, and the folder of zoobreak's packages.
func restartsProject(t *testing.T) (dir, packages string) {
	realproc.Need(t)
	dir = t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/restarts")))
	packages, err := filepath.Abs("../../cmd/zoobreak/packages")
	require.NoError(t, err)
	return dir, packages
}

// restartedClient returns a scenario of one client in a folder.
func restartedClient(t *testing.T, dir, command, env string) *scenarios.Scenario {
	file := filepath.Join(dir, "system.yaml")
	text := fmt.Sprintf("duration: 20s\nroles:\n  - name: worker\n    count: 1\n    command: [%s]\n    env: {%s}\n", strings.Join(strings.Fields(command), ", "), env)
	require.NoError(t, os.WriteFile(file, []byte(text), 0o666))
	s, _, err := spec.ReadFile(file)
	require.NoError(t, err)
	return s
}

// threeKills returns a plan whose restarts come at other times for each seed.
func threeKills(t *testing.T, s *scenarios.Scenario, seed int) *scenarios.Plan {
	p := s.WithoutFaults().Draw(uint64(seed))
	for i := 1; i < lives; i++ {
		kill, err := fault.Parse(fmt.Sprintf("at %ds for 1s kill client 1", 4*i+seed))
		require.NoError(t, err)
		p.Faults = append(p.Faults, kill)
	}
	return p
}

// runBothWays requires that a plan has one digest with snapshots and without. It returns the values that the client has printed.
func runBothWays(t *testing.T, s *scenarios.Scenario, p *scenarios.Plan, snapshots *tape.Cache) (map[string][]string, tape.Use) {
	out, _ := scenarios.Run(s, p, scenarios.Options{Snapshots: snapshots, History: true})
	afresh, _ := scenarios.Run(s, p, scenarios.Options{})
	require.Equal(t, afresh.Digest, out.Digest)
	values, output := map[string][]string{}, ""
	for _, op := range out.History.Ops {
		if name, value, found := strings.Cut(op.Name, "="); op.Kind == history.Note && found && name != "" {
			values[name] = append(values[name], value)
		}
		output += op.Name + "\n"
	}
	require.Len(t, values["pid"], lives, "%s\n%s", out.Reason, output)
	return values, snapshots.TakeUse()
}

// requireFreshLives requires that each life has values of its own, and that its readings of the clock are from that life.
func requireFreshLives(t *testing.T, s *scenarios.Scenario, boots int) {
	var snapshots tape.Cache
	defer snapshots.Close()
	first, _ := scenarios.Run(s, threeKills(t, s, 1), scenarios.Options{Snapshots: &snapshots})
	require.Empty(t, snapshots.TakeUse().WhyNoBoot, first.Reason)
	values, use := runBothWays(t, s, threeKills(t, s, 2), &snapshots)
	assert.Equal(t, tape.Use{Restored: true, Boots: boots}, use)
	for name, all := range values {
		for i, value := range all {
			if !strings.HasPrefix(name, "age.") {
				assert.NotContains(t, all[:i], value, name)
				continue
			}
			seconds, err := strconv.ParseFloat(value, 64)
			require.NoError(t, err)
			assert.InDelta(t, 0.25, seconds, 0.27, "%s in life %d", name, i+1)
		}
	}
}

func TestAPythonThatRestartsFromASnapshotHasAFreshLife(t *testing.T) {
	slowtest.EndToEnd(t)
	if err := exec.Command("/usr/bin/python3", "-c", "import kazoo, pytest").Run(); err != nil {
		t.Skip("kazoo is not installed")
	}
	if !netns.Enter(t) {
		return
	}
	const conftest = "import time\nNOW = time.time()\ndef pytest_runtest_call(): print(f'\\nage.conftest={time.time() - NOW}')\n"
	for _, c := range []struct {
		name, command, conftest string
		boots                   int
	}{
		{"script", "/usr/bin/python3 life.py", "", 2},
		{"module", "/usr/bin/python3 -u -m life", "", 2},
		{"command", "/usr/bin/python3 -c __import__('life').live()", "", 0},
		{"pytest", innerPytest + " test_life.py::test_life", "", 2},
		{"conftest", innerPytest + " test_life.py::test_life", conftest, 2},
		{"plugin", innerPytest + " -p library test_life.py::test_life", "", 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir, packages := restartsProject(t)
			if c.conftest != "" {
				require.NoError(t, os.WriteFile(filepath.Join(dir, "conftest.py"), []byte(c.conftest), 0o666))
			}
			requireFreshLives(t, restartedClient(t, dir, c.command, "PYTEST_DISABLE_PLUGIN_AUTOLOAD: '1', PYTHONPATH: "+packages+"/python"), c.boots)
		})
	}
}

func TestAJVMThatRestartsFromASnapshotHasAFreshLife(t *testing.T) {
	slowtest.EndToEnd(t)
	jars, _ := filepath.Glob("/usr/share/java/junit-*[a-z].jar") // the pattern is valid
	if _, err := exec.LookPath("javac"); err != nil || len(jars) == 0 {
		t.Skip("it needs a JDK")
	}
	if !netns.Enter(t) {
		return
	}
	dir, packages := restartsProject(t)
	library := strings.Join(append(jars, "/usr/share/java/junit4.jar", "/usr/share/java/opentest4j.jar"), ":")
	sources := packages + "/java/src/main/java"
	javac := exec.Command("javac", "-nowarn", "-d", "classes", "-cp", library, "-sourcepath", sources,
		"Life.java", "LoggerFactory.java", "TestNgRun.java", sources+"/zoobreak/SimulatedTest.java")
	javac.Dir = dir
	out, err := javac.CombinedOutput()
	require.NoError(t, err, "%s", out)
	for name, main := range map[string]string{"plain": "Life", "JUnit": "zoobreak.SimulatedTest Life live id"} {
		t.Run(name, func(t *testing.T) {
			requireFreshLives(t, restartedClient(t, dir, "java -cp classes:/usr/share/java/opentest4j.jar "+main, "ZOOBREAK_JAVA_TEST: plain true"), 2)
		})
	}
}

func TestAStoredPlanKeepsItsColdRestarts(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, _ := restartsProject(t)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "pid.py"), []byte("import os, time\nprint(f'pid={os.getpid()}')\ntime.sleep(1000)"), 0o666))
	s := restartedClient(t, dir, "/usr/bin/python3 pid.py", "")
	var snapshots tape.Cache
	defer snapshots.Close()
	for seed := 1; seed <= 2; seed++ {
		p := threeKills(t, s, seed)
		p.Root.ClientBoots = false
		_, use := runBothWays(t, s, p, &snapshots)
		assert.Zero(t, use.Boots)
	}
}

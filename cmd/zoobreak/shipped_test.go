package main_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios/spec"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// buildShipped makes a directory the module of testdata/shipped, and builds it as the program "worker".
func buildShipped(t *testing.T, dir string, flags ...string) {
	const module = "module example.com/shipped\n\ngo 1.25.0\n\nrequire github.com/go-zookeeper/zk v1.0.4\n"
	for name, content := range map[string]string{"go.mod": module, "go.sum": contentOf(t, "../..", "go.sum"), "main.go": contentOf(t, "testdata/shipped", "main.go")} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o666))
	}
	c := exec.Command("go", slices.Concat([]string{"build", "-o", "worker"}, flags)...)
	c.Dir = dir
	out, err := c.CombinedOutput()
	require.NoError(t, err, "%s", out)
}

// silentServerPlan pauses one server of ZooKeeper, and resets the connections of the workers at some times.
func silentServerPlan(t *testing.T, file string, workers, times []string) []byte {
	s, _, err := spec.ReadFile(file)
	require.NoError(t, err)
	faults := []string{"at 1s for 12s pause server 1"}
	for _, at := range times {
		for _, worker := range workers {
			faults = append(faults, "at "+at+" reset "+worker)
		}
	}
	p := s.WithoutFaults().Draw(1)
	p.Scenario, p.Knobs.StockWarnings, p.AimsAtZooKeeper = s.Name, true, p.GuestServers
	for _, text := range faults {
		clause, err := fault.Parse(text)
		require.NoError(t, err)
		p.Faults = append(p.Faults, clause)
	}
	return p.JSON()
}

func TestAStrippedBinaryGetsTheNamesOfItsLibrarysDefects(t *testing.T) {
	slowtest.EndToEnd(t)
	const file = "%s: 3\nduration: 14s\nroles: [{name: worker, count: 3, command: ./worker, server: %t}]\n"
	dir, zoobreak := programsIn(t, map[string]string{"clients.yaml": fmt.Sprintf(file, "servers", false), "members.yaml": fmt.Sprintf(file, "zookeeper", true)})
	buildShipped(t, dir, "-ldflags=-s -w")
	for name, workers := range map[string][]string{
		"clients.yaml": {"client 1", "client 2", "client 3"},
		"members.yaml": {"server 4 as client", "server 5 as client", "server 6 as client"},
	} {
		hunt := []string{"hunt", name, "--workers", "1", "--plans", "plans", "--plan", "plan.json", "--no-neighbors", "--strict"}
		var r result
		for _, times := range [][]string{{"4s"}, {"4s", "5s"}} { // the library tries the servers in turn, so one of these ends at the silent one
			require.NoError(t, os.WriteFile(filepath.Join(dir, "plan.json"), silentServerPlan(t, filepath.Join(dir, name), workers, times), 0o666))
			if r = zoobreak(hunt...); r.code != 0 {
				break
			}
		}
		assert.Equal(t, 1, r.code, r.out+r.err)
		assert.Contains(t, r.out, "go-zookeeper/slow-handshake", name)
		r = zoobreak(append(hunt, "--accept", "go-zookeeper/slow-handshake")...)
		assert.Zero(t, r.code, r.out+r.err)
	}
}

func TestCoverMeasuresABinaryThatNeverExits(t *testing.T) {
	slowtest.EndToEnd(t)
	realproc.Need(t)
	dir := t.TempDir()
	hunt := func() string {
		c := exec.Command(binary, "hunt", "--cover", "--no-faults", "--seeds", "1", "--clients", "1", "--duration", "2s", "--", "./worker")
		c.Dir, c.Env = dir, slowtest.Env(t, os.Environ()...)
		r := run(t, c)
		require.Zero(t, r.code, r.out+r.err)
		return r.out
	}
	buildShipped(t, dir, "-cover")
	out := hunt()
	assert.Regexp(t, `example.com/shipped +81.8 % of 11 +1 of 3\n`, out)
	assert.Regexp(t, `main.go:30 +register +if errors.Is\(err, zk.ErrNoAuth\)`, out)
	assert.NotContains(t, out, "ErrNodeExists")
	profiles, _ := filepath.Glob(filepath.Join(dir, "zoobreak-out", "coverage", "*.out"))
	assert.Len(t, profiles, 1)

	buildShipped(t, dir, "-cover", "-ldflags=-s")
	assert.Contains(t, hunt(), "without -ldflags=-s")
}

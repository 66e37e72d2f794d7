package zootest

import (
	"log"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var small = World{Servers: 1, Clients: 1, Duration: 3 * time.Second}

func init() {
	cases := func(t *testing.T) {
		for _, name := range []string{"one", "two"} {
			t.Run(name, func(t *testing.T) { Hunt(t, World{Clients: 2}, unlocked) })
		}
	}
	planOf := func(test string) string {
		p := scenario(test, World{Clients: 2, Duration: 3 * time.Second}.orDefault(), nil).Draw(1)
		p.Faults = nil
		return string(p.JSON())
	}
	victims = append(victims, []testing.InternalTest{
		{Name: "Inline", F: func(t *testing.T) { Run(t, planOf("TestCases/two"), cases) }},
		{Name: "Astray", F: func(t *testing.T) { Run(t, planOf("TestCases/three"), cases) }},
		{Name: "Twice", F: func(t *testing.T) { Hunt(t, small, alone); Hunt(t, small, alone) }},
		{Name: "Knowing", F: func(t *testing.T) { Hunt(t, small, alone, Accept("NO-ORPHAN", "a rule of recipes")) }},
		{Name: "Unseeing", F: func(t *testing.T) {
			Hunt(t, small, alone, Judge(checkers.New("dozing", nil, func(*checkers.Evidence, *checkers.Result) {})))
		}},
		{Name: "Fatal", F: func(t *testing.T) { Hunt(t, small, func(*Process) { log.Fatal("short: ", testing.Short()) }) }},
		{Name: "Hanging", F: func(t *testing.T) {
			if os.Getenv(worker.Env) != "" {
				time.Sleep(time.Minute)
			}
			Hunt(t, small, alone)
		}},
	}...)
}

func TestHowTestsEnd(t *testing.T) {
	slowtest.Mark(t)
	slowtest.ShortSeeds(t)
	for _, c := range []struct {
		victim string
		args   []string
		passes bool
		says   string
	}{
		{"Inline", nil, false, `(?s)ME-effect .*SKIP: Inline/one.*FAIL: Inline/two`},
		{"Astray", nil, false, `the plan was not run: there is no test Astray/three that hunts`},
		{"Twice", nil, false, `a test can hunt only once`},
		{"Knowing", nil, true, `"NO-ORPHAN" is accepted, and no finding`},
		{"Unseeing", []string{"-zoobreak.seeds=1..20"}, false, `20 runs prove nothing about dozing`},
		{"Fatal", []string{"-test.short"}, false, `(?s)exit code 1: short: true.*: deterministic, replayed`},
		{"Hanging", []string{"-test.timeout=16s"}, false, `a run had not ended when the time budget ran out`},
		{"Fine", []string{"-zoobreak.strategy=portfolio", "-zoobreak.seeds=1..40"}, true, `40 seeds \(`},
		{"Fine", []string{"-zoobreak.strategy=luck"}, false, `no strategy is called "luck"`},
	} {
		t.Run(c.victim, func(t *testing.T) {
			t.Parallel()
			passed, output := victim(t, t.TempDir(), "^"+c.victim+"$", c.args...)
			require.Equal(t, c.passes, passed, output)
			require.Regexp(t, c.says, output)
		})
	}
}

// A plan that zoobreak test has saved is no reason for go test to fail for ever.
func TestAPlanOfTierBPassesInEitherTier(t *testing.T) {
	realproc.Need(t)
	slowtest.ShortSeeds(t)
	dir, p := t.TempDir(), scenario("Fine", small.orDefault(), nil).Draw(1)
	p.Faults = []fault.Clause{{Kind: fault.Pause, Who: fault.Client(1), At: 1e9, For: 1e9}}
	require.NoError(t, os.MkdirAll(filepath.Join(dir, kept), 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(dir, kept, "Fine-1.json"), (&hunt.Repro{Version: 1, Tier: "B", Plan: p}).JSON(), 0o666))
	passed, output := victim(t, dir, "^Fine$")
	require.True(t, passed, output)
	require.Contains(t, output, "Fine-1.json: this plan does not fail")
}

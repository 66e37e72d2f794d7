package zootest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// stutter is a custom fault that slows a host's network down for moments.
var stutter = sim.Register(fault.Custom{
	Info: fault.Info{Kind: "test.stutter", Summary: "the host's network is slow for moments", Can: fault.AClient, Takes: fault.Time},
	Like: []fault.Kind{fault.SlowLink},
}, func(s *sim.Strike) {
	s.Every(300*time.Millisecond, func() {
		s.Do(fault.Clause{Kind: fault.SlowLink, Extra: clock.Span(100 * time.Millisecond), For: clock.Span(150 * time.Millisecond)})
	})
})

func init() {
	victims = append(victims, testing.InternalTest{Name: "Stuttering", F: func(t *testing.T) {
		s := scenarios.Guests("", 1, 1, 4*time.Second, 5*time.Second, nil)
		s.Guest, s.Checkers = scenario("", World{Servers: 1, Clients: 1}.orDefault(), alone).Guest, nil
		s.Faults.Kinds = nil // nothing else goes wrong
		HuntScenario(t, s, Kinds(stutter), Judge(promptly()))
	}})
}

// promptly finds fault with reads that take longer than a healthy network makes them.
func promptly() checkers.Checker {
	rule := checkers.Rule{ID: "SLOW", Checker: "promptly", Quote: "A read takes a moment.", Class: outcome.Bug, Threat: "read"}
	return checkers.New("promptly", []checkers.Rule{rule}, func(e *checkers.Evidence, r *checkers.Result) {
		for i := range e.Ops {
			if op := &e.Ops[i]; op.Kind == history.EffectRead {
				r.Examined(1)
				r.Threat("read", 1)
				if op.ReturnAt.Sub(op.CallAt) > 50*time.Millisecond {
					r.Find("SLOW", "slow", outcome.Bug, []uint64{op.Call}, "a read took long")
				}
			}
		}
	})
}

// What only a custom fault can provoke is found by it, shrunk to it, saved with it, and there again when the file is run.
func TestACustomFaultIsDrawnShrunkSavedAndReplayed(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	dir := t.TempDir()
	passed, output := victim(t, dir, "^Stuttering$")
	require.False(t, passed, output)
	require.Contains(t, output, "SLOW [bug]")
	require.Regexp(t, `fault begins: +test\.stutter client A`, output, "its story has it")

	plans := files(t, filepath.Join(dir, "testdata/zoobreak/Stuttering-*.json"))
	require.Len(t, plans, 1)
	r, err := hunt.LoadRepro(plans[0])
	require.NoError(t, err)
	require.Len(t, r.Plan.Faults, 1)
	require.Equal(t, stutter, r.Plan.Faults[0].Kind)
	require.Equal(t, []string{r.Plan.Faults[0].String()}, r.Fired)

	passed, output = victim(t, dir, "^Stuttering$", "-zoobreak.plan="+plans[0])
	require.False(t, passed)
	require.Contains(t, output, "SLOW [bug]")

	b, err := os.ReadFile(plans[0])
	require.NoError(t, err)
	unknown := filepath.Join(dir, "unknown.json")
	require.NoError(t, os.WriteFile(unknown, []byte(strings.ReplaceAll(string(b), "test.stutter", "test.stammer")), 0o666))
	passed, output = victim(t, dir, "^Stuttering$", "-zoobreak.plan="+unknown)
	require.False(t, passed)
	require.Contains(t, output, `faults[0]: no fault is called "test.stammer" in this program`)
}

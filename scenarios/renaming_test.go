package scenarios_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// oneFaultManyNames is one harmless custom fault, registered under a neutral name and under names made of words
// that mean something to a checker: every built-in kind, and the words of a clause.
var oneFaultManyNames = func() (all []fault.Kind) {
	words := []string{"neutral", "clock", "client", "stage", "synced", "looking"}
	for _, k := range fault.General() {
		words = append(words, string(k.Kind))
	}
	for _, word := range words {
		info := fault.Info{Kind: fault.Kind(word + ".renamed"), Summary: "does nothing", Can: fault.AServer, Takes: fault.Time}
		all = append(all, sim.Register(fault.Custom{Info: info, Like: []fault.Kind{fault.SlowLink}}, func(s *sim.Strike) {
			s.After(time.Millisecond, func() {})
		}))
	}
	return all
}()

// Each plan violates a rule that some built-in fault would excuse, so a checker that mistook a name for such a
// fault would lose the finding. The name of a user's test is the name of its scenario.
func TestNamesChangeNoVerdict(t *testing.T) {
	t.Parallel()
	for file, rule := range map[string]string{
		"testdata/bugs/leader-lets-run-out.json": "O17-session-life: early",
		"catalogue/testdata/naive/B03.json":      "ME-live: two holders",
	} {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			want := verdictUnder(t, text, oneFaultManyNames[0], "mine")
			require.Contains(t, want, rule)
			others := []string{"servers", "wire", "recipe-lock", "TestLock/clock_pause", "mine-calm", "a test of x"}
			for i, kind := range oneFaultManyNames[1:] {
				name := others[i%len(others)]
				require.Equal(t, want, verdictUnder(t, text, kind, name), "fault %s in scenario %q", kind, name)
			}
		})
	}
}

// verdictUnder runs a saved plan under another scenario name, with a custom fault that lasts from start to end.
func verdictUnder(t *testing.T, plan []byte, kind fault.Kind, name string) string {
	p, err := scenarios.ParsePlan(plan)
	require.NoError(t, err)
	var s scenarios.Scenario
	for _, known := range append(catalogue.All(), scenarios.Wire()) {
		if known.Name == p.Scenario {
			s = *known
		}
	}
	require.NotEmpty(t, s.Name, p.Scenario)
	s.Name, p.Scenario = name, name
	p.Faults = append([]fault.Clause{{Kind: kind, Who: fault.Server(1), For: clock.Span(time.Hour)}}, p.Faults...)
	out, _ := scenarios.Run(&s, p, scenarios.Options{})
	require.Equal(t, 1, out.Faults[0].Fired)
	return verdictsOf(out)
}

func verdictsOf(o *outcome.Outcome) string {
	var b strings.Builder
	fmt.Fprintln(&b, o.Verdict, o.Digest)
	for _, c := range o.Checks {
		fmt.Fprintln(&b, c.Name, c.Verdict, c.Examined, c.Threats)
		for _, f := range c.Findings {
			fmt.Fprintln(&b, f.Signature, f.Class, f.Evidence)
		}
	}
	return b.String()
}

package scenarios_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// hunted returns the scenario that a stored plan is of.
func hunted(t *testing.T, name string) *scenarios.Scenario {
	t.Helper()
	name, calm := strings.CutSuffix(name, "-calm")
	for _, s := range append(append(library.Phases(), library.General()...),
		scenarios.Servers(), library.ServersCore(), library.Observers(), library.Handovers(), library.Damage(), scenarios.Wire(), library.Edges(), scenarios.Reconfig(), library.WireReconfig(), scenarios.Calls(),
	) {
		if s.Name == name && calm {
			s = s.WithoutFaults()
		} else if s.Name != name {
			continue
		}
		return s
	}
	require.Fail(t, "no such scenario", name)
	return nil
}

// noises are with how many latencies a plan is tried: which message comes first in a race
// hangs on the bytes of messages, and whoever changes those changes the race.
const noises = 30

// foundBugs are those that hunts have found.
func foundBugs() []bugs.Info {
	return slices.DeleteFunc(bugs.All(), func(i bugs.Info) bool { return !i.Found() })
}

// A bug has a plan if it says that a hunt has found it, and only then.
func TestWhatIsFoundHasAPlan(t *testing.T) {
	files, err := os.ReadDir("testdata/bugs")
	require.NoError(t, err)
	var have, want []string
	for _, f := range files {
		have = append(have, f.Name())
	}
	for _, i := range foundBugs() {
		want = append(want, string(i.Bug)+".json")
	}
	require.ElementsMatch(t, want, have)
}

// Each plan under testdata/bugs was hunted with one bug switched on, and shrunk. With the
// switch the rule fires that names the bug; without it nothing does: the rule sees the bug,
// and not the plan.
func TestEveryBugIsCaughtByTheRuleThatNamesIt(t *testing.T) {
	t.Parallel()
	for _, i := range foundBugs() {
		t.Run(string(i.Bug), func(t *testing.T) {
			p := stored(t, "bugs/"+string(i.Bug)+".json")
			s := hunted(t, p.Scenario)
			require.Equal(t, i.Scenario, p.Scenario)
			require.Equal(t, []string{string(i.Bug)}, p.Bugs)
			rules := map[string]bool{}
			for n := 0; n < noises && !rules[i.Breaks]; n++ {
				p.Noise[0].Key += uint64(min(n, 1))
				for _, f := range mustRun(t, s, p, scenarios.Options{}).Findings() {
					rules[f.Rule] = true
				}
			}
			require.True(t, rules[i.Breaks], "%s; found: %v", i.Breaks, rules)
			p.Bugs = nil
			require.Empty(t, mustRun(t, s, p, scenarios.Options{}).Findings())
		})
	}
}

// The canary sings at once, whether anything else goes wrong or not: one run of a campaign is enough to hear it.
func TestTheCanaryShowsInEveryRun(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	for _, s := range []*scenarios.Scenario{scenarios.Servers(), scenarios.Servers().WithoutFaults(), scenarios.Ensemble("servers-1", 1, 0), library.Observers(), scenarios.Wire(), library.Edges()} {
		require.NoError(t, s.AdmitBugs([]string{s.Canary()}))
		for seed := range uint64(5) {
			p := s.Draw(seed + 1)
			p.Bugs = []string{s.Canary()}
			require.NotEmpty(t, mustRun(t, s, p, scenarios.Options{}).Findings(), "%s, seed %d", s.Name, seed+1)
		}
	}
}

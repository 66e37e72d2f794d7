package hunt

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/abi"
)

func otherArchitecture() string {
	if runtime.GOARCH == "arm64" {
		return ""
	}
	return "arm64"
}

func TestTheStateOfAPlanOfAnotherArchitecture(t *testing.T) {
	run := func(v outcome.Verdict, fired int, findings ...outcome.Finding) outcome.Outcome {
		faults := []outcome.FaultCount{{Clause: "kill", Fired: fired}}
		return outcome.Outcome{Verdict: v, Digest: "here", Exact: true, Calls: 1, Faults: faults, Checks: []outcome.Check{{Findings: findings}}}
	}
	pass, unfired := run(outcome.Pass, 1), run(outcome.Vacuous, 0)
	fail := run(outcome.Fail, 1, outcome.Finding{Rule: "lost", Signature: "lost: a write"})
	withoutProcesses := pass
	withoutProcesses.Calls = 0
	for name, c := range map[string]struct {
		exact, near outcome.Outcome
		when        neighbors.When
		state       State
		says, note  string
	}{
		"it fails":          {fail, pass, neighbors.Always, Fails, "lost", "its signature is compared, not its digest"},
		"a neighbor fails":  {pass, fail, neighbors.IfDrifted, Fails, "1 of 1 now", "the plan was saved on"},
		"all pass":          {pass, pass, neighbors.IfDrifted, engine.Foreign, "0 of 20 now", ""},
		"no neighbors":      {pass, fail, neighbors.Never, engine.Foreign, "can tell whether it is fixed", ""},
		"no fault fires":    {unfired, unfired, neighbors.Always, engine.Foreign, "tested nothing", ""},
		"undecided":         {run(outcome.Unknown, 1), pass, neighbors.Always, engine.Foreign, "undecided", ""},
		"no real processes": {withoutProcesses, withoutProcesses, neighbors.Always, Fixed, "it passes", ""},
	} {
		t.Run(name, func(t *testing.T) {
			r := keptRepro(1)
			r.Digest, r.Plan.Architecture = "there", otherArchitecture()
			g := newRegression(r.Plan, r.record(), r.Neighbors, neighbors.Options{When: c.when, Effort: neighbors.OfShortTest})
			require.False(t, g.edited, "the architecture is no part of the sum")
			answers := &savedAnswers{plan: r.Plan.Compact(), exact: c.exact, near: c.near, again: c.near}
			x, err := g.on(lab.New(answers).Runner(t.Context()), trial.Trial{}).check()
			require.NoError(t, err)
			require.Equal(t, c.state, x.State, x.Says)
			require.Contains(t, x.Says, c.says)
			require.Contains(t, x.Note, c.note)
			if c.state == engine.Foreign {
				require.Equal(t, outcome.Unknown, x.Outcome.Verdict)
				require.EqualValues(t, engine.Foreign, r.State(&c.exact, nil))
			}
		})
	}
}

func TestANeighborOfAForeignPlanIsSavedForThisArchitecture(t *testing.T) {
	s := scenarios.Servers()
	f := Found{Scenario: s, Plan: s.Draw(1), Outcome: &outcome.Outcome{Calls: 1}}
	f.Plan.Architecture = otherArchitecture()
	r := f.Repro("")
	require.Equal(t, abi.InPlans, r.Plan.Architecture)
	require.Equal(t, r.PlanSum, sumOf(r.Plan))
}

package hunt

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

func keptRepro(seed uint64) *Repro {
	original := scenarios.Servers().Draw(seed)
	original.Ops = original.Ops[:2]
	p := *original
	p.Ops = nil
	return &Repro{
		Version: ReproVersion, Rule: "lost", Signature: "lost: a write", Fired: []string{"kill"}, Engine: scenarios.Engine,
		Plan: &p, PlanSum: sumOf(&p), Neighbors: &neighbors.Stored{Original: original},
	}
}

// savedAnswers are the outcomes of a saved plan, of its neighbors, and of those in a new process.
type savedAnswers struct {
	plan               []byte
	exact, near, again outcome.Outcome
}

func (*savedAnswers) Size() int          { return 1 }
func (*savedAnswers) Abort()             {}
func (*savedAnswers) Aborted() bool      { return false }
func (*savedAnswers) Audits() bool       { return false }
func (*savedAnswers) Notices() io.Writer { return io.Discard }

func (a *savedAnswers) Carry(q trial.Order) (trial.Result, error) {
	out := a.near
	if bytes.Equal(q.Plan, a.plan) {
		out = a.exact
	} else if q.Fresh {
		out = a.again
	}
	return trial.Result{Answer: trial.Answer{Outcome: &out}}, nil
}

func TestTheStateOfASavedPlan(t *testing.T) {
	run := func(v outcome.Verdict, fired int, findings ...outcome.Finding) outcome.Outcome {
		faults := []outcome.FaultCount{{Clause: "kill", Fired: fired}}
		return outcome.Outcome{Verdict: v, Exact: true, Calls: 1, Faults: faults, Checks: []outcome.Check{{Findings: findings}}}
	}
	own, crash := outcome.Finding{Rule: "lost", Signature: "lost: a write"}, outcome.Finding{Rule: "crash", Signature: "crash: exit"}
	effect, reworded := own, own
	reworded.Signature = "lost: an update"
	lookalike := reworded
	lookalike.Defect = "kazoo/double-create" // which no call site confirms
	effect.Follows.Rule = crash.Rule
	pass, vacuous, unfired := run(outcome.Pass, 1), run(outcome.Vacuous, 1), run(outcome.Vacuous, 0)
	fail, other := run(outcome.Fail, 1, own), run(outcome.Fail, 1, crash, effect)
	var answers *savedAnswers
	unconnected := vacuous
	unconnected.Calls = 0
	tierA := pass
	tierA.Exact = false
	unacked := run(outcome.Unknown, 1)
	unacked.Checks = []outcome.Check{{Name: opname.Acknowledged, Verdict: outcome.Unknown}}
	for name, c := range map[string]struct {
		exact, near outcome.Outcome
		change      func(*regression)
		state       State
		says        string
	}{
		"unchanged":           {fail, pass, nil, Fails, "lost"},
		"edited program":      {pass, fail, nil, Fails, "the plan itself passes, but its neighbors failed 1 of 1 now"},
		"fixed":               {pass, pass, nil, Fixed, "0 of 20 now"},
		"only its own counts": {pass, other, func(g *regression) { g.onlyOwn = true }, Drifted, "20 had other findings"},
		"another cause":       {pass, other, nil, Fails, "crash"},
		"other wording":       {pass, run(outcome.Fail, 1, reworded), nil, Fails, "1 of 1 now"},
		"nothing to check":    {vacuous, pass, nil, Fixed, "run in its place"},
		"no write is acked":   {unacked, pass, nil, Fixed, "run in its place"},
		"none ever is":        {unacked, unacked, nil, Drifted, "20 of these 20 runs tested nothing"},
		"trigger is gone":     {unfired, pass, nil, Fixed, "run in its place"},
		"nothing is tested":   {unfired, unfired, nil, Drifted, "20 of these 20 runs tested nothing"},
		"undecided":           {run(outcome.Unknown, 1), pass, nil, Drifted, "undecided"},
		"no original":         {unfired, pass, func(g *regression) { g.stored = nil }, Drifted, "no longer fires"},
		"no load is known":    {unconnected, unconnected, func(g *regression) { g.stored = nil }, Fixed, "its faults still fire"},
		"the load is idle":    {unconnected, unconnected, nil, Drifted, "tested nothing"},
		"weak evidence":       {pass, pass, func(g *regression) { g.Hunt = "go test" }, Fixed, "is unknown; a hunt shows more: go test"},
		"exact plan only":     {pass, fail, func(g *regression) { g.When = neighbors.Never }, Fixed, "no neighbor was run"},
		"accepted":            {pass, fail, func(g *regression) { g.Accepted = []string{"lost"} }, Expected, "lost"},
		"like a defect":       {pass, run(outcome.Fail, 1, lookalike), func(g *regression) { g.Accepted = []string{lookalike.Defect} }, Fails, "1 of 1 now"},
		"only if reused":      {pass, fail, func(*regression) { answers.again = pass }, Fixed, "0 of 20 now"},
		"once in tier A":      {pass, fail, func(*regression) { answers.again = tierA }, Fails, "1 of 1 now"},
	} {
		t.Run(name, func(t *testing.T) {
			r := keptRepro(1)
			g := newRegression(r.Plan, r.record(), r.Neighbors, neighbors.Options{When: neighbors.IfSaved, Effort: neighbors.OfShortTest})
			answers = &savedAnswers{plan: r.Plan.Compact(), exact: c.exact, near: c.near, again: c.near}
			if c.change != nil {
				c.change(g)
			}
			x, err := g.on(lab.New(answers).Runner(t.Context()), trial.Trial{}).check()
			require.NoError(t, err)
			require.Equal(t, c.state, x.State, x.Says)
			require.Contains(t, x.Says, c.says)
		})
	}
}

func TestAnEditedPlanLosesItsRateAndARenamedOneDoesNot(t *testing.T) {
	r := keptRepro(1)
	r.Plan.Scenario = "renamed"
	require.NotNil(t, newRegression(r.Plan, r.record(), r.Neighbors, neighbors.Options{}).stored)
	r.Plan.Idle = []int{1}
	require.Nil(t, newRegression(r.Plan, r.record(), r.Neighbors, neighbors.Options{}).stored)
}

func TestKeepReplacesNoFile(t *testing.T) {
	dir := t.TempDir()
	name, conflict := filepath.Join(dir, "a.json"), []byte("<<<<<<< HEAD")
	require.NoError(t, os.WriteFile(name, conflict, 0o666))
	measured := keptRepro(1)
	measured.Neighbors.Rate = neighbors.Rate{Failed: 3, Runs: 20}
	for i, r := range []*Repro{measured, keptRepro(2), keptRepro(1)} {
		_, isNew, err := r.Keep(name)
		require.NoError(t, err)
		require.Equal(t, i < 2, isNew)
	}
	for file, want := range map[string][]byte{"a.json": conflict, "a-2.json": measured.JSON(), "a-3.json": keptRepro(2).JSON()} {
		got, err := os.ReadFile(filepath.Join(dir, file))
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
}

func TestStoredNeighborsAreValidated(t *testing.T) {
	r := keptRepro(1)
	r.Neighbors.Rate = neighbors.Rate{Failed: 3, Runs: 20}
	read, err := ParseRepro(r.JSON())
	require.NoError(t, err)
	require.Equal(t, r.JSON(), read.JSON())
	_, err = ParseRepro(bytes.Replace(r.JSON(), []byte(`"failed": 3`), []byte(`"failed": 30`), 1))
	require.ErrorContains(t, err, "neighbors.rate: failed is 30")
	r.Neighbors.Original.Servers = 0
	_, err = ParseRepro(r.JSON())
	require.ErrorContains(t, err, "neighbors.original: servers is 0")
}

package judge

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// conclude answers each question with a function, and that about the plan so that every row goes on.
func conclude(s Subject, stage Stage, answer func(Question) Answer) *outcome.Outcome {
	c, _ := Ask(s, stage, func(q Question) (Answer, error) { // no answer has an error
		if q.Change == DescribePlan {
			return Answer{Plan: &PlanFacts{Habits: &habits.Wait{}, HasTwoVersions: true, StartsOnPrevious: true, HasUnaskedPauses: true}}, nil
		}
		return answer(q), nil
	})
	return c.Outcome
}

func passing() *outcome.Outcome {
	return &outcome.Outcome{Verdict: outcome.Pass, Checks: []outcome.Check{{Verdict: outcome.Pass, Examined: 1}}}
}

// failing returns an outcome with one finding, which its changes may adapt.
func failing(f outcome.Finding, changes ...func(*outcome.Outcome)) *outcome.Outcome {
	out := &outcome.Outcome{
		Verdict: outcome.Fail, Digest: "first", Checks: []outcome.Check{{Verdict: outcome.Fail, Examined: 1, Findings: []outcome.Finding{f}}},
		Ledger: []recorded.Entry{{Rule: f.Rule, Signature: f.Signature, Count: 1, Ruling: recorded.Stands}},
	}
	for _, change := range changes {
		change(out)
	}
	return out
}

func ofRule(rule string) outcome.Finding {
	return outcome.Finding{Rule: rule, Signature: rule + ": it"}
}

// subjects returns a run for each row, which only that row is about.
func subjects() map[string]Subject {
	inGo := func(o *outcome.Outcome) { o.Tier = "B" }
	doubted, overdue := passing(), passing()
	doubted.Verdict, doubted.Doubts = outcome.Unknown, []outcome.Doubt{{Finding: ofRule("lost"), Limits: []history.Limit{{Kind: history.RefusedCall}}}}
	overdue.Faults = []outcome.FaultCount{{Kind: "graceful", Armed: 1, Fired: 1, Overdue: true}}
	return map[string]Subject{
		"provoked-exception": {Outcome: passing(), Open: OpenPoints{Tasks: []string{"AssertionError in run"}, HasFaults: true}},
		"stale-cache":        {Outcome: passing(), Open: OpenPoints{Cache: &SuspectCache{File: "cache"}}},
		"logged-error":       {Outcome: passing(), Open: OpenPoints{Logged: []history.Warning{{Message: "KeyError"}}}},
		"never-rests":        {Outcome: passing(), IsWhole: true, Open: OpenPoints{Repeats: 200}},
		"harmless-limit":     {Outcome: doubted},
		"second-start-panic": {Outcome: failing(ofRule(string(history.GuestPanicked)), inGo), IsWhole: true},
		"stopped-early":      {Outcome: failing(ofRule("lost"), func(o *outcome.Outcome) { o.Ledger[0].AfterStop = true }), IsWhole: true},
		"never-worked":       {Outcome: failing(ofRule("lost"), func(o *outcome.Outcome) { o.Checks[0].NeverWorked = "no add succeeds" })},
		"habit-ends-anyway":  {Outcome: failing(ofRule(habits.Rule))},
		"returns-anyway":     {Outcome: failing(outcome.Finding{Rule: programs.ViewConverges, Signature: programs.ViewConverges + ": the program returns after an error"})},
		"held-by-killed":     {Outcome: failing(ofRule(programs.LockGranted), inGo), IsWhole: true, KilledGuests: true},
		"package-variables": {IsWhole: true, Outcome: failing(ofRule("lost"), inGo, func(o *outcome.Outcome) {
			o.Memory = outcome.Memory{Variables: []string{"ready"}, AtKill: true}
		})},
		"previous-version": {IsWhole: true, HasPlan: true, Outcome: failing(ofRule("lost"), func(o *outcome.Outcome) {
			o.Faults = []outcome.FaultCount{{Kind: "upgrade", Armed: 1, Fired: 1}}
		})},
		"accepted-defect": {
			Outcome: failing(outcome.Finding{Rule: "lost", Signature: "lost", Defect: "kazoo/children-watch"}), HasPlan: true, Accepted: []string{"kazoo/children-watch"},
		},
		"paused-holder": {Outcome: failing(outcome.Finding{Rule: "ME-belief", Signature: "ME-belief: overlap after", Class: outcome.Limitation}), OfSeed: true},
		"hangs-at-exit": {Outcome: overdue, OfSeed: true},
	}
}

func TestWithoutACompleteAnswerNothingIsExcusedOrFound(t *testing.T) {
	for _, row := range controls {
		s, found := subjects()[row.name]
		require.True(t, found, "%s has no subject", row.name)
		require.True(t, row.applies(&review{Subject: s, out: s.Outcome}), row.name)
		out := conclude(s, row.stage, func(Question) Answer {
			return Answer{Outcome: &outcome.Outcome{Verdict: outcome.Unknown}, Open: OpenPoints{EndedEarly: true}}
		})
		assert.Equal(t, outcome.Unknown, out.Verdict, row.name)
		assert.Empty(t, out.Findings(), row.name)
		assert.False(t, slices.ContainsFunc(Entries(out), func(e recorded.Entry) bool { return e.Ruling != recorded.Undecided }), row.name)
		assert.Equal(t, subjects()[row.name], s, "%s has changed its subject", row.name)
	}
}

func TestAControlRunThatShowsTheEntryHasAnsweredHoweverItEnds(t *testing.T) {
	for _, name := range []string{"second-start-panic", "stopped-early", "held-by-killed", "package-variables", "previous-version", "paused-holder"} {
		s := subjects()[name]
		row := controls[slices.IndexFunc(controls, func(c control) bool { return c.name == name })]
		out := conclude(s, row.stage, func(Question) Answer { return Answer{Outcome: s.Outcome, Open: OpenPoints{EndedEarly: true}} })
		assert.Equal(t, s.Outcome.Findings(), out.Findings(), name)
	}
}

func TestACacheThatItsRepeatDoesNotClearGetsAWarning(t *testing.T) {
	fail := failing(ofRule("lost"))
	for name, c := range map[string]struct {
		realTimes, laterDate *outcome.Outcome
		verdict              outcome.Verdict
		warnings             int
	}{
		"confirmed":         {passing(), passing(), outcome.Pass, 0},
		"refuted":           {fail, passing(), outcome.Fail, 0},
		"vacuous":           {&outcome.Outcome{Verdict: outcome.Vacuous}, passing(), outcome.Pass, 1},
		"the control fails": {fail, fail, outcome.Pass, 1},
	} {
		out := conclude(subjects()["stale-cache"], OfEveryRun, func(q Question) Answer {
			return Answer{Outcome: map[Change]*outcome.Outcome{RealTimes: c.realTimes, LaterDate: c.laterDate}[q.Change]}
		})
		assert.Equal(t, c.verdict, out.Verdict, name)
		assert.Len(t, out.Warnings, c.warnings, name)
	}
}

func TestOnlyWritesThatOutlastABacklogAndNeedTheFaultsAreRestless(t *testing.T) {
	for name, c := range map[string]struct {
		peaks map[Change]int
		later *outcome.Outcome
		want  outcome.Verdict
		runs  int
	}{
		"always busy":       {map[Change]int{FirstStart: 150}, nil, outcome.Pass, 1},
		"busy in this plan": {map[Change]int{CalmAsLong: 150}, nil, outcome.Pass, 2},
		"a backlog":         {nil, passing(), outcome.Pass, 3},
		"a loop":            {map[Change]int{FirstStart: 2, CalmAsLong: 2}, failing(ofRule(programs.Rests)), outcome.Fail, 3},
	} {
		runs := 0
		out := conclude(subjects()["never-rests"], OfEveryRun, func(q Question) Answer {
			if runs++; q.Change == AwaitRest {
				return Answer{Outcome: c.later}
			}
			return Answer{Outcome: passing(), Open: OpenPoints{PeakWrites: c.peaks[q.Change]}}
		})
		assert.Equal(t, c.want, out.Verdict, name)
		assert.Equal(t, c.runs, runs, name)
	}
}

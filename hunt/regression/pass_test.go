package regression

import (
	"cmp"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// passOf returns the result of a hunt with these runs, in each of which two properties and the usual checks were judged.
func passOf(accept []string, runs ...hunt.Run) *Result {
	tally := hunt.Result{Program: hunt.Program{Accept: accept}}
	for _, x := range runs {
		x.Verdict = cmp.Or(x.Verdict, outcome.Pass)
		x.Examined = map[string]int{"processes": 1, "belief": 1, "grants": 1, "waiters": 1, "always": 1}
		x.Endings = outcome.Endings{{Role: "client"}}
		x.Recipes = &recorded.Recipes{Properties: recorded.ListOf([]recorded.Property{
			{Kind: recorded.Always, Name: "balanced", Judged: 1}, {Kind: recorded.Always, Name: "sorted", Judged: 1},
		})}
		tally.Add(x)
	}
	r := &Result{Test: &Test{}, Seeds: &Seeds{Summary: tally.Summary()}}
	for _, pattern := range accept {
		r.Accepted = append(r.Accepted, Acceptance{Rule: pattern})
	}
	return r
}

func TestTheFullSummaryCountsExcusesAsAPassDoes(t *testing.T) {
	overlaps := func(n int) []recorded.Excused {
		return []recorded.Excused{{Name: "fenced", Count: n, Many: "overlaps"}}
	}
	s := hunt.Summary{Recipes: &recorded.Recipes{Excused: recorded.ListOf(overlaps(5))}, Ledger: recorded.Balance{Excuses: overlaps(6)}}
	require.Contains(t, Seen(s), "Excused: 6 overlaps")
	require.NotContains(t, Seen(s), "Excused: 5")
}

func TestAPassDoesNotClaimWhatWasAccepted(t *testing.T) {
	clean := passOf(nil, hunt.Run{})
	assert.Contains(t, clean.Pass().Lines, `Checked: "balanced", "sorted", mutual exclusion, stalls, crashes, hangs.`)
	assert.Contains(t, clean.Seeds.Scope.Checked, correct.Checker("belief"))

	r := passOf([]string{"ME-belief [limitation]", "sorted"}, hunt.Run{}, hunt.Run{Verdict: outcome.Fail, Seen: []hunt.Sight{
		{Checker: "belief", Rule: "ME-belief", Signature: "ME-belief: overlap", Class: outcome.Limitation},
		{Checker: "always", Rule: "always", Signature: "always: sorted", Class: outcome.Bug},
	}})
	assert.Subset(t, r.Pass().Lines, []string{
		`Checked: "balanced", stalls, crashes, hangs.`,
		"Accepted: ME-belief [limitation], violated in 1 run.",
		"Accepted: sorted, violated in 1 run.",
	})
	assert.NotContains(t, r.Seeds.Scope.Checked, correct.Checker("belief"))
}

func TestAPassNamesWhatWasExcusedAndDoesNotClaimWhatIsInDoubt(t *testing.T) {
	lines := passOf(nil, hunt.Run{Seed: scenarios.Seed{Root: 7}, Ledger: []recorded.Entry{
		{Checker: "grants", Count: 2, Ruling: recorded.Harmless, Excuse: recorded.Excused{Name: "fenced", Count: 2, Many: "overlaps", Seed: "7"}},
		{Checker: "processes", Count: 1, Ruling: recorded.Doubted},
	}}).Pass().Lines
	assert.Subset(t, lines, []string{`Checked: "balanced", "sorted", mutual exclusion, stalls.`, "Excused: 2 overlaps (fenced, as in seed 7)."})
}

func TestAPassQuotesAnExcusedErrorOfTheLowestSeed(t *testing.T) {
	excused := func(seed, text string) hunt.Run {
		x := recorded.Excused{Name: "during-fault", Count: 1, Many: "failed calls", Seed: seed, Error: text}
		return hunt.Run{Ledger: []recorded.Entry{{Count: 1, Ruling: recorded.Harmless, Excuse: x}}}
	}
	lines := passOf(nil, excused("10", "the connection is closed"), excused("9", "no\nroute")).Pass().Lines
	assert.Contains(t, lines, `Excused: 2 failed calls such as "no route" (during-fault, as in seed 9).`)
}

func TestAPassGivesTheJudgedShareIfThatIsUnderAHalf(t *testing.T) {
	r := passOf(nil, hunt.Run{})
	r.Seeds.Recipes.Properties = recorded.ListOf([]recorded.Property{
		{Kind: recorded.Attempt, Name: "put", Judged: 8, Failed: 2, Excusable: 6},
		{Kind: recorded.Within, Name: "served", Judged: 10, Excusable: 5},
	})
	assert.Contains(t, r.Pass().Lines, `Checked: "put" (only 4 of 10 calls judged), "served", mutual exclusion, stalls, crashes, hangs.`)
}

func TestAnAcceptedWarningIsNamedAndNotShown(t *testing.T) {
	run := hunt.Run{Warnings: []history.Warning{
		{Kind: "other-session-timeout", Verbose: true}, {Kind: "no-disk"}, {Kind: "retry-storm", Subject: "refused"}, {Kind: "retry-storm", Subject: "reset"},
	}}
	r := passOf([]string{"retry-storm: refused", "retry-strom"}, run)
	shown := func() (all []string) {
		for _, w := range r.Shown(r.Seeds.Warnings...) {
			all = append(all, warnings.Signature(w.Warning))
		}
		return all
	}
	assert.Equal(t, []string{"retry-storm: reset", "no-disk"}, shown())
	p := r.Pass()
	assert.Contains(t, p.Lines, "Accepted: the warning retry-storm: refused.")
	require.Len(t, p.Warnings, 1)
	assert.Equal(t, "acceptance-unused: retry-strom", warnings.Signature(p.Warnings[0].Warning))
	r.Verbose = true
	assert.Contains(t, shown(), "other-session-timeout")
}

func TestAWarningOfTheHuntFailsByItsKind(t *testing.T) {
	fails := func(kind history.WarningKind, strict []string, accept ...string) bool {
		tally := hunt.Result{Program: hunt.Program{Scenarios: []string{"s"}, Strict: strict, Accept: accept}}
		tally.Add(hunt.Run{Scenario: "s", Verdict: outcome.Pass})
		tally.Warnings = []reports.Warning{{Scenario: "s", Warning: history.Warning{Kind: kind}}}
		s := tally.Summary()
		return verdict.GoTest{}.Decide(s.Results()).Status != verdict.Pass
	}
	assert.True(t, fails(warnings.FindingUnrepeated, nil))
	assert.True(t, fails(warnings.LockUnshared, nil))
	assert.False(t, fails(warnings.GaveUp, nil))
	assert.True(t, fails(warnings.GaveUp, []string{"s"}))
	assert.False(t, fails("finding-unrepeated", []string{"s"}, "finding-unrepeated"))
	assert.False(t, fails(warnings.InputSuspect, []string{"s"}))
}

func TestAWarningOfAFewRunsLeavesTheVerdict(t *testing.T) {
	statusWith := func(warned int) verdict.Status {
		tally := hunt.Result{Program: hunt.Program{Scenarios: []string{"s"}}}
		for i := range 20 {
			run := hunt.Run{Scenario: "s", Seed: scenarios.Seed{Root: uint64(i + 1)}, Verdict: outcome.Pass}
			if i < warned {
				run.Warnings = []history.Warning{{Kind: warnings.ServersUnreached}}
			}
			tally.Add(run)
		}
		s := tally.Summary()
		return verdict.GoTest{}.Decide(s.Results()).Status
	}
	assert.Equal(t, verdict.Pass, statusWith(2))
	assert.Equal(t, verdict.Undecided, statusWith(3))
}

func TestAPassNamesWhatFiredAndEachGap(t *testing.T) {
	s := scenarios.Guests("s", 3, 2, 4*time.Second, 10*time.Second, func(*guest.Process, []workloads.Op) {})
	s.Production = true
	r := passOf(nil, hunt.Run{})
	r.Advice = Advice{Restarts: "add kills", Thorough: "add thorough"}
	r.Seeds.Config.Scenarios, r.Seeds.Faults["cut"] = []*scenarios.Scenario{s}, outcome.Totals{Armed: 1, Fired: 1}
	r.Seeds.Faults["stop"], r.Seeds.Faults["clockrate"] = outcome.Totals{Armed: 70, Fired: 61}, outcome.Totals{Armed: 1}
	assert.Subset(t, r.Pass().Lines, []string{
		"Faults that fired: 1 cut, 61 stop (several faults at one request).",
		"Not tested: restarts of your program; add kills.",
		"Not tested: what production can do over minutes; add thorough.",
		"Not tested: wrong clocks, slow hosts, disk errors, lost data; see docs/faults.md.",
	})
	s.KillGuests()
	r.Seeds.Faults["clockrate"] = outcome.Totals{Armed: 1, Fired: 1}
	assert.Equal(t, []string{"what production can do over minutes; add thorough", "slow hosts, disk errors, lost data; see docs/faults.md"}, r.gaps())
}

func TestThePageOfAPassHasOnlyWhatWasChecked(t *testing.T) {
	r := passOf(nil, hunt.Run{})
	c := r.Overview(r.Pass())
	assert.Equal(t, []string{`"balanced"`, `"sorted"`, "mutual exclusion", "stalls", "crashes, hangs"}, c.Pass.Checked, "no update was declared")
	assert.Empty(t, c.Card.Rows, "the results matrix is for built-in scenarios")
	assert.Empty(t, c.Properties, "and so are the rules of the servers")
	assert.Nil(t, c.Scope, "it would repeat the pass")
}

func TestUndecidedRunsDoNotLowerTheBound(t *testing.T) {
	r := Result{Test: &Test{}, Seeds: &Seeds{Summary: hunt.Summary{Runs: 200, Unknown: 190, Vacuous: 4}}}
	p := r.Pass()
	assert.Equal(t, "10 seeds (4 of which tested nothing) passed", p.Headline)
	assert.Contains(t, p.Lines, "Bugs rarer than 1 in 2 seeds may remain.")
	assert.Contains(t, p.Warnings[0].Message, "190 of 200 runs have no verdict")
}

func TestAPassWarnsIfMostKillsMissed(t *testing.T) {
	warningsOf := func(pattern string, planned, fired int) (messages []string) {
		counts := map[string]outcome.Totals{pattern: {Armed: planned, Fired: fired}}
		r := passOf(nil, hunt.Run{PatternFaults: counts})
		for _, w := range r.untested() {
			assert.Equal(t, warnings.PartlyTested, w.Kind)
			messages = append(messages, w.Message)
		}
		return messages
	}
	assert.Equal(t, []string{"most faults of kills missed: 40 were planned, and 12 fired"}, warningsOf("kills", 40, 12))
	assert.Empty(t, warningsOf("kills", 40, 20))
	assert.Empty(t, warningsOf("kills", 10, 2), "that may be chance")
	assert.Empty(t, warningsOf("late-holder", 40, 12), "nobody has asked for it")
}

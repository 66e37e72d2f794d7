package hunt

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Found is a finding on its way from a run to a report. Every command and zootest take it through the same stages:
//
//	Seen      the run that showed it
//	Triage    shrinks the plan, and confirms the result in a new process
//	SaveAs    writes its directory
//	Open      reads the directory back, so that a report shows only what was saved
//	Render    writes the reports
//
// Found holds the live scenario, plans and run, which triage still changes. Its method Record gives the value that is stored
// and reported. Repro and Told are the excerpts that a saved plan and a hunt's result store.
type Found struct {
	Scenario *scenarios.Scenario
	Finding  outcome.Finding
	Seed     scenarios.Seed // of the first run that showed it
	Original *scenarios.Plan
	Plan     *scenarios.Plan
	Outcome  *outcome.Outcome // of the shrunk plan, with history
	reports.Replays
	Mismatches int      // repeats of an exact scenario with another digest
	Runs       int      // that shrinking took
	Variants   int      // runs of the campaign with this signature
	Package    string   // of the test that it is of; empty: of a scenario
	Tags       []string // the build tags of that test
	Command    string   // what replays it, if zoobreak replay does not
	Arguments  []string // see reports.Record

	Shrinking []reports.ShrinkStep
	Needs     []reports.Need
	Notes     []string // about how it was run or replayed, for its report

	OnlyWithFaults []uint64 // see reports.Record

	of    trial.Profile // see profile
	clues *shrink.Clues // of the run that showed it; may be nil

	// Test names the test of a framework, for the title of the report.
	Test string
	// LinksRun makes SaveAs leave out the history, the trace and the traffic, which the caller takes from another finding.
	LinksRun bool
	// Budget is what triage has left for measuring the neighbors of the saved plan. It may be nil.
	Budget *effort.Budget
	// Variant counts the findings with its signature that the hunt has told before it.
	Variant int
	// Symptoms are the names of the findings that the hunt's list has put under this one.
	Symptoms []string
}

// Seen returns a finding as one run of a plan showed it: neither shrunk nor replayed.
func Seen(s *scenarios.Scenario, p *scenarios.Plan, out *outcome.Outcome, f outcome.Finding) Found {
	return Found{Scenario: s, Finding: f, Original: p, Plan: p, Outcome: out}
}

// profile returns that of the scenario. A hunt or a triage has computed it, unless the caller has made the finding.
func (f *Found) profile() trial.Profile {
	if f.of.Scenario != f.Scenario {
		return trial.ProfileOf(f.Scenario).With(f.Plan)
	}
	return f.of.With(f.Plan)
}

// commands returns the value of reports.Record.Commands.
func (f *Found) commands() []outcome.Command {
	return scenarios.CommandsOf(f.Scenario, f.Outcome)
}

func (f *Found) rank() int { return rank(f.Finding, f.profile().Processes) }

// costly reports whether time stood still in the run that shows the finding. Most such
// runs take seconds of real time, until a watchdog gives up, so the finding ends the hunt
// and is told as it was seen.
func costly(f outcome.Finding) bool { return f.Rule == "stuck" || f.Rule == "worker-hung" }

// Telling returns the finding that says most about a run that has several.
func Telling(all []outcome.Finding) outcome.Finding {
	return ranked(all, false)[0]
}

// ranked returns the findings of one run by rank. Among equals in a user's programs, the rule that broke first comes first,
// because the others often follow from it.
func ranked(all []outcome.Finding, processes bool) []outcome.Finding {
	byTime := slices.ContainsFunc(all, isOfPrograms)
	brokeAt := func(f outcome.Finding) uint64 {
		if !byTime || len(f.Evidence) == 0 {
			return 0
		}
		return slices.Max(f.Evidence)
	}
	stall := slices.IndexFunc(all, func(f outcome.Finding) bool { return f.Rule == programs.LockGranted })
	rankInRun := func(f outcome.Finding) int {
		if stall >= 0 && f.Rule == string(history.Hung) { // a process that waits for that lock cannot end
			return max(rank(f, processes), rank(all[stall], processes))
		}
		return rank(f, processes)
	}
	return slices.SortedStableFunc(slices.Values(all), func(a, b outcome.Finding) int {
		return cmp.Or(rankInRun(a)-rankInRun(b), cmp.Compare(brokeAt(a), brokeAt(b)))
	})
}

func isOfPrograms(f outcome.Finding) bool {
	for _, r := range programs.Rules() {
		if r.ID == f.Rule {
			return true
		}
	}
	return f.Checker == runchecks.ProcessChecker || recorded.IsPropertyRule(f.Rule)
}

// rank orders the findings of a hunt. One of real processes goes on past limitations, so what ended it comes before them.
// A general lack of progress comes after the other findings of its weight, because one of those is often its cause.
// Anomalies of transactions come before them, the most basic first. The defects of libraries come last.
func rank(f outcome.Finding, processes bool) int {
	place := weight(f)
	if f.Follows.Rule != "" {
		place += 6 // after any cause
	}
	if processes && (f.Class == outcome.Limitation || knownInRelease(f)) {
		place += 3
	}
	within := len(anomalies)
	switch {
	case f.Defect != "":
		within += 2
	case slices.Contains(stalls, f.Rule):
		within++
	case slices.Contains(anomalies, f.Signature):
		within = slices.Index(anomalies, f.Signature)
	}
	return place*(len(anomalies)+3) + within
}

var (
	anomalies = transactions.Signatures()
	stalls    = []string{"service-recovers", "eventually", "within", programs.Stuck, programs.LeaderElected, programs.LockGranted}
)

func weight(f outcome.Finding) int {
	switch {
	case costly(f):
		return -1 // nothing else can be found before this is out of the way
	case f.Checker == "effects" || f.Checker == "fenced-effects":
		return 0
	case f.Class == outcome.Bug && !transient(f):
		return 1
	}
	return 2
}

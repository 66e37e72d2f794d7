package zootest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/internal/histories/declared"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/internal/zookeeper/races"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// pass says how far a result without failures reaches.
func (h *hunt) pass(e effort, end *ending) {
	h.t.Helper()
	s := end.Summary
	h.tellSeen(s)
	h.warnOfUntested(end)
	text := end.early
	if e.lasts > 0 {
		text += fmt.Sprintf("New seeds; -zoobreak.seeds=%d..%d runs them again.\n", e.seeds.First, e.seeds.First+uint64(s.Runs)-1)
	}
	if *wayFlag != "" {
		text += fmt.Sprintf("Seeds are run numbers of -zoobreak.strategy=%s.\n", *wayFlag)
	}
	text += clean(s) + h.aimed(s) + h.acceptances(s)
	if h.verbose {
		text += knownDefects(s) + inFull(s)
	} else {
		text += inBrief(s)
	}
	h.t.Log(text + codeCoverage(s.Code))
	h.attributes(map[string]string{"runs": fmt.Sprint(s.Runs), "tier": h.scenario.Tier()})
}

// tellSeen begins the report of a pass. That nothing was declared is a warning, unless the test has its own checker.
func (h *hunt) tellSeen(s campaign.Summary) {
	h.t.Helper()
	switch seen := declared.Seen(s.Recipes); {
	case declared.Nothing(s.Recipes) && len(h.judges) == 0:
		warn(h.t, seen+" The test's assertions and the checks that are always on, such as for panics and hangs, did apply.")
	case seen != "":
		h.t.Log(seen)
	}
}

// warnOfUntested names what a test that passes has asked for, and has not got.
func (h *hunt) warnOfUntested(end *ending) {
	if h.faultsOffByFlag {
		warn(h.t, "-zoobreak.no-faults is set, so no fault was injected and no saved plan was run")
	}
	if end.stalled.runs > 0 {
		warn(h.t, end.stalled.describe(end.Summary))
	}
	warnOfLimits(h.t, end.Summary, end.unknown)
	h.warnOfUnfired(end.Summary)
	for _, sweep := range end.Sweeps {
		if sweep.Finished == 0 {
			warn(h.t, "the crash sweep is "+sweep.String())
		}
	}
}

func clean(s campaign.Summary) string {
	var b strings.Builder
	printable.Fprintf(&b, "%s, %d of them vacuous, no failure: %s.", countRuns(s.Runs), s.Vacuous, bound(s))
	if s.Unknown > 0 {
		printable.Fprintf(&b, "\n%d of the runs are undecided, and do not count.", s.Unknown)
	}
	for _, sweep := range s.Sweeps {
		printable.Fprintf(&b, "\nCrash sweep: %s.", sweep)
	}
	return b.String()
}

// aimed says which aimed faults have fired, and which races were run.
func (h *hunt) aimed(s campaign.Summary) string {
	verbose := testing.Verbose() || h.verbose
	return h.firstFew(caveats.Lines(s.Aimed, verbose), "  and those of %d more steps") + h.firstFew(races.Lines(s.Orders, verbose), "  and %d more")
}

// firstFew abridges a list, unless everything was asked for. More is the format of the line that counts the rest.
func (h *hunt) firstFew(lines []string, more string) string {
	const most = 4
	if len(lines) > most && !h.verbose {
		lines = append(lines[:most-1], fmt.Sprintf(more, len(lines)-most+1))
	}
	var b strings.Builder
	for _, line := range lines {
		printable.Fprintf(&b, "\n%s", line)
	}
	return b.String()
}

// inBrief has at most one line for each part of inFull.
func inBrief(s campaign.Summary) string {
	var b strings.Builder
	var faults, defects []string
	for _, kind := range slices.Sorted(maps.Keys(s.Faults)) {
		if n := s.Faults[kind].Mattered; n > 0 {
			faults = append(faults, fmt.Sprint(n, " ", kind))
		}
	}
	if len(faults) == 0 {
		faults = []string{"none"}
	}
	printable.Fprintf(&b, "\nFaults that had an effect: %s.", strings.Join(faults, ", "))
	for _, d := range programs.KnownDefects() {
		if s.Threats[d.ID] > 0 {
			defects = append(defects, d.ID)
		}
	}
	if len(defects) > 0 {
		printable.Fprintf(&b, "\nKnown in the client library, and tolerated: %s.", strings.Join(defects, ", "))
	}
	if s.Canary != nil && s.Canary.Rule != "" {
		b.WriteString("\nThe checks passed their self-test.")
	}
	return b.String() + "\n-zoobreak.verbose lists everything, with the counts for each rule."
}

func inFull(s campaign.Summary) string {
	var b strings.Builder
	if s.Canary != nil {
		printable.Fprintf(&b, "\nCanary: %v.", s.Canary)
	}
	b.WriteString("\nPreconditions of the rules, and how often each was reached:")
	occurred, never := s.Endangered()
	for _, name := range occurred {
		printable.Fprintf(&b, "\n  %6d  %s", s.Threats[name], correct.Precondition(name))
	}
	if len(never) > 0 {
		printable.Fprintf(&b, "\n   never  %s", correct.Preconditions(never))
	}
	b.WriteString("\nFaults, and how often each had an effect:")
	for _, kind := range slices.Sorted(maps.Keys(s.Faults)) {
		printable.Fprintf(&b, "\n  %6d  %s", s.Faults[kind].Mattered, kind)
	}
	return b.String() + "\n" + verdictCard(s)
}

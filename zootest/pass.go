package zootest

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/internal/histories/declared"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/regression"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/card"
)

// pass says how far a result without failures reaches.
func (h *hunt) pass(r *regression.Result) {
	h.t.Helper()
	s, c := r.Seeds.Summary, r.Seeds.Config
	h.tellSeen(s)
	if h.faultsOffByFlag {
		warn(h.t, "-zoobreak.no-faults is set, so no fault was injected and no saved plan was run")
	}
	warnAll(h.t, r.Untested())
	text := h.early
	if c.For > 0 {
		text += fmt.Sprintf("New seeds; -zoobreak.seeds=%d..%d runs them again.\n", c.From, c.From+uint64(s.Runs)-1)
	}
	if h.settings.Strategy != "" {
		text += fmt.Sprintf("Seeds are run numbers of -zoobreak.strategy=%s.\n", h.settings.Strategy)
	}
	text += clean(s)
	accepted, unused := r.Acceptances()
	for _, line := range slices.Concat(r.Seeds.Tried(h.inFull(), h.settings.Verbose), accepted, r.NameThorough()) {
		text += printable.Sprintf("\n%s", line)
	}
	for _, a := range unused {
		text += printable.Sprintf("\nUnused acceptance: %s was never violated here. Remove it, or it will hide a future failure. (%s)", a.Rule, a.Reason)
		h.annotate("warning", "zootest: unused acceptance", a.Rule+" was never violated here")
	}
	if h.settings.Verbose {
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

func clean(s campaign.Summary) string {
	var b strings.Builder
	printable.Fprintf(&b, "%s, %d of them vacuous, no failure: %s.", regression.Extent(s), s.Vacuous, bound(s))
	if s.Unknown > 0 {
		printable.Fprintf(&b, "\n%d of the runs are undecided, and do not count.", s.Unknown)
	}
	for _, sweep := range s.Sweeps {
		printable.Fprintf(&b, "\nCrash sweep: %s.", sweep)
	}
	return b.String()
}

// bound says which failures a clean hunt rules out.
func bound(s campaign.Summary) string {
	p := card.RuleOfThree(s.Runs - s.Vacuous - s.Unknown)
	if p >= 1 {
		return "too few runs to bound the probability of one"
	}
	return fmt.Sprintf("one with a probability above %.2g per run would have been seen with 95 %% confidence, for these faults and this program only", p)
}

// inBrief abridges knownDefects and inFull.
func inBrief(s campaign.Summary) string {
	var b strings.Builder
	var defects []string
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

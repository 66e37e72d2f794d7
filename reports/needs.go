package reports

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// Need is what a complete run of a changed plan has shown about the deploy of a finding.
type Need string

// The needs.
const (
	NeedsUpgrade   Need = "upgrade"
	NeedsRollback  Need = "rollback"
	NeedsNoUpgrade Need = "no-upgrade"
	NeedsOverlap   Need = "overlap"
	NeedsNoOverlap Need = "no-overlap"
)

var needSentences = map[Need]string{
	NeedsUpgrade:   "The failure needs the upgrade: the plan does not show it with either version alone.",
	NeedsRollback:  "The failure needs the upgrade and a rollback. If this upgrade is one-way on purpose, set without=rollback.",
	NeedsNoUpgrade: "The failure does not need the upgrade: the plan shows it if every instance runs the new version.",
	NeedsOverlap: "This plan needs the overlap, or the new host: a deploy starts the new instance on another host, beside the old one. " +
		"If yours stop the old one first and keep its address, set without=surge.",
	NeedsNoOverlap: "The failure does not need the overlap: the plan also shows it if each instance ends before the next starts.",
}

// Sentence says it to a reader. A need of a later release is only named.
func (n Need) Sentence() string { return cmp.Or(needSentences[n], oneLine(name(string(n)))) }

// needs says what the failure needs, in sentences.
func (f Finding) needs() (all []string) {
	if f.violatesNothing() {
		return nil
	}
	for _, need := range f.Needs {
		all = append(all, need.Sentence())
	}
	if len(f.Outcome.Plan) > 0 || f.ShrunkFrom != (Size{}) { // an imported history has no plan
		all = append(all, f.faultsOfPlan())
	}
	return all
}

// faultsOfPlan names the faults if they are few, and the run has counted them.
func (f Finding) faultsOfPlan() string {
	count := len(f.Outcome.Faults)
	if f.ShrunkFrom != (Size{}) {
		count = f.ShrunkTo.Faults
	}
	if count == 0 {
		return "Its plan has no fault."
	}
	text := "Its plan has " + printable.Count(count, "fault")
	if count > fewFaults || count != len(f.Outcome.Faults) {
		return text + "."
	}
	var kinds []string
	for _, c := range f.Outcome.Faults {
		if c.Fired > 0 {
			kinds = append(kinds, f.kindOf(c))
		}
	}
	if idle := count - len(kinds); idle > 0 {
		kinds = append(kinds, strconv.Itoa(idle)+" that never fired")
	}
	return text + ": " + strings.Join(kinds, ", ") + "."
}

// kindOf names a stop after its parts, as the timeline does.
func (f Finding) kindOf(c outcome.FaultCount) string {
	var kinds []string
	for _, s := range stopsOf(f.Outcome) {
		for _, part := range s.parts {
			if s.on.Fault.Is(c.Kind) && s.on.Fault.Request == c.Request && !slices.Contains(kinds, part.Fault.Kind) {
				kinds = append(kinds, part.Fault.Kind)
			}
		}
	}
	return oneLine(name(cmp.Or(strings.Join(kinds, "+"), c.Kind)))
}

package regression

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// One mistake can crash a program in several places, as when a parser keeps the half of a message. Each crash has its own signature.
// Two mistakes can also need the same fault, so such crashes are only listed together, and each keeps its plan.

// maxCauses is the most faults that a plan may have to count as a cause. Among more, the needed ones are not known.
const maxCauses = 2

// Listed is the place of a finding in a list.
type Listed struct {
	Index int // among the findings as they were given
	First int // the index of the first crash with the same cause, or else Index
}

// ListByCause keeps the order of findings, except that crashes whose plans have shrunk to the same faults follow the first of them.
func ListByCause(found []hunt.Told) []Listed {
	list, causes := make([]Listed, len(found)), make([][]fault.Clause, len(found))
	for i, f := range found {
		list[i], causes[i] = Listed{i, i}, causeOfCrash(f)
		for j, earlier := range found[:i] {
			if len(causes[i]) > 0 && earlier.Scenario == f.Scenario && slices.Equal(causes[j], causes[i]) {
				list[i].First = j
				break
			}
		}
	}
	sorting.Stable(list, func(a, b Listed) int { return a.First - b.First })
	return list
}

// causeOfCrash returns the faults of a crash without their times, or nil for another finding.
func causeOfCrash(f hunt.Told) (cause []fault.Clause) {
	crashes := []string{string(history.Crashed), string(history.GuestPanicked), "background-crash"}
	if !slices.Contains(crashes, f.Finding.Rule) || f.Finding.Defect != "" || f.Reproduced == 0 {
		return nil
	}
	p, err := scenarios.ParsePlan(f.Plan)
	if err != nil || len(p.Faults) > maxCauses {
		return nil
	}
	for _, c := range p.Faults {
		who := c.Who
		if !p.GuestServers { // all clients run one program, while a user's servers may have different roles
			who.Index = 0
		}
		cause = append(cause, fault.Clause{Kind: c.Kind, Who: who, On: c.On, Request: c.Request, Stage: c.Stage, Side: c.Side, Point: c.Point})
	}
	return cause
}

// withCrashesTogether orders findings by ListByCause, and says in the report of a later crash which one it belongs to.
func withCrashesTogether(found []hunt.Found) (ordered []hunt.Found) {
	if len(found) < 2 {
		return found
	}
	told := make([]hunt.Told, len(found))
	for i, f := range found {
		told[i] = f.Told()
	}
	for _, l := range ListByCause(told) {
		f := found[l.Index]
		if l.First != l.Index {
			note := "This may be the same bug as another crash, whose plan has shrunk to the same faults: " + found[l.First].Finding.Signature
			f.Notes = append([]string{note}, f.Notes...)
		}
		ordered = append(ordered, f)
	}
	return ordered
}

package verdict

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Tested is how much the runs of a hunt have tested.
type Tested struct {
	Conclusive int            // runs that say something about the program
	Examined   map[string]int // by checker
	Incomplete []string       // describes each recipe that was begun, and completed in no run
}

// GapKind says what a hunt was to test, and did not.
type GapKind int

// The kinds of gap. An earlier one often explains the later ones.
const (
	NoRuns GapKind = iota + 1
	IncompleteRecipe
	NoConclusiveRun
	IdleChecker
	UnfiredFault
)

// Gap is one thing that a hunt was to test, and did not.
type Gap struct {
	Kind GapKind
	// Subject is the name of a checker, or the description of a recipe or a fault.
	Subject string
}

func (g Gap) String() string {
	switch g.Kind {
	case NoRuns:
		return "nothing was run"
	case NoConclusiveRun:
		return "no run tested anything"
	case IdleChecker:
		return g.Subject + " never had anything to examine"
	}
	return g.Subject
}

// Warning returns the name by which a test accepts the gap. One without any run has none.
func (g Gap) Warning() history.Warning {
	kinds := map[GapKind]history.WarningKind{
		IncompleteRecipe: warnings.RunUndecided, NoConclusiveRun: warnings.RunUndecided,
		IdleChecker: warnings.PropertyUntested, UnfiredFault: warnings.FaultUntested,
	}
	return history.Warning{Kind: kinds[g.Kind]}
}

// Gaps returns those of a hunt as a whole that are not accepted, in the order of their kinds.
// The named checkers count even if no run has used them.
func (r Result) Gaps(checkers ...string) (all []Gap) {
	if r.Runs == 0 {
		return []Gap{{Kind: NoRuns}}
	}
	for _, recipe := range r.Tested.Incomplete {
		all = append(all, Gap{IncompleteRecipe, recipe})
	}
	if r.Tested.Conclusive == 0 {
		all = append(all, Gap{Kind: NoConclusiveRun})
	}
	used := sorting.Keys(r.Tested.Examined)
	for _, name := range slices.Concat(used, without(checkers, used)) {
		if r.Tested.Examined[name] == 0 {
			all = append(all, Gap{IdleChecker, name})
		}
	}
	for _, unfired := range r.Faults.Gaps() {
		all = append(all, Gap{UnfiredFault, unfired})
	}
	return slices.DeleteFunc(all, func(g Gap) bool { return r.accepts(g.Warning()) })
}

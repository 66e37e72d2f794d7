package recipes

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

const fencingChecker = "recipe-fencing"

// FencedRule is broken by a leader that acts before its predecessor is shut out.
const FencedRule = "FENCED"

var fencingRules = []checkers.Rule{
	{ID: FencedRule, Checker: fencingChecker, Class: outcome.Bug, Severity: checkers.Safety, Threat: Succeeded,
		Quote: "A new leader first fences the previous one if, and only if, that one has not resigned."},
}

// Fencing checks elections that call a function to shut out the previous leader. Each campaign has a number, the Value of
// its acquire. Programs record each call of the function as "fence", with the number of the campaign that it names, and
// whether they "resign" or merely release.
func Fencing() checkers.Checker {
	return checkers.New(fencingChecker, fencingRules, func(e *checkers.Evidence, r *checkers.Result) {
		fences, resignations := map[int64][]*history.Op{}, map[int64]*history.Op{}
		for i := range e.Ops {
			switch op := &e.Ops[i]; {
			case op.Kind == history.Recipe && op.Name == "fence":
				fences[op.Value] = append(fences[op.Value], op)
			case op.Kind == history.Recipe && op.Name == "resign" && resignations[op.Value] == nil: // a second one changes nothing
				resignations[op.Value] = op
			}
		}
		leaders := slices.DeleteFunc(byToken(e.Holds()), func(h *checkers.Hold) bool { return h.Acquire.Value == 0 })
		for i := 1; i < len(leaders); i++ {
			r.Examined(1)
			r.Threat(Succeeded, 1)
			old, next := leaders[i-1].Acquire, leaders[i].Acquire
			resigned := resignations[old.Value]
			fenced := slices.ContainsFunc(fences[old.Value], func(f *history.Op) bool { return f.Status == history.OK && f.Return < next.Return })
			switch {
			case !fenced && (resigned == nil || resigned.Call > next.Return):
				r.Find(FencedRule, "not fenced", outcome.Bug, []uint64{old.Call, next.Call}, "%s became leader of %s at %s, but its predecessor %s had neither resigned nor been fenced",
					checkers.ClientName(next.Client), next.Name, next.ReturnAt, checkers.ClientName(old.Client))
			case fenced && resigned != nil && resigned.Status == history.OK && resigned.Return < next.Call && fences[old.Value][0].Client == next.Client && fences[old.Value][0].Call > next.Call:
				r.Find(FencedRule, "fenced after resigning", outcome.Bug, []uint64{resigned.Call, next.Call}, "%s fenced %s, which had resigned from %s at %s",
					checkers.ClientName(next.Client), checkers.ClientName(old.Client), old.Name, resigned.ReturnAt)
			}
		}
	})
}

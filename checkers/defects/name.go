package defects

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Name sets the Defect of each finding that a known defect explains.
func Name(log *history.Log, out *outcome.Outcome) {
	isDial := func(f history.Fact) bool { return f.Kind == history.Dialed }
	if len(out.Findings()) == 0 || !slices.ContainsFunc(log.Facts, isDial) { // only guests have libraries
		return
	}
	x := held.Of(log)
	for _, c := range out.Checks {
		for i, f := range c.Findings {
			c.Findings[i].Defect = nameOfAll(x, f)
		}
	}
}

// nameOfAll returns the name of a finding, if each of its later occurrences in the run has one too.
func nameOfAll(x *held.Index, f outcome.Finding) string {
	name := nameOf(x, f)
	isUnnamed := func(later outcome.Finding) bool {
		later.Rule = f.Rule
		return nameOf(x, later) == ""
	}
	if name == "" || slices.ContainsFunc(f.Repeats, isUnnamed) {
		return ""
	}
	return name
}

// nameOf keeps a name that the table of excuses has given.
func nameOf(x *held.Index, f outcome.Finding) string {
	if f.Defect != "" {
		return f.Defect
	}
	if proofs := explain(x, f); len(proofs) > 0 {
		return proofs[0].Name
	}
	return ""
}

// OfCrash returns the defect that explains a crash which is no finding, if the history alone proves it.
func OfCrash(log *history.Log, crash *history.Fact) (Defect, bool) {
	proofs := explain(held.Of(log), outcome.Finding{Rule: string(history.Crashed), Evidence: []uint64{crash.Seq}})
	if len(proofs) == 0 || len(proofs[0].recipe) > 0 {
		return Defect{}, false
	}
	return proofs[0].Defect, true
}

// proof is a defect, and the request in which it showed.
type proof struct {
	Defect
	request *history.Op
}

// explain returns a proof for each symptom of a finding, or nil if one of them has none.
func explain(x *held.Index, f outcome.Finding) (all []proof) {
	for _, s := range symptomsOf(x, f) {
		p, found := s.recognize()
		if !found {
			return nil
		}
		all = append(all, p)
	}
	return all
}

func (s *symptom) recognize() (proof, bool) {
	for _, d := range Table {
		if d.recognize == nil {
			continue
		}
		if request := d.recognize(s); request != nil {
			return proof{d, request}, true
		}
	}
	return proof{}, false
}

// NeedsCallSites reports whether the name of a finding stands only once it is Confirmed.
func NeedsCallSites(f outcome.Finding) bool {
	d, _ := Find(f.Defect)
	return len(d.recipe) > 0
}

// Confirmed reports whether the call sites of a history show that the library's recipe, and not the user's own code, made the
// requests by which a finding was named. It is false without call sites.
func Confirmed(log *history.Log, f outcome.Finding) bool {
	if log == nil || log.Annotations == nil {
		return false
	}
	x := held.Of(log)
	proofs := explain(x, f)
	inDoubt := func(p proof) bool { return len(p.recipe) > 0 && !(p.isSentByRecipe(x) && p.stillWaits(x)) }
	return len(proofs) > 0 && !slices.ContainsFunc(proofs, inDoubt)
}

// isSentByRecipe goes by an earlier request about the same nodes, if the caller of this one is not known.
func (p proof) isSentByRecipe(x *held.Index) bool {
	a := x.Annotations
	placed := held.Last(x.Requests(p.request.Client, 0, p.request.Call+1), func(op *history.Op) bool {
		return (a.SiteOf(op.Call) != 0 || a.LibraryOf(op.Call) != nil) && op.Path != "" && directoryOf(op) == directoryOf(p.request)
	})
	if placed == nil {
		return false
	}
	calls := a.LibraryOf(placed.Call)
	if calls == nil { // the test may have named the library as its own code
		calls = a.Stack(a.SiteOf(placed.Call))
	}
	return slices.ContainsFunc(calls, func(l recorded.Line) bool {
		return slices.ContainsFunc(p.recipe, func(end string) bool { return strings.HasSuffix(l.File, end) })
	})
}

// stillWaits tells a call that is stuck from one that has ended with a timeout or an error, after which the program gave up.
func (p proof) stillWaits(x *held.Index) bool {
	if !p.blocks {
		return true
	}
	a, end := x.Annotations, x.StoppedAt()
	if x.Awaited != nil {
		end = min(end, x.Awaited.At)
	}
	return slices.ContainsFunc(a.Sleeps, func(s recorded.Sleep) bool {
		return s.Client == p.request.Client && !s.Ended && s.Until >= end && p.wasCalledFrom(x, s.Stack)
	})
}

// wasCalledFrom reports whether a line of the user's has made a request about the same nodes.
func (p proof) wasCalledFrom(x *held.Index, line recorded.StackID) bool {
	return slices.ContainsFunc(x.Requests(p.request.Client, 0, p.request.Call+1), func(op *history.Op) bool {
		return op.Path != "" && directoryOf(op) == directoryOf(p.request) && x.Annotations.SiteOf(op.Call) == line
	})
}

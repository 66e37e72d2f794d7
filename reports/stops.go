package reports

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// A stop is one fault of a plan that injects several others, which the history records too. A reader sees what those do, and
// counts them as one fault.

// stop has the facts with which such a fault and its parts begin.
type stop struct {
	on    *history.Fact
	parts []*history.Fact
}

// stopsOf gives a fault to the last stop before it, if both begin together or the plan has no fault of its kind.
func stopsOf(o *outcome.Outcome) (all []stop) {
	if o.History == nil {
		return nil
	}
	for i := range o.History.Facts {
		f := &o.History.Facts[i]
		isPlanned := func(c outcome.FaultCount) bool { return f.Fault.Is(c.Kind) && f.At > all[len(all)-1].on.At }
		switch {
		case f.Kind != history.FaultOn:
		case f.Fault.Is("stop"):
			all = append(all, stop{on: f})
		case len(all) > 0 && !slices.ContainsFunc(o.Faults, isPlanned):
			all[len(all)-1].parts = append(all[len(all)-1].parts, f)
		}
	}
	return all
}

// stopOf returns the stop that a fact begins or is a part of, or nil.
func (s *setting) stopOf(f *history.Fact) *stop {
	for i, x := range s.stops {
		if x.on == f || slices.Contains(x.parts, f) {
			return &s.stops[i]
		}
	}
	return nil
}

// isToldByStop reports whether a fact begins a part together with its stop, whose step describes both.
func (s *setting) isToldByStop(f *history.Fact) bool {
	x := s.stopOf(f)
	return x != nil && x.on != f && x.on.At == f.At
}

// stopText describes a fact of a stop.
func (w wording) stopText(f *history.Fact) string {
	if x := w.stopOf(f); x.on != f {
		return "goes on: " + w.faultText(w.resolved(f), f.Hosts)
	}
	var effects []string
	for _, part := range w.stopOf(f).parts {
		if w.isToldByStop(part) {
			effects = append(effects, w.faultText(w.resolved(part), part.Hosts))
		}
	}
	if effects == nil { // all its parts hit the rivals, later
		return "begins" + aimText(f.Fault)
	}
	return "begins: " + strings.Join(effects, "; ") + aimText(f.Fault)
}

package patterns

import (
	"slices"

	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// AfterWarmUp returns the faults of a pattern's own run as they are if it branches when the clients are warm: those that wait
// for a trigger begin to wait only then. It returns false if the run needs the start.
func (o *Observation) AfterWarmUp(pattern string, faults []fault.Clause) ([]fault.Clause, bool) {
	if BeginsCalmly(pattern) { // these must be one run until their first fault
		return faults, true
	}
	faults, ofStart := slices.Clone(faults), o.selectorsOfStart()
	for i, c := range faults {
		if c.At >= o.Warm {
			continue
		}
		if !IsDrawn(c) || !c.Waits() || c.Kind == fault.Stop || c.Before > 0 || slices.Contains(ofStart, c.Request) {
			return nil, false
		}
		faults[i].At = o.Warm
	}
	return faults, true
}

// selectorsOfStart returns the numbers by which faults aim at the classes that only the start sends.
func (o *Observation) selectorsOfStart() (all []string) {
	add := func(n numbering, names []string) {
		for i, name := range names {
			if slices.Contains(o.StartOnly, name) {
				all = append(all, n.selector(i+1))
			}
		}
	}
	add(allClasses, o.names(func(caveats.Summary) bool { return true }))
	add(writingClasses, o.names(func(c caveats.Summary) bool { return c.Writes }))
	add(watchingClasses, o.names(func(c caveats.Summary) bool { return c.Watches }))
	add(unguardedClasses, o.Unguarded)
	return all
}

func (o *Observation) names(counts func(caveats.Summary) bool) (all []string) {
	for _, c := range o.Classes {
		if counts(c) {
			all = append(all, c.Name)
		}
	}
	return all
}

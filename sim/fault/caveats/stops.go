package caveats

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// stopTarget begins the keys of Pairs that say where a stop has fired. Their caveats are the parts of those stops.
const stopTarget = "stop "

func isStopTarget(target string) bool { return strings.HasPrefix(target, stopTarget) }

// resetsAtOnce reports whether a fault breaks the connections of its target at the very event that it waits for.
func resetsAtOnce(c fault.Clause) bool {
	return c.Kind == fault.Reset || slices.Contains(defaults.StopParts(c), fault.Clause{Kind: fault.Reset, Who: fault.It()})
}

func (p Pairs) addStops(ledger fault.Ledger) {
	for _, e := range ledger {
		if e.Clause.Kind != fault.Stop || e.Fired == 0 {
			continue
		}
		s := parseStep(e.Clause.Request)
		if s.class != "" {
			s.recovery = ""
		}
		for _, part := range defaults.StopParts(e.Clause) {
			caveat := string(part.Kind)
			if part.Who != fault.It() && part.Who != fault.Servers() {
				caveat = "rival " + caveat
			}
			p.add(fmt.Sprintf("%son %s [%s]", stopTarget, e.Clause.On, s), 1, caveat)
		}
	}
}

// stopLines says which steps have met which faults.
func stopLines(p Pairs) (lines []string) {
	for _, target := range sorting.Keys(p) {
		if place, found := strings.CutPrefix(target, stopTarget); found {
			lines = append(lines, fmt.Sprintf("  %s: %s", place, strings.Join(sorting.Keys(p[target]), ", ")))
		}
	}
	if lines == nil {
		return nil
	}
	return append([]string{"Clients were stopped at these steps:"}, lines...)
}

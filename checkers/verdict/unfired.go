package verdict

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// fewPlanned is how often a kind of fault may miss by chance: it may be drawn for a process that is down, or wait for a
// request that is never made. A short hunt of slow runs plans most kinds only a few times.
const fewPlanned = 5

// leastMissed is how often a kind must miss even in the shortest hunt, if other faults have fired. One seed plans one or two
// faults of a mode, which may well come after its program has ended.
const leastMissed = 3

// Faults is what the faults of a hunt did, by kind.
type Faults struct {
	Runs  int
	All   map[string]outcome.Totals
	Asked map[string]outcome.Totals // the part that the user has asked for
	// Requests has those of each entry of the setting with, such as kills.
	Requests map[string]outcome.Totals
}

// FaultsOf returns those of the hunt that has these results. The last is that of the hunt as a whole.
func FaultsOf(results []Result) Faults { return results[len(results)-1].Faults }

// Unfired is a kind of fault that has tested nothing in a hunt.
type Unfired struct {
	Kind fault.Kind
	// Totals counts only the faults that were asked for, if there are any, so that default ones cannot hide them.
	Totals  outcome.Totals
	Asked   bool
	Vacuous bool // the hunt cannot pass for it
}

// Blinds reports whether the user has asked for the fault, and it has missed too often for chance even in a short test.
func (u Unfired) Blinds() bool { return u.Vacuous && u.Asked && u.Totals.Armed > fewPlanned }

func (u Unfired) String() string {
	switch t := u.Totals; {
	case t.Fired > 0:
		return fmt.Sprintf("the fault %s fired %s and never affected the program", u.Kind, times(t.Fired))
	case t.Refused > 0:
		return fmt.Sprintf("the fault %s never fired: it was refused %s, as outside the fault model", u.Kind, times(t.Refused))
	case !u.Asked:
		return fmt.Sprintf("the default fault %s never fired (planned %s)", u.Kind, times(t.Armed))
	}
	return fmt.Sprintf("the fault %s never fired (planned %s)", u.Kind, times(u.Totals.Armed))
}

// Unfired returns the kinds of fault that have tested nothing, by name. The kinds in alsoAsked count as asked for,
// although the scenario has them among its defaults.
func (f Faults) Unfired(alsoAsked ...fault.Kind) (all []Unfired) {
	kinds, anyFired := slices.Clone(alsoAsked), false
	for _, kind := range sorting.Keys(f.All) {
		kinds = append(kinds, fault.Kind(kind))
		anyFired = anyFired || f.All[kind].Fired > 0
	}
	sorting.Values(kinds)
	for _, kind := range slices.Compact(kinds) {
		total, asked := f.All[string(kind)], f.Asked[string(kind)]
		u := Unfired{Kind: kind, Totals: total, Asked: slices.Contains(alsoAsked, kind)}
		if !u.Asked && asked.Armed > 0 {
			u.Totals, u.Asked = asked, true
		}
		// A default fault may have no target in this system. That makes a hunt vacuous only if no fault has one.
		u.Vacuous = total.Fired == 0 && (asked.Armed >= leastMissed && f.beyondChance(asked.Armed) || !anyFired && f.beyondChance(total.Armed))
		idle := u.Totals.Fired == 0 || u.Totals.Mattered == 0 && kind.IsOptional()
		if u.Vacuous || u.Asked && idle || total.Fired == 0 && total.Armed > fewPlanned {
			all = append(all, u)
		}
	}
	return all
}

// Missed is a request of the user, such as kills, most of whose faults did not fire.
type Missed struct {
	Request string
	Totals  outcome.Totals
}

func (m Missed) String() string {
	return fmt.Sprintf("most faults of %s missed: %d were planned, and %d fired", m.Request, m.Totals.Armed, m.Totals.Fired)
}

// enoughPlanned is how many faults show that most of them miss. With fewer, that may be chance.
const enoughPlanned = 16

// Missed returns those requests, by name. One whose faults never fired is left to Unfired.
func (f Faults) Missed() (all []Missed) {
	for _, name := range sorting.Keys(f.Requests) {
		t := f.Requests[name]
		if t.Armed >= enoughPlanned && t.Fired > 0 && 2*t.Fired < t.Armed {
			all = append(all, Missed{name, t})
		}
	}
	return all
}

// beyondChance reports whether so many faults cannot all have missed by chance. One for each run is too many.
func (f Faults) beyondChance(planned int) bool {
	return planned > fewPlanned || planned > 0 && planned >= f.Runs
}

// Gaps words the kinds that make the hunt vacuous, for Result.Hollow.
func (f Faults) Gaps() (all []string) {
	for _, u := range f.Unfired() {
		if !u.Vacuous {
			continue
		}
		t := f.All[string(u.Kind)]
		gap := fmt.Sprintf("%s was planned %s and never fired", u.Kind, times(t.Armed))
		if t.Refused > 0 {
			gap += fmt.Sprintf("; %s it was outside the fault model", times(t.Refused))
		}
		all = append(all, gap)
	}
	return all
}

func times(n int) string {
	if n == 1 {
		return "once"
	}
	return fmt.Sprintf("%d times", n)
}

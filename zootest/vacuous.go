package zootest

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
)

const (
	unfiredRemedy   = "Run other seeds, or keep the program working while p.Running() is true."
	uncheckedRemedy = `Do one of these:
  - Connect to p.Servers() through p.Dial. Under zoobreak test a plain net.Dial reaches them too.
  - Wait for the session, or for the reply to a request, before the program returns.
  - Report a lock with p.Acquired and p.Released, or use a p.Counter.
  - Check a property of your own with a Promise, or pass a checker to Judge.`
)

// vacuousRuns counts runs by why they prove nothing. One with both causes is unchecked, because a fault would not help it.
type vacuousRuns struct{ unchecked, unfired int }

func (v *vacuousRuns) count(o *outcome.Outcome) {
	if o.Verdict == outcome.Pass || o.Verdict == outcome.Unknown { // a failed run is vacuous too, if its finding is accepted
		return
	}
	armed, fired := 0, 0
	for _, f := range o.Faults {
		armed, fired = armed+f.Armed, fired+f.Fired
	}
	idle := slices.ContainsFunc(o.Checks, func(c outcome.Check) bool { return c.Verdict == outcome.Vacuous })
	if armed > 0 && fired == 0 && !idle {
		v.unfired++
	} else {
		v.unchecked++
	}
}

// describe returns each cause that applied, with its remedy. Each begins with a line break.
func (v vacuousRuns) describe() (text string) {
	if v.unfired > 0 {
		text += fmt.Sprintf("\nIn %s, none of the planned faults fired. %s", countRuns(v.unfired), unfiredRemedy)
	}
	if v.unchecked > 0 {
		text += fmt.Sprintf("\nIn %s, nothing that the program did was checked. %s", countRuns(v.unchecked), uncheckedRemedy)
	}
	return text
}

func countRuns(n int) string {
	if n == 1 {
		return "1 run"
	}
	return fmt.Sprintf("%d runs", n)
}

func proveNothing(runs int) string {
	if runs == 1 {
		return "1 run proves nothing"
	}
	return fmt.Sprintf("%d runs prove nothing", runs)
}

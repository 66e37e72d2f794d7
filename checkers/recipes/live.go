package recipes

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Patience is for how long an operation of a recipe may go on while nothing hinders it and nobody
// else has a turn either: the sessions of the dead have to end first, and who holds what it waits
// for takes its time.
const Patience = 8 * time.Second

// Temperature is what Live measures of each operation that goes on for a while when all faults are over.
const Temperature = "ms that a wait stays hot"

// aWhile is longer than an operation takes that waits for nobody.
const aWhile = 500 * time.Millisecond

// Live judges that nobody waits for ever, and reports the hazards of the run. It counts as Coyote's
// liveness monitors do: a state is hot while somebody waits and no fault is left, time heats it, and the
// turn of anybody cools it. A wait that has been hotter than Patience must be over by the end; how hot
// the others got shows how near a recipe comes to that.
func Live() checkers.Checker {
	return checkers.New(liveChecker, of(liveChecker), func(e *checkers.Evidence, r *checkers.Result) {
		countHazards(e, r)
		healed, end := calm(e)
		for i := range e.Ops {
			op := &e.Ops[i]
			if !ByRecipe(op) {
				continue
			}
			r.Examined(1)
			from, to := max(op.CallAt, healed), op.ReturnAt
			if op.Return == 0 && !died(e, op) {
				to = end
			}
			if to.Sub(from) < aWhile {
				continue
			}
			hot := e.Quiet(from, to)
			if r.Measure(Temperature, int(hot.Milliseconds())); op.Return == 0 && hot > Patience {
				r.Find(LiveRule, what(op)+" never ends", outcome.Bug, []uint64{op.Call},
					"%s called %s on %s at %s and is still waiting at %s, %s after the last fault",
					checkers.ClientName(op.Client), what(op), Subject(op), op.CallAt, end, end.Sub(healed))
			}
		}
	})
}

// calm returns when the last fault ended, and the evidence.
func calm(e *checkers.Evidence) (healed, end clock.Instant) {
	for i := range e.Facts {
		f := &e.Facts[i]
		if f.Kind == history.Healed {
			healed = f.At
		}
		end = max(end, f.At)
	}
	for i := range e.Ops {
		end = max(end, e.Ops[i].CallAt, e.Ops[i].ReturnAt)
	}
	return healed, end
}

// died reports whether the client of an operation that did not end has died since.
func died(e *checkers.Evidence, op *history.Op) bool {
	_, died := e.Died.After(op.Client, op.Call)
	return died
}

// what names an operation, for people.
func what(op *history.Op) string {
	if op.Kind == history.Recipe {
		return op.Name
	}
	return string(op.Kind)
}

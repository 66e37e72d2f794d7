package driver

import (
	"cmp"
	"fmt"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
)

// enoughSwaps is how many compare-and-sets must fail before that says more about the driver than about the faults.
const enoughSwaps = 3

// Swaps leaves a run undecided if no compare-and-set succeeds. One that never works keeps every register linearizable.
func Swaps() checkers.Checker {
	return checkers.New("cas-works", nil, func(e *checkers.Evidence, r *checkers.Result) {
		tried, worked, lastError := 0, false, ""
		for i := range e.Ops {
			if op := &e.Ops[i]; op.Kind == edn.CompareAndSet {
				tried, worked, lastError = tried+1, worked || op.Status == history.OK, cmp.Or(op.Error, lastError)
			}
		}
		if r.Examined(tried); tried >= enoughSwaps && !worked {
			r.Undecided(fmt.Sprintf("none of %d calls of cas succeeded, so its driver or command may be wrong; the last error was: %s", tried, lastError))
		}
	})
}

package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
)

// Leaks is Clients for a service that is not ZooKeeper. It has only the rules that need no sessions: those of goroutines
// and connections.
func Leaks() checkers.Checker {
	own := slices.DeleteFunc(Rules(), func(r checkers.Rule) bool { return r.ID != GoroutineLeak && r.ID != ConnectionLeak })
	return checkers.New("leaks", own, func(e *checkers.Evidence, r *checkers.Result) {
		x := newRun(e)
		for _, g := range x.Processes {
			r.Threat(reconnected, min(max(len(g.Dials)-1, 0), 1))
		}
		checkLeaks(x, r)
	})
}

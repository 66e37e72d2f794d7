package hunt

import (
	"sync"

	"github.com/zoobreak/zoobreak/scenarios"
)

// maxAhead is the most candidates that run at once. About one candidate in three fails, and the runs after it are wasted.
const maxAhead = 4

// lookahead runs the next candidates of a sequential search on idle workers. The search is deterministic, so repeating it
// with the answers so far, and with "passes" from there on, predicts its next candidates. The search itself asks the same
// questions and gets the same answers with any number of workers.
type lookahead struct {
	width, budget int
	begin         func(*scenarios.Plan, *sync.WaitGroup)
	search        func(fails func(*scenarios.Plan) bool, budget int)

	answers []bool // whether each candidate so far has failed
	running sync.WaitGroup
}

// beginFrom begins the search's next candidate, and those that follow if it passes.
func (l *lookahead) beginFrom(c *scenarios.Plan) {
	l.begin(c, &l.running)
	asked := 0
	l.search(func(next *scenarios.Plan) bool {
		if asked++; asked <= len(l.answers) {
			return l.answers[asked-1]
		}
		l.begin(next, &l.running)
		return false
	}, min(l.budget, len(l.answers)+l.width))
}

package campaign

import (
	"sync"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// maxAhead is the most candidates that run at once. About one candidate in three fails, and the runs after it are wasted.
const maxAhead = 4

// lookahead runs the next candidates of a sequential search on idle workers. The search is deterministic, so repeating it
// with the answers so far, and with "passes" from there on, predicts its next candidates. The search itself asks the same
// questions and gets the same answers with any number of workers.
type lookahead struct {
	width, budget int
	run           func(*scenarios.Plan) (*outcome.Outcome, error)
	search        func(fails func(*scenarios.Plan) bool, budget int)

	answers []bool
	started map[string]func() (*outcome.Outcome, error) // by plan; each waits for its run
	running sync.WaitGroup
}

func newLookahead(workers, budget int, run func(*scenarios.Plan) (*outcome.Outcome, error), search func(func(*scenarios.Plan) bool, int)) *lookahead {
	return &lookahead{width: min(workers, maxAhead), budget: budget, run: run, search: search, started: map[string]func() (*outcome.Outcome, error){}}
}

// outcome returns the outcome of the search's next candidate. The caller must then call answer.
func (l *lookahead) outcome(c *scenarios.Plan) (*outcome.Outcome, error) {
	result := l.start(c)
	asked := 0
	l.search(func(next *scenarios.Plan) bool {
		if asked++; asked <= len(l.answers) {
			return l.answers[asked-1]
		}
		l.start(next)
		return false
	}, min(l.budget, len(l.answers)+l.width))
	return result()
}

// answer records whether the candidate failed.
func (l *lookahead) answer(fails bool) { l.answers = append(l.answers, fails) }

func (l *lookahead) start(p *scenarios.Plan) func() (*outcome.Outcome, error) {
	key := string(p.Compact())
	if l.started[key] == nil {
		result := sync.OnceValues(func() (*outcome.Outcome, error) { return l.run(p) })
		l.started[key] = result
		l.running.Go(func() { _, _ = result() }) // outcome returns both, if the search gets there
	}
	return l.started[key]
}

// await returns when the run of a compact plan has ended, if it has begun.
func (l *lookahead) await(plan []byte) {
	if result := l.started[string(plan)]; result != nil {
		_, _ = result() // outcome returns both
	}
}

// wait returns when no worker is busy with a candidate.
func (l *lookahead) wait() { l.running.Wait() }

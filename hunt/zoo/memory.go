package zoo

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/node/bugs"
)

// memory runs a plan once for all bugs that cannot make a difference in it. Hunts for different bugs begin with the same
// plans, and most switches are in places to which few runs come. What an answer has cost stays with it, so that a hunt
// is charged for what it would have taken alone.
type memory struct {
	hunt.Runner
	mu    sync.Mutex
	known map[[sha256.Size]byte]worker.Answer
}

// most is how many answers are kept: some hundred megabytes of them. The first ones are those that all hunts share.
const most = 20_000

func newMemory(r hunt.Runner) *memory {
	return &memory{Runner: r, known: map[[sha256.Size]byte]worker.Answer{}}
}

// Ask implements hunt.Runner.
func (m *memory) Ask(q worker.Request) (worker.Answer, error) {
	key := sha256.Sum256(fmt.Appendf(nil, "%s %t %s", q.Scenario, q.Trace, q.Plan))
	m.mu.Lock()
	a, known := m.known[key]
	m.mu.Unlock()
	if known && !concerns(a, q.Bugs) {
		return a, nil
	}
	q.Asked = true
	a, err := m.Runner.Ask(q)
	if err != nil || concerns(a, q.Bugs) || len(a.Outcome.Findings()) > 0 {
		return a, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.known) < most {
		kept := a
		kept.Outcome = &outcome.Outcome{Scenario: a.Outcome.Scenario, Events: a.Outcome.Events, Ops: a.Outcome.Ops, Marks: a.Outcome.Marks, Records: a.Outcome.Records}
		m.known[key] = kept
	}
	return a, nil
}

// concerns reports whether a run came to the switch of one of the bugs.
func concerns(a worker.Answer, names []string) bool {
	asked := func(b bugs.Bug) bool { return slices.Contains(a.Asked, string(b)) }
	return slices.ContainsFunc(names, func(name string) bool { return slices.ContainsFunc(bugs.Bug(name).Switches(), asked) })
}

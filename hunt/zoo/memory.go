package zoo

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/node/bugs"
)

// memory runs a plan once for all bugs that cannot make a difference in it. Hunts for different bugs begin with the same
// plans, and most switches are in places to which few runs come. What an answer has cost stays with it, so that a hunt
// is charged for what it would have taken alone.
type memory struct {
	lab.Workers
	mu    sync.Mutex
	known map[[sha256.Size]byte]trial.Answer
}

// most is how many answers are kept: some hundred megabytes of them. The first ones are those that all hunts share.
const most = 20_000

func newMemory(w lab.Workers) *memory {
	return &memory{Workers: w, known: map[[sha256.Size]byte]trial.Answer{}}
}

// Carry implements lab.Workers.
func (m *memory) Carry(q trial.Order) (trial.Result, error) {
	if q.Purpose != trial.Search { // an audit or a control run needs a real one
		return m.Workers.Carry(q)
	}
	key := sha256.Sum256(fmt.Appendf(nil, "%s %t %s", q.Of.Name, q.Keep.Has(trial.Trace), q.Plan))
	m.mu.Lock()
	a, known := m.known[key]
	m.mu.Unlock()
	if known && !concerns(a, q.Bugs) {
		return trial.Result{Answer: a}, nil
	}
	q.Keep |= trial.Asked
	x, err := m.Workers.Carry(q)
	a = x.Answer
	if err != nil || concerns(a, q.Bugs) || len(a.Outcome.Findings()) > 0 {
		return x, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.known) < most {
		kept := a
		kept.Outcome = &outcome.Outcome{Scenario: a.Outcome.Scenario, Events: a.Outcome.Events, Ops: a.Outcome.Ops, Marks: a.Outcome.Marks, Records: a.Outcome.Records}
		m.known[key] = kept
	}
	return x, nil
}

// concerns reports whether a run came to the switch of one of the bugs.
func concerns(a trial.Answer, names []string) bool {
	asked := func(b bugs.Bug) bool { return slices.Contains(a.Asked, string(b)) }
	return slices.ContainsFunc(names, func(name string) bool { return slices.ContainsFunc(bugs.Bug(name).Switches(), asked) })
}

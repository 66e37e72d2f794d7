package guest

import (
	"errors"

	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/resource"
)

// Errors of an access to the outside resource.
var (
	ErrStaleToken = errors.New("guest: the resource has seen a greater fencing token")
	ErrOver       = errors.New("guest: the run is over")
)

// Counter is a number at a resource outside the service. The resource accepts every write.
type Counter struct{ access access }

// Counter returns the named counter. Read it and write it while holding a lock, and lost updates are reported.
func (p *Process) Counter(name string) *Counter {
	return &Counter{p.reach(name)}
}

// Read returns the value. It blocks while the resource is unreachable, and returns 0 once the run is over.
func (c *Counter) Read() int64 { return c.access.do(false, 0).Value }

// Write sets the value. It blocks as Read does.
func (c *Counter) Write(v int64) { c.access.do(true, v) }

// FencedCounter is a Counter whose resource refuses a token smaller than the greatest that it has seen.
type FencedCounter struct{ access access }

// FencedCounter returns the named fenced counter, accessed with a fencing token.
func (p *Process) FencedCounter(name string, token int64) *FencedCounter {
	a := p.reach(name)
	a.fenced, a.token = true, token
	return &FencedCounter{a}
}

// Read returns the value, or ErrStaleToken, or ErrOver.
func (c *FencedCounter) Read() (int64, error) {
	t := c.access.do(false, 0)
	return t.Value, errorOf(t)
}

// Write sets the value, or returns ErrStaleToken or ErrOver.
func (c *FencedCounter) Write(v int64) error { return errorOf(c.access.do(true, v)) }

func errorOf(t *record.Task) error {
	switch t.Outcome {
	case record.RunOver:
		return ErrOver
	case record.StaleToken:
		return ErrStaleToken
	}
	return t.Err
}

// access names a counter for a process.
type access struct {
	p      *Process
	name   string
	fenced bool
	token  int64
}

func (p *Process) reach(name string) access {
	if p.spec.Resource == "" && p.own == nil {
		panic("guest: this world has no resource for counter " + name)
	}
	return access{p: p, name: name}
}

func (a access) step(write bool, v int64) record.Access {
	return record.Access{Name: a.name, Write: write, Value: v, Fenced: a.fenced, Token: a.token}
}

func (a access) do(write bool, v int64) *record.Task { return a.p.perform(a.step(write, v)) }

// Effect records that a request took effect at the resource, even if the program never gets the answer. Pass it
// to resource.New.
func (b *Bubble) Effect(q resource.Request, r resource.Reply) {
	for _, p := range b.processes {
		p.machine.Record.Effect(q, r)
	}
}

package worker

import (
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"sync"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// patience is the real time after which a run that says nothing is given up. The guests'
// own watchdog speaks long before.
const patience = 2 * time.Minute

// GCPercent is the GOGC of a worker. Nearly all that a run allocates lives until its end, and is
// garbage then: to look for some every 4 MB, as by default, costs up to a quarter of the time. The limit
// is for large worlds, whose heap would else grow to nine times what is in use.
const (
	GCPercent = 800
	heapLimit = "1GiB"
)

// Pool is up to n workers, started when needed and again after they ended. It only carries requests; its lab makes the audits.
type Pool struct {
	// Patience is the real time after which a run that says nothing is given up. It may
	// be changed before the first run.
	Patience time.Duration
	// CPULimit, if set, is the processor time after which a run without guests is given up. It also limits its memory.
	CPULimit time.Duration
	// Deadline, if set, ends what is under way then with trial.ErrDeadline. It may be changed while no run is under way.
	Deadline time.Time
	// Notices gets one line when the pool stops reusing workers for a scenario. The default is standard error.
	Notices io.Writer
	// Output gets the lines of the trials that keep trial.Output.
	Output func(history.OutputLine)
	// NoAudits keeps the pool from checking reused workers, for a caller that compares processes itself.
	NoAudits bool

	command func() *exec.Cmd
	way     string // to talk with them
	idle    *idleWorkers

	interrupted context.Context
	interrupt   context.CancelFunc
	hasAnswered atomic.Bool // some worker has read a request

	mu      sync.Mutex
	busy    map[*child]bool
	aborted bool
	starts  Starts

	Lab *lab.Lab // the runner of its trials
	// Environment, if set, is what workers inherit in place of the current one.
	Environment []string
	inputs
}

// NewPool makes a pool. Command makes the command line of a worker.
func NewPool(n int, command func() *exec.Cmd) *Pool {
	p := &Pool{Patience: patience, command: command, way: ordinaryWay(), idle: newIdleWorkers(n), busy: map[*child]bool{}}
	p.Notices, p.Lab = os.Stderr, lab.New(carrier{p})
	p.interrupted, p.interrupt = context.WithCancel(context.Background())
	return p
}

// Size returns how many workers there are.
func (p *Pool) Size() int { return cap(p.idle.count) }

// Program returns the file that workers run.
func (p *Pool) Program() string { return p.command().Path }

// Close ends all workers. No run may be under way.
func (p *Pool) Close() {
	for range p.Size() {
		if c := p.idle.take(nil); c != nil {
			c.end()
		}
	}
}

// RunIdle starts a worker with further variables, gives it no request, and waits for its end.
func (p *Pool) RunIdle(variables ...string) error {
	cmd := p.command()
	cmd.Env = append(cmd.Env, variables...)
	c, err := p.start(cmd)
	if err != nil {
		return err
	}
	c.deadline = p.Deadline
	defer c.release()
	defer c.out.Close()
	defer c.killIfSilent().Stop()
	c.in.Close()
	if err = c.cmd.Wait(); err != nil && c.left() <= 0 {
		return trial.ErrDeadline
	}
	return err
}

// EndWorkers is Close for a pool that may be used again.
func (p *Pool) EndWorkers() {
	p.Close()
	for range p.Size() {
		p.idle.put(nil)
	}
}

// carrier is a pool as its lab sees it.
type carrier struct{ *Pool }

func (p carrier) Notices() io.Writer { return p.Pool.Notices }

func (p carrier) Audits() bool { return !p.NoAudits && !p.Aborted() }

func (p carrier) Aborted() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.aborted
}

func (p carrier) Carry(o trial.Order) (x trial.Result, err error) {
	if o.Deadline.IsZero() || !p.Deadline.IsZero() && p.Deadline.Before(o.Deadline) {
		o.Deadline = p.Deadline
	}
	if o.Purpose == trial.Probe {
		return p.probe(o.Deadline)
	}
	c, giveBack, reused, err := p.workerFor(o)
	if err != nil {
		return x, err
	}
	p.set(c, true)
	a, err := c.ask(request{Protocol: protocol, Order: o, CPULimit: p.CPULimit})
	p.set(c, false)
	c.hasSnapshots, c.startups = c.hasSnapshots || a.Snapshot != tape.Use{}, a.Startups
	p.countSnapshot(a.Snapshot)
	p.Pool.add(a.Inputs)
	if err != nil {
		c.end()
		giveBack(nil)
		x, err = p.unanswered(o.Trial, c, err)
	} else {
		x, err = p.answered(a, c, o.Last, giveBack)
	}
	x.Sent, x.Reused = true, reused
	return x, err
}

// workerFor returns a worker that is ready, and the function that makes its place idle again.
func (p *Pool) workerFor(o trial.Order) (c *child, giveBack func(*child), reused bool, err error) {
	if !o.Deadline.IsZero() && time.Now().After(o.Deadline) {
		return nil, nil, false, trial.ErrDeadline
	}
	c, giveBack = p.take(o)
	if p.interrupted.Err() != nil {
		giveBack(c)
		return nil, nil, false, trial.ErrInterrupted
	}
	if c != nil {
		return c, giveBack, true, nil
	}
	if c, err = p.start(p.command()); err != nil {
		giveBack(nil)
		return nil, nil, false, err
	}
	p.watch(c)
	c.deadline = o.Deadline
	return c, giveBack, false, nil
}

func (p *Pool) answered(a answer, c *child, last bool, giveBack func(*child)) (trial.Result, error) {
	p.hasAnswered.Store(true)
	if a.Disposable && last { // real servers are slow to shut down
		c.cmd.Process.Kill()
		c.end()
		c = nil
	}
	giveBack(c)
	if a.Error != "" {
		return trial.Result{}, &trial.RefusedError{Why: a.Error}
	}
	return a.Result, nil
}

// unanswered returns the result of a request whose worker has ended.
func (p *Pool) unanswered(t trial.Trial, c *child, err error) (x trial.Result, _ error) {
	switch {
	case errors.As(err, new(*trial.RefusedError)):
		return x, err
	case p.interrupted.Err() != nil:
		return x, trial.ErrInterrupted
	case c.left() <= 0:
		return x, trial.ErrDeadline
	}
	x.Outcome, x.Lost = lost(t, c), true
	x.Hardest = card.Hardest(nil, x.Outcome)
	x.Unstarted = c.cmd.ProcessState.Exited() && !c.gaveUp.Load() && !p.hasAnswered.Load()
	return x, nil
}

// Interrupt kills all workers. The runs that are under way, and all later ones, return trial.ErrInterrupted.
func (p *Pool) Interrupt() { p.interrupt() }

// Abort ends the runs that are under way, and all later ones, at once: each gives the
// outcome of a crash. Only Close makes sense afterwards.
func (p *Pool) Abort() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.aborted = true
	for c := range p.busy {
		c.cmd.Process.Kill()
	}
}

func (p *Pool) set(c *child, busy bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !busy {
		delete(p.busy, c)
		return
	}
	p.busy[c] = true
	if p.aborted {
		c.cmd.Process.Kill()
	}
}

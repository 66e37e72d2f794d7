package worker

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/host/trap/tape"
	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/card"
	"github.com/zoobreak/zoobreak/scenarios/internal/traceback"
	"github.com/zoobreak/zoobreak/sim/guest"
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

// Pool is up to n workers, started when needed and again after they ended.
type Pool struct {
	// Patience is the real time after which a run that says nothing is given up. It may
	// be changed before the first run.
	Patience time.Duration
	// CPULimit, if set, is the processor time after which a run without guests is given up. It also limits its memory.
	CPULimit time.Duration
	// Deadline, if set, ends what is under way then with ErrDeadline. It may be changed while no run is under way.
	Deadline time.Time
	// Notices gets one line when the pool stops reusing workers for a scenario. The default is standard error.
	Notices io.Writer
	// Output gets the lines that a request asks for.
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
	audits  map[string]*audit // by scenario
	loops   []string          // the signatures of the busy loops seen so far
	starts  Starts

	activity activity

	secondStarts map[string][]outcome.Finding // by scenario; see panicsOfSecondStart

	poolPrivate
}

// NewPool makes a pool. Command makes the command line of a worker.
func NewPool(n int, command func() *exec.Cmd) *Pool {
	p := &Pool{Patience: patience, command: command, way: ordinaryWay(), idle: newIdleWorkers(n), busy: map[*child]bool{}}
	p.Notices, p.audits, p.secondStarts = os.Stderr, map[string]*audit{}, map[string][]outcome.Finding{}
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

// RefusedError says why a request cannot be run: the mistake is the caller's.
type RefusedError struct{ Why string }

func (e *RefusedError) Error() string { return e.Why }

// ErrDeadline says that a run was ended for want of time, which says nothing about it.
var ErrDeadline = errors.New("a run had not ended when the time budget ran out")

// Run runs a request on a free worker. A worker that crashes or hangs gives an outcome
// that says so: that is a finding about the guest, or about us. An error means that the
// request is refused, or that no worker can be started.
func (p *Pool) Run(q Request) (*outcome.Outcome, error) {
	a, err := p.Ask(q)
	return a.Outcome, err
}

// RunFresh runs a request in a process that has run nothing before.
func (p *Pool) RunFresh(q Request) (*outcome.Outcome, error) {
	a, _, err := p.run(q, true)
	return a.Outcome, err
}

// Ask is Run with the whole answer.
func (p *Pool) Ask(q Request) (Answer, error) {
	isolated := q.Fresh || p.Isolation(q.Scenario) != nil
	a, reused, err := p.run(q, isolated)
	switch {
	case err != nil || q.Fresh:
	case ofProcesses(a.Outcome) && !isolated:
		return p.auditProcesses(q, a)
	case !reused:
		err = p.repeat(q, a.Outcome)
	case p.due(q, a.Outcome):
		return p.Audit(q, a.Outcome)
	case a.Outcome.Tier == "A":
		return p.auditTierA(q, a)
	}
	return a, err
}

// run is runOnce, with the control runs that its outcome needs.
func (p *Pool) run(q Request, fresh bool) (a Answer, reused bool, err error) {
	if a, reused, err = p.runOnce(q, fresh); err == nil {
		err = p.clearDoubts(q, a.Outcome)
	}
	if err == nil {
		err = p.doubtSharedState(q, a, reused)
	}
	return a, reused, err
}

// runOnce gives a request to a worker. Reused reports whether that worker had run something before.
func (p *Pool) runOnce(q Request, fresh bool) (_ Answer, reused bool, _ error) {
	return p.runControl(q, "", fresh)
}

// runControl is runOnce for a control run, unless that is empty.
func (p *Pool) runControl(q Request, how control, fresh bool) (_ Answer, reused bool, _ error) {
	if !p.Deadline.IsZero() && time.Now().After(p.Deadline) {
		return Answer{}, false, ErrDeadline
	}
	c, giveBack := p.take(q, fresh)
	if p.interrupted.Err() != nil {
		giveBack(c)
		return Answer{}, false, ErrInterrupted
	}
	if reused = c != nil; !reused {
		var err error
		if c, err = start(p.command(), p.way, p.Patience); err != nil {
			giveBack(nil)
			return Answer{}, reused, err
		}
		p.watch(c)
	}
	p.set(c, true)
	q.Loops, q.CPULimit = p.knownLoops(), p.CPULimit
	a, err := c.ask(controlRequest{q, how, !fresh, *private.Of(&q)})
	c.hasSnapshots = c.hasSnapshots || a.Snapshot != tape.Use{}
	c.startups = a.Startups
	p.countSnapshot(a.Snapshot)
	p.countRun(q.Scenario, a)
	p.set(c, false)
	p.noteLoops(a.Outcome)
	private.Of(p).add(a.Inputs)
	if err != nil {
		c.end()
		giveBack(nil)
		a.Answer, err = p.unanswered(q, c)
		return a.Answer, reused, err
	}
	p.hasAnswered.Store(true)
	if a.Disposable && p.Isolation(q.Scenario) != nil { // it runs nothing else, and real servers are slow to shut down
		c.cmd.Process.Kill()
		c.end()
		c = nil
	}
	giveBack(c)
	if a.Error != "" {
		return Answer{}, reused, &RefusedError{a.Error}
	}
	a.Answer.killedGuests, a.Answer.startups = a.KilledGuests, a.Startups
	*private.Of(&a.Answer) = a.Planning
	return a.Answer, reused, nil
}

// unanswered returns the result of a request whose worker has ended.
func (p *Pool) unanswered(q Request, c *child) (Answer, error) {
	switch {
	case p.interrupted.Err() != nil:
		return Answer{}, ErrInterrupted
	case c.left() <= 0:
		return Answer{}, ErrDeadline
	case c.cmd.ProcessState.Exited() && !c.gaveUp.Load():
		if err := p.checkServes(); err != nil {
			return Answer{}, err
		}
	}
	o := lost(q, c)
	return Answer{Outcome: o, Hardest: card.Hardest(nil, o)}, nil
}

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

// child is one worker process.
type child struct {
	cmd     *exec.Cmd
	in      io.WriteCloser
	answers *json.Decoder
	out     io.Closer
	stderr  tail
	asked   bool // it has run something and not yet said that it is ready
	slow    bool // its run has real processes
	output  func(history.OutputLine)

	hasSnapshots bool
	startups     []tape.Key // of which it has snapshots

	patience time.Duration
	deadline time.Time   // zero: none
	gaveUp   atomic.Bool // it was killed because it said nothing
	unwatch  func() bool // ends the watch for an interrupt; nil outside a pool
	release  func()      // frees its lifeline
}

func start(cmd *exec.Cmd, way string, patience time.Duration) (*child, error) {
	inR, inW, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	outR, outW, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	c := &child{cmd: cmd, in: inW, out: outR, answers: json.NewDecoder(bufio.NewReaderSize(outR, 1<<16)), patience: patience}
	// The last word on a variable wins: the user's on the collector, the command's on everything.
	collector := []string{fmt.Sprintf("GOGC=%d", GCPercent), "GOMEMLIMIT=" + heapLimit}
	cmd.Env = slices.Concat(collector, os.Environ(), []string{Env + "=" + way, "GODEBUG=" + guest.Godebug, "GOMAXPROCS=1"}, cmd.Env)
	cmd.Stderr = &c.stderr
	give(cmd, way, inR, outW)
	c.release, err = lifeline.Start(cmd)
	inR.Close()
	outW.Close()
	if err != nil {
		inW.Close()
		outR.Close()
		return nil, fmt.Errorf("worker: cannot start %s: %w", cmd.Path, err)
	}
	return c, nil
}

// ask sends a request and waits for the outcome.
func (c *child) ask(q controlRequest) (a answer, err error) {
	c.slow = false
	timer := c.killIfSilent()
	defer timer.Stop()
	if err := json.NewEncoder(c.in).Encode(q); err != nil {
		return a, err
	}
	c.asked = true
	if err = c.answers.Decode(&a); err == nil && a.Slow {
		c.slow, a = true, answer{}
		timer.Reset(c.left())
		err = c.answers.Decode(&a)
	}
	for ; err == nil && a.Printed != nil; err = c.answers.Decode(&a) {
		if c.output != nil {
			c.output(*a.Printed)
		}
		a = answer{}
	}
	return a, err
}

// killIfSilent kills the child unless the timer is stopped in time.
func (c *child) killIfSilent() *time.Timer {
	return time.AfterFunc(c.left(), func() {
		c.gaveUp.Store(true)
		c.cmd.Process.Kill()
	})
}

// left is how long the child may be silent from now on.
func (c *child) left() time.Duration {
	left := c.patience
	if c.slow {
		left *= slowFactor
	}
	if c.deadline.IsZero() {
		return left
	}
	return min(left, time.Until(c.deadline))
}

// ready waits until the worker has wound down its last run; false means that it ended.
func (c *child) ready() bool {
	if !c.asked {
		return true
	}
	defer c.killIfSilent().Stop()
	var a answer
	err := c.answers.Decode(&a)
	c.asked = false
	return err == nil && a.Ready
}

// end closes the worker's input, on which it ends, and makes sure that it does.
func (c *child) end() {
	c.in.Close()
	timer := time.AfterFunc(5*time.Second, func() { c.cmd.Process.Kill() })
	defer timer.Stop()
	c.cmd.Wait()
	c.release()
	c.out.Close()
	if c.unwatch != nil {
		c.unwatch()
	}
}

// lost is the outcome of a run whose worker ended without one.
func lost(q Request, c *child) *outcome.Outcome {
	if o := crashedFromOutside(q, c.stderr.String()); o != nil {
		return o
	}
	if c.slow && c.gaveUp.Load() {
		return tooSlow(q, slowFactor*c.patience)
	}
	what, why := "crashed", cmp.Or(firstPanic(c.stderr.String()), c.cmd.ProcessState.String())
	if c.gaveUp.Load() {
		what, why = "hung", fmt.Sprintf("it had said nothing for %v", c.patience)
	} else if c.cmd.ProcessState.ExitCode() == exitRunaway {
		what = "hung"
	}
	where := culprit(c.stderr.String())
	if where != "" {
		where = ", in " + where
	}
	f := outcome.Finding{
		Checker: "worker", Rule: "worker-" + what, Class: outcome.Bug,
		Signature: "worker-" + what + ": " + scenarios.Shape(why),
		Message:   "the process that ran this plan " + what + ": " + why + where,
		Quote:     "A program under test neither crashes nor hangs its process.",
	}
	if what == "crashed" {
		_, f.Stack = traceback.Parse(c.stderr.String())
	}
	o := &outcome.Outcome{Scenario: q.Scenario, Seed: q.label(), Checks: []outcome.Check{failedCheck(f)}, Faults: []outcome.FaultCount{}, Plan: q.Plan}
	o.Settle(0)
	return o
}

// failedCheck is the check that has found this, and looked at nothing else.
func failedCheck(f outcome.Finding) outcome.Check {
	check := outcome.Check{Name: f.Checker, Examined: 1, Findings: []outcome.Finding{f}}
	check.Settle()
	return check
}

// label names the seed that the request's plan is of.
func (q Request) label() string {
	if p, err := scenarios.ParsePlan(q.Plan); err == nil {
		return p.Seed
	}
	return q.Seed.String()
}

// firstPanic picks the line that says why, and where.
func firstPanic(stderr string) string {
	lines := strings.Split(strings.TrimSpace(strings.TrimPrefix(stderr, coverageWarning)), "\n")
	for _, l := range lines {
		if strings.HasPrefix(l, "panic:") || strings.HasPrefix(l, "fatal error:") {
			return l
		}
	}
	return lines[len(lines)-1]
}

// tail keeps the last bytes of a stream. It is written by the goroutine that copies a
// child's output and read after the child ended.
type tail struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

const tailSize = 1 << 16

func (t *tail) Write(b []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.buf.Write(b)
	if extra := t.buf.Len() - tailSize; extra > 0 {
		t.buf.Next(extra)
	}
	return len(b), nil
}

func (t *tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.buf.String()
}

package worker

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// child is one worker process.
type child struct {
	cmd     *exec.Cmd
	in      io.WriteCloser
	answers *json.Decoder
	out     io.Closer
	stderr  tail
	greeted bool // it has named its protocol, which is ours
	asked   bool // it has run something and not yet said that it is ready
	slow    bool // its run has real processes
	output  func(history.OutputLine)

	hasSnapshots bool
	startups     []tape.Key // of which it has snapshots

	patience time.Duration
	deadline time.Time   // zero: none
	gaveUp   atomic.Bool // it was killed because it said nothing
	unwatch  func() bool // ends the watch for an interrupt; nil outside a pool
	release  func()      // ends its children, and removes its layer
}

// outputPatience is how long a process that a worker has left behind may keep its standard error open.
const outputPatience = time.Second

func (p *Pool) start(cmd *exec.Cmd) (*child, error) {
	inR, inW, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	outR, outW, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	c := &child{cmd: cmd, in: inW, out: outR, answers: json.NewDecoder(bufio.NewReaderSize(outR, 1<<16)), patience: p.Patience}
	private := newLayer()
	cmd.Env = append(p.environment(cmd.Env), private.variables()...)
	cmd.Stderr, cmd.WaitDelay = &c.stderr, outputPatience
	give(cmd, p.way, inR, outW)
	endGroup, err := lifeline.StartGroup(cmd)
	c.release = func() {
		endGroup()
		private.remove()
	}
	inR.Close()
	outW.Close()
	if err != nil {
		inW.Close()
		outR.Close()
		return nil, fmt.Errorf("worker: cannot start %s: %w", cmd.Path, err)
	}
	return c, nil
}

// environment returns that of a worker. The last entry of a variable wins: the user's on the collector, the command's on everything.
func (p *Pool) environment(ofCommand []string) []string {
	inherited := p.Environment
	if inherited == nil {
		inherited = os.Environ()
	}
	godebug := guest.Godebug
	for _, entry := range inherited {
		if users, ok := strings.CutPrefix(entry, "GODEBUG="); ok && users != "" {
			godebug = users + "," + guest.Godebug
		}
	}
	collector := []string{fmt.Sprintf("GOGC=%d", GCPercent), "GOMEMLIMIT=" + heapLimit}
	return slices.Concat(collector, inherited, []string{Env + "=" + p.way, "GODEBUG=" + godebug, "GOMAXPROCS=1"}, ofCommand)
}

// ask sends a request and waits for the outcome.
func (c *child) ask(q request) (a answer, err error) {
	c.slow = false
	timer := c.killIfSilent()
	defer timer.Stop()
	if err := json.NewEncoder(c.in).Encode(q); err != nil {
		return a, err
	}
	c.asked = true
	if !c.greeted {
		if err := c.readProtocol(); err != nil {
			return a, err
		}
	}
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

// readProtocol reads a worker's first line, and returns a *trial.RefusedError if the worker is of another version.
func (c *child) readProtocol() error {
	var first struct {
		Protocol int `json:"protocol"`
	}
	if err := c.answers.Decode(&first); err != nil {
		return err
	}
	if why := mismatch(protocol, first.Protocol); why != "" {
		c.cmd.Process.Kill() // an old one has begun the run
		return &trial.RefusedError{Why: why}
	}
	c.greeted = true
	return nil
}

// killIfSilent kills the child unless the timer is stopped in time.
func (c *child) killIfSilent() *time.Timer {
	return time.AfterFunc(c.left(), func() {
		c.gaveUp.Store(true)
		if c.cmd.Process.Signal(syscall.SIGQUIT) == nil { // Go prints all stacks, and exits
			time.Sleep(outputPatience)
		}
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

// tail keeps the last bytes of a stream. It is written by the goroutine that copies a
// child's output and read after the child ended.
type tail struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

const tailSize = 1 << 20 // a dump of all goroutines must fit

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

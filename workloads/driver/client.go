package driver

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// Client carries out the operations of a plan, each at its time or after the one before it.
type Client struct {
	session
	key     rng.Key
	origin  clock.Instant // from which the times of the operations count
	ops     []workloads.Op
	current workloads.Op
	inRound uint64 // how many transactions of the current round have begun
	started bool
	running bool
	busy    bool // with an operation
	stopped bool
}

// NewClient returns a client that has not started. It begins at a server of its own.
func (r *Run) NewClient(name string, instance int, key rng.Key) *Client {
	c := &Client{key: key}
	c.init(r, name)
	c.host = instance - 1
	return c
}

// Start begins the first incarnation, from which the times of the operations count. A later one takes no operations: it
// continues with those that are not due yet.
func (c *Client) Start(ops []workloads.Op) {
	if now := c.Kernel.Now(); c.started {
		c.ops = slices.DeleteFunc(c.ops, func(op workloads.Op) bool { return c.origin+clock.Instant(op.At) < now })
	} else {
		c.started, c.ops, c.origin = true, slices.Clone(ops), now
	}
	if c.running = !c.stopped; c.running {
		c.shared().Serve(c)
	}
}

// Next implements workload.Client.
func (c *Client) Next(then func(workload.Operation)) {
	if c.stopped {
		c.end()
	} else if len(c.ops) > 0 {
		c.at(c.origin+clock.Instant(c.ops[0].At), func() {
			op := c.ops[0]
			if op.Do == workload.Txn {
				then(c.nextTransaction())
				return
			}
			c.current, c.ops, c.busy = op, c.ops[1:], true
			then(choiceOf(op).Operation())
		})
	}
}

// Rest implements workload.Client.
func (c *Client) Rest(failed bool, then func()) {
	c.busy = false
	if failed {
		c.host = workload.Failover(c.host, c.key.Int(uint64(c.current.At)+c.inRound).Below)
	}
	if failed && !c.stopped {
		c.after(c.backoff(), then)
	} else {
		then()
	}
}

func (c *Client) end() {
	c.Killed()
	c.proc.End()
}

// Alive reports whether the client has started, and has neither stopped nor been killed.
func (c *Client) Alive() bool { return c.running }

// Stop drops the operations that have not begun. The current one may end: killing it would only add an unknown outcome.
func (c *Client) Stop() {
	if c.stopped = true; c.running && !c.busy {
		c.after(0, c.end)
	}
}

// Killed says that a fault has ended the process.
func (c *Client) Killed() {
	c.cancel()
	c.running, c.busy, c.paused, c.process = false, false, false, 0
}

// Pause holds the client's timer until Resume.
func (c *Client) Pause() { c.paused = true }

// Resume ends a pause.
func (c *Client) Resume() {
	if c.paused = false; c.overdue {
		c.after(0, c.expired)
	}
}

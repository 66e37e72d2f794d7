package cpu

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock/kernel"
)

// Core does the tasks of one host in the order of their arrival. It outlives the host's incarnations.
// Its methods are for the kernel's goroutine, except IsSlow.
type Core struct {
	kernel     *kernel.Kernel
	host       string
	actor      kernel.Actor
	registered bool // only at the first fault, so that a core changes no run that has none

	faults []*slowdown
	queue  []func() // empty if faults is; the first task is under way
	turn   uint64   // of the task that is under way; an event of another turn is stale
}

// User is a guest that may run on a Core.
type User interface {
	// CPU returns nil if it cannot be slowed.
	CPU() *Core
}

type slowdown struct {
	perTask time.Duration
	delayed *int
}

// New returns a core on which tasks take no time.
func New(k *kernel.Kernel, host string) *Core { return &Core{kernel: k, host: host} }

// IsSlow reports whether tasks take time. A nil core is never slow.
//
// Go guests call it too. They never run at the same time as the kernel, which the race detector cannot see. A lock would
// order their goroutines, and so hide their own races.
//
//go:norace
func (c *Core) IsSlow() bool { return c != nil && len(c.faults) > 0 }

// SlowDown makes each task take longer, and counts those tasks in delayed. Several faults add up. When the last one is
// lifted the backlog is done at once, so checkers need to allow for nothing after the end of a fault.
func (c *Core) SlowDown(perTask time.Duration, delayed *int) (lift func()) {
	if !c.registered {
		c.registered, c.actor = true, c.kernel.Register("cpu "+c.host, c)
	}
	added := &slowdown{perTask, delayed}
	c.faults = append(c.faults, added)
	return func() {
		c.faults = slices.DeleteFunc(c.faults, func(s *slowdown) bool { return s == added })
		if !c.IsSlow() {
			c.Drain()
		}
	}
}

// Submit adds a task, and calls done when the core has finished it.
func (c *Core) Submit(done func()) {
	if !c.IsSlow() {
		done()
		return
	}
	for _, s := range c.faults {
		*s.delayed++
	}
	c.queue = append(c.queue, done)
	if len(c.queue) == 1 {
		c.beginTask()
	}
}

// Drain finishes all tasks at once. The core may be nil.
func (c *Core) Drain() {
	if c == nil {
		return
	}
	waiting := c.queue
	c.queue = nil
	c.turn++
	for _, done := range waiting {
		done()
	}
}

func (c *Core) beginTask() {
	end := c.kernel.Now()
	for _, s := range c.faults {
		end = end.Add(s.perTask)
	}
	c.turn++
	c.kernel.At(end, c.actor, 0, c.turn)
}

// Fire implements kernel.Handler.
func (c *Core) Fire(_ int32, turn uint64) {
	if turn != c.turn {
		return
	}
	done := c.queue[0]
	c.queue = c.queue[1:]
	if len(c.queue) > 0 {
		c.beginTask()
	}
	done()
}

// Describe implements kernel.Describer.
func (c *Core) Describe(_ int32, turn uint64) string {
	if turn != c.turn {
		return "nothing: the backlog is gone"
	}
	return "a slow read or write ends"
}

package worker

import (
	"context"
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/hunt/trial"
)

// idleWorkers are the free places of a pool. A nil child is a worker that is not started.
type idleWorkers struct {
	count chan struct{} // never has more elements than all
	mu    sync.Mutex
	all   []*child // the longest idle first
}

func newIdleWorkers(n int) *idleWorkers {
	w := &idleWorkers{count: make(chan struct{}, n)}
	for range n {
		w.put(nil)
	}
	return w
}

func (w *idleWorkers) put(c *child) {
	w.mu.Lock()
	w.all = append(w.all, c)
	w.mu.Unlock()
	w.count <- struct{}{}
}

// take waits for a place. If there are several, it takes the first that is preferred, or else the first. Preferred may be nil.
func (w *idleWorkers) take(preferred func(*child) bool) *child {
	<-w.count
	w.mu.Lock()
	defer w.mu.Unlock()
	i := 0
	if preferred != nil && len(w.all) > 1 {
		i = max(0, slices.IndexFunc(w.all, preferred))
	}
	c := w.all[i]
	w.all = slices.Delete(w.all, i, i+1)
	return c
}

// take returns an idle worker, or nil if one is to be started, and the function that makes its place idle again. It prefers a
// worker with a snapshot of the request's start-up. One that has snapshots stands aside for a run in a new process, in place of being ended.
func (p *Pool) take(o trial.Order) (c *child, giveBack func(*child)) {
	startup := sync.OnceValue(o.Startup)
	c = p.idle.take(func(c *child) bool {
		return c != nil && len(c.startups) > 0 && slices.Contains(c.startups, startup())
	})
	if c != nil {
		c.deadline = o.Deadline
	}
	if c != nil && o.Fresh && c.hasSnapshots {
		aside := c
		return nil, func(c *child) {
			if c != nil {
				c.end()
			}
			p.idle.put(aside)
		}
	}
	if c != nil && (o.Fresh || !c.ready()) {
		c.end()
		c = nil
	}
	return c, p.idle.put
}

// Adopt replaces an unused worker of p with that of a pool of one, which keeps its snapshots and its pending audits.
// The workers of both must have the same command, and no run may be under way.
func (p *Pool) Adopt(single *Pool) {
	p.idle.all[0], single.idle.all[0] = single.idle.all[0], nil
	p.Lab.Adopt(single.Lab)
	if c := p.idle.all[0]; c != nil {
		c.unwatch()
		p.watch(c)
	}
}

// watch ties a worker to the pool's output and interrupt.
func (p *Pool) watch(c *child) {
	c.output = p.Output
	process := c.cmd.Process
	c.unwatch = context.AfterFunc(p.interrupted, func() { process.Kill() })
}

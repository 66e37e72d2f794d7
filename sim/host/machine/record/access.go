package record

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/fieldtree"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/resource"
)

// Access reads or writes a counter at the outside resource, over the network. It needs Config.Resource.
type Access struct {
	Name   string
	Write  bool
	Value  int64 // to write
	Fenced bool  // the resource refuses a Token below the greatest that it has seen
	Token  int64
	// Apply, if set, stands in for something other than a counter, such as a row of a database. It is
	// called at the instant at which the request arrives, and an error refuses the request. The counter
	// then only counts the changes.
	Apply func() error
	// State, if set, copies the state on which Apply works.
	State func() *fieldtree.Tree
}

// client is a process's end of the connection to the resource.
type client struct {
	r         *Recorder
	actor     kernel.Actor
	caller    *resource.Caller
	lastID    uint64
	pending   *sent   // the request without an answer
	abandoned []*sent // canceled writes, which may still arrive
	queried   map[string]queried
}

// sent is a request on its way.
type sent struct {
	Access
	id     uint64
	handle history.Handle
	err    error // of Apply
}

func (a Access) start(r *Recorder) {
	r.lock.endRelease()
	op := history.Op{Client: r.cfg.Client, Kind: history.EffectRead, Name: a.Name, Fenced: a.Fenced, Token: a.Token}
	if a.Write {
		op.Kind, op.Value = history.EffectWrite, a.Value
	}
	c := &r.client
	c.lastID++
	c.pending = &sent{Access: a, id: c.lastID, handle: r.cfg.Log.Call(r.cfg.Kernel.Now(), op)}
	c.caller.Ask(resource.Request{Client: r.cfg.Client, ID: c.lastID, Name: a.Name, Write: a.Write, Value: a.Value, Fenced: a.Fenced, Token: a.Token})
}

// abandon gives up the pending request and its connection, as a database driver does.
func (c *client) abandon() {
	s, status := c.pending, history.Fail
	if c.pending = nil; s.Write {
		c.abandoned, status = append(c.abandoned, s), history.Unknown
	}
	c.caller.Abandon()
	c.r.cfg.Log.Return(s.handle, c.r.cfg.Kernel.Now(), status, func(op *history.Op) { op.Error = "canceled" })
	c.r.lock.idle()
}

// NetEvent handles an event of the connection to the resource, and reports whether it was one.
// The owner of the host must offer it every event first.
func (r *Recorder) NetEvent(ev net.Event) bool {
	c, k := &r.client, r.cfg.Kernel
	r.storms.countRequest(ev)
	if r.closed || !c.caller.Owns(ev) {
		return false
	}
	if reply, ok := c.caller.NetEvent(ev); ok {
		c.answered(reply)
	}
	if ev.Kind == net.Closed {
		k.At(k.Now().Add(resource.RedialDelay), c.actor, 0, 0)
	}
	return true
}

// Fire implements kernel.Handler: it is time to dial the resource again.
func (c *client) Fire(int32, uint64) {
	if c.r.live() {
		c.caller.Retry()
	}
}

// Describe implements kernel.Describer.
func (c *client) Describe(int32, uint64) string {
	return c.r.cfg.Name + " dials the resource again, if it still wants something"
}

func (c *client) answered(reply resource.Reply) {
	r, s, t := c.r, c.pending, c.r.tasks.running
	c.pending = nil
	t.Outcome, t.Value, t.Err = Completed, reply.Value, s.err
	if !reply.OK {
		t.Outcome = StaleToken
	}
	status := history.OK
	if !reply.OK || s.err != nil {
		status = history.Fail
	}
	r.cfg.Log.Return(s.handle, r.cfg.Kernel.Now(), status, func(op *history.Op) {
		if s.noteVersion(op, reply); s.Apply == nil && !s.Write {
			op.Value = reply.Value
		}
	})
	r.cfg.Kernel.Fold(rng.Mix(uint64(reply.Version), uint64(reply.Value)))
	r.lock.idle()
	r.tasks.finish()
	r.proceed()
}

// noteVersion records the version that a request saw or made. With Apply, that is all that is known of the value.
func (s *sent) noteVersion(op *history.Op, reply resource.Reply) {
	switch {
	case s.Apply == nil:
		op.Version = reply.Version
	case s.err == nil:
		op.Value, op.Version = reply.Version, reply.Version
	}
}

// Effect must be called on every recorder of the world, killed ones too, when a request takes effect
// at the resource. The history then knows of it even if the program never gets the answer.
func (r *Recorder) Effect(q resource.Request, reply resource.Reply) {
	if q.Client != r.cfg.Client {
		return
	}
	if s := r.client.find(q.ID); s != nil {
		if s.Apply != nil {
			atomic := r.client.applyShared(s, reply.Version)
			r.cfg.Log.Ops[s.handle].Atomic = atomic
		}
		s.noteVersion(&r.cfg.Log.Ops[s.handle], reply)
	}
}

// find returns the pending or abandoned request with the id, or nil.
func (c *client) find(id uint64) *sent {
	if c.pending != nil && c.pending.id == id {
		return c.pending
	}
	if i := slices.IndexFunc(c.abandoned, func(s *sent) bool { return s.id == id }); i >= 0 {
		return c.abandoned[i]
	}
	return nil
}

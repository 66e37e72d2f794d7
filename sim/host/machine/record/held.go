package record

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/wire"
)

// Permits says that a lock admits N holders at once.
type Permits struct {
	Lock string
	N    int
}

func (p Permits) apply(r *Recorder) {
	name := p.Lock
	if name == "" {
		name = r.lock.name
	}
	if c := r.lock.held.named(name); c.permits != p.N {
		c.permits = p.N
		Fact{Kind: factkind.DeclaredPermits, Path: wire.Path(name), Guest: &history.Guest{Permits: p.N}}.apply(r)
	}
}

// claim is what a process has declared about one lock.
type claim struct {
	name    string
	token   int64 // of the latest acquisition
	session wire.SessionID
	permits int
	thread  uint64 // that declared the latest acquisition; see Task.Thread
	// idleSince is the position of the latest step. The next grant was requested after it.
	idleSince uint64
}

// heldLocks is the locks of one incarnation.
type heldLocks struct {
	claims  map[string]*claim
	stack   []*claim // from Acquired until the outcome of the release, oldest first
	leaving *claim   // from Releasing until the next step
	several bool     // the process has used two locks at once
	started uint64   // the position at which the program began
}

func (h *heldLocks) named(name string) *claim {
	if h.claims[name] == nil {
		h.claims[name] = &claim{name: name, idleSince: h.started}
	}
	return h.claims[name]
}

func (h *heldLocks) push(c *claim) {
	h.drop(h.leaving) // a program need not report the outcome of a release
	h.drop(c)
	h.stack = append(h.stack, c)
	h.several = h.several || len(h.stack) > 1
}

func (h *heldLocks) drop(c *claim) {
	h.stack = slices.DeleteFunc(h.stack, func(o *claim) bool { return o == c })
	h.leaving = nil
}

// isDisconnected reports whether the process has seen the end of its latest connection to ZooKeeper. Clients give up after
// two thirds of a session without a message, and a step that reacts to that may be recorded before the close.
func (r *Recorder) isDisconnected() bool {
	ops := r.cfg.Log.Ops
	for i := len(ops) - 1; i >= 0; i-- {
		if op := &ops[i]; op.Client == r.cfg.Client && op.Kind == history.Wire && op.Name == history.Handshake && op.Detail != nil {
			limit := time.Duration(op.Detail.TimeoutMillis*2/3) * time.Millisecond
			return op.Detail.Closed || r.cfg.Log.HoldRules && r.cfg.Kernel.Now().Sub(op.Detail.HeardAt) >= limit
		}
	}
	return false
}

// target returns the lock that a step of a release is about.
func (l *lock) target(t Target) *claim {
	switch h := &l.held; {
	case t.Lock != "" && !t.IfKnown:
		return h.named(t.Lock)
	case !l.r.cfg.Log.HoldRules:
		return &claim{name: l.name, token: l.token, session: l.session}
	case h.claims[t.Lock] != nil:
		return h.claims[t.Lock]
	case h.leaving != nil:
		return h.leaving
	case len(h.stack) > 0:
		return h.stack[len(h.stack)-1]
	default:
		return h.named(l.name)
	}
}

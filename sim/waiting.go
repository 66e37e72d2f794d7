package sim

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// waiting is the clauses that wait for something to happen. Where none does, it costs one
// comparison for each fact, and nothing for each operation.
type waiting struct {
	on      map[string][]int       // indices of clauses, by event
	who     map[int]fault.End      // whom the event of a clause happened to, once it has
	held    map[int]*heldGoroutine // by clause: the goroutine that reached its crash point
	resets  map[int]clock.Instant  // by client: when a reply last triggered a reset of its connections
	elected clock.Instant          // when the leader was; 0 if that was before the faults were armed
	stopped map[int]clock.Instant  // by server: when its process last ended
	applied []int64                // by server; kept only if somebody waits for unapplied

	broken map[int]recorded.PartialMessage // by clause: the message inside which it has broken a connection
	sizes  map[sizeAt]int                  // how many messages there were
	terms  terms

	beginNow func(clause int) // World.begin, which the table of imposers must not reach by name: that is a cycle
}

func newWaiting(clauses []fault.Clause) waiting {
	v := waiting{who: map[int]fault.End{}, stopped: map[int]clock.Instant{}}
	for i, c := range clauses {
		if !c.Waits() || c.Kind == fault.Hold || c.Kind == fault.QuietEnd { // whoever decodes requests carries out holds
			continue
		}
		if v.on == nil {
			v.on, v.held, v.resets = map[string][]int{}, map[int]*heldGoroutine{}, map[int]clock.Instant{}
		}
		event := c.On
		if c.Request != "" {
			event += " " + c.Request
		}
		v.on[event] = append(v.on[event], i)
	}
	return v
}

// any reports whether a clause waits for any of the events.
func (v *waiting) any(events ...string) bool {
	for _, e := range events {
		if len(v.on[e]) > 0 {
			return true
		}
	}
	return false
}

// watch asks to be told of what somebody waits for, and of nothing else.
func (w *World) watch() {
	counting := w.triggers != nil
	if counting || w.waiting.any(fault.OnAcquire, fault.OnRelease, fault.OnRead, fault.OnWrite, fault.OnReply, fault.OnWatching, fault.OnHolding, fault.OnStaying) {
		w.Log.Watch = w.returned
	}
	if w.waiting.any(fault.OnReplying) {
		w.Net.WatchSends(w.sent)
	}
	if w.waiting.any(fault.OnUnapplied) {
		w.waiting.applied = make([]int64, len(w.serverHosts)+1)
	}
	if counting || w.waiting.any(fault.OnUnsynced) {
		for _, p := range w.servers {
			p.disk.WatchSyncs(func() { w.happened(fault.OnUnsynced, fault.End{Kind: "server", Index: p.index}) })
		}
	}
}

var operationEvents = map[history.Kind]string{
	history.Acquire: fault.OnAcquire, history.Release: fault.OnRelease, history.EffectRead: fault.OnRead, history.EffectWrite: fault.OnWrite,
}

// eventOfOperation names what a clause can wait for in an operation that has ended, if anything.
func eventOfOperation(op *history.Op) string {
	if op.Status != history.OK {
		return ""
	}
	return operationEvents[op.Kind]
}

// returned sees an operation that has ended.
func (w *World) returned(op *history.Op) {
	if on := eventOfOperation(op); on != "" {
		w.happened(on, fault.End{Kind: "client", Index: op.Client})
	}
	w.replied(op)
}

var factEvents = map[history.FactKind]string{
	history.Logged: fault.OnLogged, history.Committed: fault.OnCommitted, history.Applied: fault.OnApplied,
	history.Established: fault.OnEstablished, history.Synced: fault.OnSynced, history.Restored: fault.OnRestored,
	history.SessionExpired: fault.OnExpired, history.Started: fault.OnStarted, history.Stopped: fault.OnStopped,
}

// eventOfFact names what a clause can wait for in a fact, if anything.
func eventOfFact(f *history.Fact) string {
	if f.Kind == history.Role && f.Role == history.Looking {
		return fault.OnLooking
	}
	return factEvents[f.Kind]
}

// reported sees a fact of a server.
func (w *World) reported(server int, f history.Fact) {
	switch {
	case f.Kind == history.Established && server == w.leader:
		w.waiting.elected = f.At
	case f.Kind == history.Stopped:
		w.waiting.stopped[server] = f.At
	}
	if on := eventOfFact(&f); on != "" {
		w.happened(on, fault.End{Kind: "server", Index: server})
	}
	if w.waiting.applied != nil {
		w.compareApplied(server, f)
	}
}

// compareApplied finds the servers that have not applied what is committed now.
func (w *World) compareApplied(server int, f history.Fact) {
	switch f.Kind {
	case history.Applied, history.Restored:
		w.waiting.applied[server] = int64(f.Zxid)
	case history.Committed:
		for _, p := range w.servers {
			if p.Running() && w.waiting.applied[p.index] < int64(f.Zxid) {
				w.happened(fault.OnUnapplied, fault.End{Kind: "server", Index: p.index})
			}
		}
	}
}

// happened counts an event, and begins the clauses for which it was the one they waited
// for, in an event of their own at this instant. A stop begins at once.
func (w *World) happened(on string, it fault.End) {
	if on == fault.OnAcquire && w.awaitsHolder() {
		w.termBegan(it.Index)
	}
	w.countTrigger(on, it, w.Kernel.Now())
	for _, i := range w.waiting.on[on] {
		e := w.ledger[i]
		if !w.listens(e.Clause, w.Kernel.Now()) || !w.concerns(e.Clause, it) {
			continue
		}
		if e.Seen++; e.Seen == e.Clause.Nth {
			w.waiting.who[i] = it
			if comesWithReply(e.Clause, it) {
				w.waiting.resets[it.Index] = w.Kernel.Now()
			}
			if e.Clause.Kind == fault.Stop {
				w.waiting.beginNow(i)
			} else {
				w.Kernel.At(w.Kernel.Now(), w.actor, faultBegins, uint64(i))
			}
		}
	}
}

// concerns reports whether a clause waits for what this host does.
func (w *World) concerns(c fault.Clause, it fault.End) bool {
	if c.Kind.IsGraceful() {
		return w.concernsStep(c, it)
	}
	c = w.onCurrent(c)
	of := c.Of
	if of == (fault.Who{}) && it.Kind == "client" && c.Who.Kind == "client" {
		of = c.Who // the client that the fault selects
	}
	if of == (fault.Who{}) && (c.AtCrashPoint() || awaitsMessage(c)) && slices.Contains([]string{"server", "client", "leader"}, c.Who.Kind) {
		of = c.Who // a crash point or a message is one of the process that the fault selects
	}
	switch of.Kind {
	case "":
		return true
	case "leader":
		return it.Kind == "server" && it.Index == w.leader
	case fault.NewLeader().Kind:
		return it.Kind == "server" && it.Index == w.leader && w.waiting.elected >= w.due(c)
	case fault.Restarted().Kind:
		at, stopped := w.waiting.stopped[it.Index]
		return it.Kind == "server" && stopped && at >= w.due(c)
	case fault.Upgraded().Kind:
		return w.isUpgraded(it)
	case "follower":
		return it.Kind == "server" && w.leader > 0 && it.Index != w.leader && w.peers(it.Index, w.leader)
	}
	return of == fault.Who{Kind: it.Kind, Index: it.Index}
}

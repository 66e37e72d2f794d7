package sim

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Expirer is a Server that can expire a session on demand while it leads.
type Expirer interface {
	ExpireSession(now clock.Now, session int64)
}

// expire has the leader expire the open sessions of a client.
func (w *World) expire(o order) (lift func(), ok bool) {
	if w.leader > 0 && w.Expirer != nil {
		return w.expireOnGuests(o)
	}
	if w.leader == 0 || w.serverHosts[w.leader-1].process == nil {
		return nil, false
	}
	leader := w.serverHosts[w.leader-1].process
	server, can := leader.server.(Expirer)
	sessions := w.openSessions(w.hostsOf(o.on).Clients)
	if !can || len(sessions) == 0 {
		return nil, false
	}
	// In a step of its own, so that the history has the fault before its effect.
	w.later(w.Kernel.Now(), func() {
		if leader.server == nil || w.healed {
			return
		}
		server, _ = leader.server.(Expirer)
		leader.Post(func() {
			before := len(w.Log.Facts)
			for _, id := range sessions {
				server.ExpireSession(leader.Now(), id)
			}
			if slices.ContainsFunc(w.Log.Facts[before:], func(f history.Fact) bool { return f.Kind == history.SessionExpired }) {
				*o.mattered++
			}
		})
	})
	return nothing, true
}

func (w *World) expireOnGuests(o order) (lift func(), ok bool) {
	sessions := w.openSessions(w.hostsOf(o.on).Clients)
	for _, id := range sessions {
		w.Expirer.ExpireSession(clock.Now{Mono: w.Kernel.Now()}, id)
		*o.mattered++
	}
	return nothing, len(sessions) > 0
}

// openSessions returns the sessions that the clients were given, and that no server has ended.
func (w *World) openSessions(clients []int) (open []int64) {
	for i := range w.Log.Ops {
		op := &w.Log.Ops[i]
		given := op.Kind == history.Wire && op.Name == history.Handshake && op.Status == history.OK
		if given && slices.Contains(clients, op.Client) && !slices.Contains(open, int64(op.Session)) {
			open = append(open, int64(op.Session))
		}
	}
	for i := range w.Log.Facts {
		if f := &w.Log.Facts[i]; f.Kind == history.SessionClosed {
			open = slices.DeleteFunc(open, func(id int64) bool { return id == int64(f.Session) })
		}
	}
	return open
}

// replied counts the events of a reply that has reached a client. Client 0 is the probe, which no fault selects.
func (w *World) replied(op *history.Op) {
	if op.Kind != history.Wire || w.clientMachine(op.Client) == nil || op.Status != history.OK && op.Status != history.Fail {
		return
	}
	w.ClientDid(op.Client, fault.OnReply)
	if op.Watches && (op.Status == history.OK || op.Name == "exists") { // only exists watches a missing node
		w.ClientDid(op.Client, fault.OnWatching)
	}
}

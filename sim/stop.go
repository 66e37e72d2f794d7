package sim

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// This file carries out fault.Stop. The history has each part as an ordinary fault, so checkers need not know the whole.

// stop begins inside the tap that has seen the trigger: the request has not left yet, or the program has not read the reply.
// Only the parts that must precede this begin here. The others change connections or processes, and get an event of their own.
func (w *World) stop(o order) (lift func(), ok bool) {
	w.began(o)
	var own, later []fault.Clause
	for _, p := range defaults.StopParts(o.Clause) {
		switch isOwn := p.Who == fault.It() || p.Who == fault.Servers(); {
		case p.Kind == fault.SlowLink, isOwn && p.Kind == fault.Pause && o.On == fault.OnReply:
			w.beginPart(o, p)
		case isOwn && p.At == 0:
			own = append(own, p)
		default:
			later = append(later, p)
		}
	}
	resume := w.holdUntilKilled(o, own)
	w.later(w.Kernel.Now(), func() {
		w.beginParts(o, own)
		resume()
	})
	w.scheduleParts(o, later)
	return nothing, true
}

// holdUntilKilled keeps a program that is to die at a reply from acting on that reply.
func (w *World) holdUntilKilled(o order, own []fault.Clause) (resume func()) {
	dies := slices.ContainsFunc(own, func(p fault.Clause) bool { return p.Kind == fault.Kill || p.Kind == fault.Restart })
	if !dies || o.On != fault.OnReply {
		return nothing
	}
	o.mattered = new(int)
	resume, _ = eachTenant((*Machine).pause)(w, o)
	return resume
}

// scheduleParts gives the parts of one instant one event, so that they keep their order.
func (w *World) scheduleParts(o order, parts []fault.Clause) {
	for len(parts) > 0 {
		n := 1
		for n < len(parts) && parts[n].At == parts[0].At {
			n++
		}
		together := parts[:n]
		w.later(w.Kernel.Now().Add(time.Duration(parts[0].At)), func() { w.beginParts(o, together) })
		parts = parts[n:]
	}
}

func (w *World) beginParts(o order, parts []fault.Clause) {
	for _, p := range parts {
		if !w.healed {
			w.beginPart(o, p)
		}
	}
}

// beginPart imposes a part on each host that it selects now.
func (w *World) beginPart(whole order, p fault.Clause) {
	if p.Kind == fault.Reset && p.Who == fault.It() && p.At == 0 { // reports say what it has lost
		p.At, p.On, p.Request, p.Of, p.Nth = whole.At, whole.On, whole.Request, whole.Of, whole.Nth
		w.imposePart(whole, p, whole.on)
		return
	}
	p.At = clock.Span(w.Kernel.Now() - w.armedAt)
	if p.Who == fault.Servers() {
		w.imposePart(whole, p, w.mainServers())
		return
	}
	for _, client := range w.clientsOfPart(p.Who, whole.it.Index) {
		p.Who = fault.Client(client)
		w.imposePart(whole, p, w.ends(fault.End{Kind: "client", Index: client}))
	}
}

func (w *World) imposePart(o order, p fault.Clause, on []target) {
	o.Clause, o.mattered = p, o.entry.Part()
	o.on = slices.DeleteFunc(slices.Clone(on), func(t target) bool { return w.spared(t.Machine) })
	if len(o.on) == 0 {
		return
	}
	w.partial = nil
	lift, ok := imposers[p.Kind](w, o)
	if !ok {
		return
	}
	w.began(o)
	i := len(w.activeParts)
	w.activeParts = append(w.activeParts, func() {
		lift()
		w.ended(p)
	})
	w.later(w.Kernel.Now().Add(time.Duration(p.For)), func() { w.endPart(i) })
}

func (w *World) endPart(i int) {
	if end := w.activeParts[i]; end != nil {
		w.activeParts[i] = nil
		end()
	}
}

// clientsOfPart returns the stopped client, or its rivals: the other clients that have used ZooKeeper, and are not spared.
// The one rival is the last that has written, because that one has taken over if any has.
func (w *World) clientsOfPart(who fault.Who, stopped int) (rivals []int) {
	if who == fault.It() {
		return []int{stopped}
	}
	for i := len(w.Log.Ops) - 1; i >= 0; i-- {
		op := &w.Log.Ops[i]
		m := w.clientMachine(op.Client)
		switch {
		case op.Kind != history.Wire || op.Client == stopped || m == nil || w.spared(m):
		case who.Kind == "rival" && op.Status == history.OK && slices.Contains(zooKeeperWrites, op.Name):
			return []int{op.Client}
		case !slices.Contains(rivals, op.Client):
			rivals = append(rivals, op.Client)
		}
	}
	if who.Kind == "rival" {
		return rivals[:min(1, len(rivals))]
	}
	slices.Sort(rivals)
	return rivals
}

var zooKeeperWrites = []string{"create", "create2", "createContainer", "createTTL", "delete", "setData", "multi"}

package sim

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// A connection can break inside a message. No protocol is known here, so a message is what a host sends in one write.

func awaitsMessage(c fault.Clause) bool {
	return c.On == fault.OnSending || c.On == fault.OnReceiving || c.On == fault.OnUnusual
}

func (w *World) watchMessages() {
	hooks := &w.Net.WriteHooks
	hooks.BreakAt, hooks.Partial = nil, w.notePartial
	if w.waiting.any(fault.OnSending, fault.OnReceiving, fault.OnUnusual) {
		w.waiting.broken, w.waiting.sizes = map[int]recorded.PartialMessage{}, map[sizeAt]int{}
		hooks.BreakAt = w.messageSent
	}
}

// messageSent counts a message between two servers or clients. If a fault breaks it, it returns how many bytes arrive, or else 0.
func (w *World) messageSent(from, to *simnet.Host, size int) (arrived int) {
	sender, receiver := w.endOn(from), w.endOn(to)
	if from == to || sender.Index == 0 || receiver.Index == 0 {
		return 0
	}
	w.countSize(receiver, size)
	if w.beside.aimedAt && sender.Kind == "client" && receiver.Kind == "client" {
		return 0
	}
	breakers := append(w.countMessage(fault.OnSending, sender), w.countMessage(fault.OnReceiving, receiver)...)
	if len(breakers) == 0 {
		return 0
	}
	arrived = breakPoint(w.chance(w.ledger[breakers[0]].Clause), size)
	for _, i := range breakers {
		w.waiting.broken[i] = recorded.PartialMessage{From: processOf(sender), To: processOf(receiver), Arrived: arrived, Size: size}
	}
	return arrived
}

// sizeAt is the messages of one size to a host. Size 0 stands for all of them.
type sizeAt struct {
	receiver fault.End
	size     int
}

// countSize counts the event OnUnusual, if the message is one.
func (w *World) countSize(receiver fault.End, size int) {
	const rarity = 6
	if !w.waiting.any(fault.OnUnusual) {
		return
	}
	sizes, these, all := w.waiting.sizes, sizeAt{receiver, size}, sizeAt{receiver, 0}
	sizes[these]++
	sizes[all]++
	if rarity*sizes[these] < sizes[all] {
		w.happened(fault.OnUnusual, receiver)
	}
}

// countMessage counts the event, and returns the clauses that it has triggered and that reset this very host.
func (w *World) countMessage(on string, it fault.End) (breakers []int) {
	var pending []int
	for _, i := range w.waiting.on[on] {
		if e := w.ledger[i]; e.Clause.Kind == fault.Reset && e.Seen < e.Clause.Nth {
			pending = append(pending, i)
		}
	}
	w.happened(on, it)
	for _, i := range pending {
		if e := w.ledger[i]; e.Seen < e.Clause.Nth {
			continue
		}
		targets, _, _ := w.find(i)
		if len(targets) == 1 && w.endOn(targets[0].Host) == it {
			breakers = append(breakers, i)
		}
	}
	return breakers
}

// brokeInside is the imposer of a reset that has already broken the connection of a message. It spares the host's others.
func brokeInside(m recorded.PartialMessage) imposer {
	return func(w *World, o order) (lift func(), ok bool) {
		*o.mattered++
		w.partial = append(w.partial, m)
		return nothing, true
	}
}

// breakPoint draws from 1 to size-1. It favors the places where parsers change state: a length prefix, and a terminator.
func breakPoint(key rng.Key, size int) int {
	const edge = 4
	first, last := 1, size-1
	switch key.Of("part").Below(4) {
	case 0:
		last = min(last, edge)
	case 1:
		first = max(first, size-edge)
	}
	return int(key.Of("byte").Between(int64(first), int64(last)))
}

// notePartial collects the messages that the fault which is being imposed happens to cut short.
func (w *World) notePartial(from, to *simnet.Host, arrived, size int) {
	m := recorded.PartialMessage{From: processOf(w.endOn(from)), To: processOf(w.endOn(to)), Arrived: arrived, Size: size}
	if m.From != 0 && m.To != 0 {
		w.partial = append(w.partial, m)
	}
}

// endOn returns the server or client on a host, or the zero End.
func (w *World) endOn(h *simnet.Host) fault.End {
	for i, m := range w.serverHosts {
		if m.Host == h && w.actsAsClient(i+1) {
			return fault.End{Kind: "client", Index: history.ServerAsClient(i + 1)}
		}
		if m.Host == h {
			return fault.End{Kind: "server", Index: i + 1}
		}
	}
	for i, m := range w.clients {
		if m.Host == h {
			return fault.End{Kind: "client", Index: i + 1}
		}
	}
	return fault.End{}
}

// processOf returns the number that a server or client has in the history.
func processOf(e fault.End) int {
	if e.Kind == "server" {
		return history.ServerAsClient(e.Index)
	}
	return e.Index
}

package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// A repeated write often does harm only if a rival has acted on the first, as by taking a job. Where all clients lose replies, the
// rivals are reconnecting too, and some libraries reconnect before any rival could act.

var lateRetries = &Pattern{
	Name:    "late-retries",
	Summary: "One client at a time loses the replies to its writes, and is cut off briefly, so the others act before it retries.",
	Needs: []Need{
		needsZooKeeper, needsDefaults, needsClients, needsKind(fault.Reset),
		{"2 clients", func(s *System) bool { return s.Clients >= 2 }},
	},
	Share: oneIn(20),
	Alone: &OwnRun{},
	Draw:  delayRetries,
}

// delayRetries gives each of a few clients its own part of the time after the set-up. Clients with the same code often have
// different duties, so one would not do.
func delayRetries(d *Draft) {
	const clientsPerPlan = 3
	clients, start := min(d.Clients, clientsPerPlan), d.Usual/20
	part := (d.Menu.Until - start) / time.Duration(clients)
	if part < time.Millisecond {
		return
	}
	first := int(d.Key.Of("first").Below(uint64(d.Clients)))
	for i := range clients {
		from := start + time.Duration(i)*part
		d.loseRepliesOf(1+(first+i)%d.Clients, from, from+part)
	}
}

func (d *Draft) loseRepliesOf(client int, from, until time.Duration) {
	h := d.deal(writingClasses, 2*classesPerPlan, d.Turn)
	for class := h.first; class < h.end; class++ {
		own := drawer{d.Menu, d.Key.Int(uint64(client)).Int(class)}
		reset := own.caveat(fault.Reset, fault.OnReplying, 1)
		reset.Of, reset.Request = fault.Client(client), writingClasses.selector(int(class)+1)
		reset.At, reset.Before = clock.Span(from.Truncate(time.Millisecond)), clock.Span(until.Truncate(time.Millisecond))
		cut := reset
		cut.Kind, cut.For = fault.Cut, own.span("away", d.Menu.Session/16, d.Menu.Session/8)
		d.Add(reset, cut)
	}
}

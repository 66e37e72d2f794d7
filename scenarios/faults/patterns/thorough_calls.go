package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// These thorough patterns make a call end by a timeout, which other code handles than a broken connection.

var outlastedLimit = thoroughPattern("outlasted-limit",
	"All clients are cut off for longer than their longest deadline that holds during faults, if that is 5 s to 10 minutes.",
	oncePerTest, outlastLimit, needsClients, needsKind(fault.Cut)).aimedByFirstRun(func(o Observation) bool { return o.LongestLimit > 0 })

func (p *Pattern) aimedByFirstRun(wanted func(Observation) bool) *Pattern {
	p.Alone.ByFirstRun, p.Alone.Wanted = true, wanted
	return p
}

// outlastLimit leaves the usual duration for such a call to begin. Ordinary faults outlast a shorter limit.
func outlastLimit(d *Draft) {
	const shortest, longest = clock.Span(5 * time.Second), clock.Span(10 * time.Minute)
	if d.Seen == nil || d.Seen.LongestLimit < shortest || d.Seen.LongestLimit > longest {
		return
	}
	c := fault.Clause{Kind: fault.Cut, At: d.drawer().span("at", startUp, d.Usual/2), For: d.Seen.LongestLimit + clock.Span(d.Usual)}
	for client := 1; client <= d.Clients; client++ {
		c.Who = fault.Client(client)
		d.Add(c)
	}
	d.Duration = c.At + c.For
}

var silentReply = thoroughPattern("silent-reply",
	"A write takes effect, and its client then hears nothing for over a session. The servers are down meanwhile, so that session survives.",
	oncePerTest, loseReplyInSilence, needsEnsembleClients, needsKind(fault.Cut), needsKind(fault.PowerLoss))

// loseReplyInSilence holds the reply back by a cut, and discards it by a power loss. Every second turn spares the set-up.
func loseReplyInSilence(d *Draft) {
	cut := d.drawer().caveat(fault.Cut, fault.OnReplying, 1)
	if d.Turn%2 == 0 {
		cut.At = d.drawer().span("at", startUp, d.Usual/2)
	}
	h := d.deal(writingClasses, 2*classesPerPlan, d.Turn/2)
	for class := h.first; class < h.end; class++ {
		cut.Request = writingClasses.selector(int(class) + 1)
		outage := cut
		outage.Kind, outage.Who = fault.PowerLoss, fault.Servers()
		d.Add(cut, outage)
	}
	d.Duration += 2 * cut.For
}

var frozenServer = thoroughPattern("frozen-server",
	"For three sessions, one server accepts connections and answers nothing. Each client must reconnect three times.",
	oncePerTest, freezeServer, needsEnsembleClients, needsServers(3), needsKind(fault.Pause))

func freezeServer(d *Draft) {
	const gap = clock.Span(2500 * time.Millisecond) // a Java client needs up to 2 s to reconnect
	c := fault.Clause{Kind: fault.Pause, Who: fault.Server(1 + int(d.Turn)%d.Servers), At: clock.Span(startUp)}
	c.For, c.Scaled = clock.Span(3*d.Menu.Session), true
	d.Add(c)
	for client := 1; client <= d.Clients; client++ {
		for i := range clock.Span(3) {
			d.Add(fault.Clause{Kind: fault.Reset, Who: fault.Client(client), At: c.At + (i+1)*gap})
		}
	}
	d.Duration = max(d.Duration, c.At+max(c.For, 4*gap))
}

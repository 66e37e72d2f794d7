package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// The default patterns for clients of ZooKeeper.

var deposedHolder = &Pattern{
	Name:    "deposed-holder",
	Summary: "A client that has just declared a lock or leadership loses its session.",
	Needs:   []Need{needsZooKeeper, needsDefaults},
	Share:   oneIn(2),
	Unless:  expiriesInTurn,
	Draw:    deposeHolder,
}

// deposeHolder ends the session of a client that has just acquired a lock or become leader. Only a forced expiry reaches
// one that holds briefly, and only a partition shows whether it stops before its lease ends.
func deposeHolder(d *Draft) {
	c := fault.Clause{Kind: fault.Expire, Who: fault.It(), On: fault.OnAcquire, Nth: 1}
	if d.due("later", oneIn(4)) {
		c.Nth += d.drawer().nth(3)
	}
	if d.due("partition", oneIn(4)) {
		c.Kind, c.For, c.Scaled = rng.Pick(d.Key.Of("kind"), fault.Isolate, fault.Cut), d.drawer().pastSession(), true
	}
	if c.Kind == fault.Isolate { // it also holds back the write to a protected resource, which matters after a read
		c.On = fault.OnRead
	}
	d.Add(c)
}

var lostSession = &Pattern{
	Name:    "lost-session",
	Summary: "A client loses its session at any time, or while it waits for a watch, authenticates or restores its watches.",
	Needs:   []Need{needsZooKeeper, needsDefaults},
	Share:   Share{2, 3},
	Unless:  lostRequests,
	Draw:    adds(drawer.endSession),
}

// endSession ends the session of a client at any time, once it has set a watch, or during a reconnect. The partitions
// also make it miss the changes of several seconds.
func (d drawer) endSession() []fault.Clause {
	c := fault.Clause{Kind: fault.Expire, Who: d.client(), At: d.at()}
	if d.key.Of("partition").Chance(1, 3) {
		c.Kind, c.For, c.Scaled = fault.Cut, d.pastSession(), true
	}
	switch on := rng.Pick(d.key.Of("moment"), "", fault.OnWatching, fault.OnAuthenticating, fault.OnRewatching); on {
	case fault.OnWatching:
		c.At, c.On, c.Nth = 0, on, d.nth(4)
	case fault.OnAuthenticating, fault.OnRewatching: // a client does these when it reconnects
		c.On, c.Nth = on, 1
		return []fault.Clause{{Kind: fault.Reset, Who: c.Who, At: c.At}, c}
	}
	return []fault.Clause{c}
}

var brokenReconnect = &Pattern{
	Name:    "broken-reconnect",
	Summary: "A connection is reset, and again during the reconnect.",
	Needs:   []Need{needsZooKeeper, needsDefaults},
	Share:   oneIn(4),
	Draw:    adds(drawer.breakReconnect),
}

// breakReconnect resets a client's connections, and again at one of the first steps of its reconnect: the handshake, the
// credentials or the watches.
func (d drawer) breakReconnect() []fault.Clause {
	first := fault.Clause{Kind: fault.Reset, Who: d.client(), At: d.at()}
	again := first
	again.On, again.Nth = rng.Pick(d.key.Of("on"), fault.OnRequest, fault.OnReply), d.nth(3)
	return []fault.Clause{first, again}
}

var ensembleRestart = &Pattern{
	Name:    "ensemble-restart",
	Summary: "The servers restart one after the other.",
	Needs:   []Need{needsZooKeeper, needsDefaults},
	Share:   oneIn(8),
	Draw:    adds(drawer.restartInTurn),
}

func (d drawer) restartInTurn() []fault.Clause { return d.rolling(fault.Kill) }

var ensembleLookups = &Pattern{
	Name:    "ensemble-lookups",
	Summary: "A client's connection is reset while its DNS lookups fail or are slow.",
	Needs:   []Need{needsZooKeeper, needsDefaults},
	Share:   oneIn(6),
	Draw:    adds(drawer.disturbDNS),
}

// startUp is when programs have resolved their first names. Many exit if that fails, and rightly so.
const startUp = 1500 * time.Millisecond

// disturbDNS makes a client's lookups fail, or slow, and resets its connections so that it has a reason for one.
func (d drawer) disturbDNS() []fault.Clause {
	if d.Until < startUp {
		return nil
	}
	c := fault.Clause{Kind: fault.DNSFail, Who: d.client(), At: d.span("at", startUp, d.Until), For: d.span("for", time.Second, 2*d.Session), Scaled: true}
	if d.key.Of("slow").Chance(1, 2) {
		c.Kind, c.Extra = fault.DNSSlow, d.span("extra", 100*time.Millisecond, 5*time.Second)
	}
	return []fault.Clause{c, {Kind: fault.Reset, Who: c.Who, At: c.At}}
}

// sweepLength is the greatest n of a sweep. The 200 seeds of a default hunt cover a third of it.
const sweepLength = 64

var resetSweep = &Pattern{
	Name: "reset-sweep",
	Summary: "Each client's connection is reset after its n-th request or reply, or after the n-th commit. " +
		"Its turns take n from 1 to 64.",
	Needs:  []Need{needsZooKeeper, needsDefaults},
	Share:  Share{3, 4},
	Unless: expiriesInTurn,
	Draw:   sweepResets,
}

// sweepResets includes commits because a write has then taken effect, and its reply is still to come.
func sweepResets(d *Draft) {
	moments := []string{fault.OnRequest, fault.OnReply, fault.OnCommitted}
	step := int(d.Turn % uint64(len(moments)*sweepLength))
	for client := 1; client <= d.Menu.Clients; client++ {
		d.Add(fault.Clause{Kind: fault.Reset, Who: fault.Client(client), On: moments[step%len(moments)], Nth: 1 + step/len(moments)})
	}
}

// drawer draws the parts of clauses within the bounds of a menu.
type drawer struct {
	fault.Menu
	key rng.Key
}

// span draws whole milliseconds, at least one.
func (d drawer) span(purpose string, lo, hi time.Duration) clock.Span {
	least := max(1, lo.Milliseconds())
	return clock.Span(time.Duration(d.key.Of(purpose).Between(least, max(least, hi.Milliseconds()))) * time.Millisecond)
}

func (d drawer) at() clock.Span { return d.span("at", d.From, d.Until) }

// instant draws a time in whole milliseconds, which may be 0. It is lo if hi is less.
func (d drawer) instant(lo, hi time.Duration) clock.Span {
	return clock.Span(Millis(d.key.Of("at"), lo.Milliseconds(), max(lo, hi).Milliseconds()))
}

func (d drawer) outage() clock.Span { return d.span("for", 100*time.Millisecond, d.Session) }

// pastSession draws a time in which a silent client's session expires.
func (d drawer) pastSession() clock.Span {
	return d.span("for", d.Session+time.Second, d.Session*3/2+time.Second)
}

func (d drawer) client() fault.Who {
	return fault.Client(1 + int(d.key.Of("client").Below(uint64(max(1, d.Clients)))))
}

// nth draws a count of up to 2^(orders-1), most often a small one.
func (d drawer) nth(orders uint64) int {
	return 1 + int(d.key.Of("nth").Below(1<<d.key.Of("order").Below(orders)))
}

// rolling takes each server down in turn. One is back for at least half of its turn before the next goes.
func (d drawer) rolling(kind fault.Kind) (all []fault.Clause) {
	start := time.Duration(d.span("start", d.From, d.Until/2))
	turn := ((d.Until - start) / time.Duration(max(1, d.Servers))).Truncate(time.Millisecond)
	for i := range d.Servers {
		who := fault.Server(1 + (int(d.key.Of("first").Below(uint64(d.Servers)))+i)%d.Servers)
		down := drawer{d.Menu, d.key.Int(uint64(i))}.span("for", turn/10, turn/2)
		all = append(all, fault.Clause{Kind: kind, Who: who, At: clock.Span(start + time.Duration(i)*turn), For: down})
	}
	return all
}

// moveServers restarts all servers at new addresses: at once, or one after the other.
func (d drawer) moveServers() []fault.Clause {
	if d.key.Of("rolling").Chance(1, 2) {
		return d.rolling(fault.Move)
	}
	return []fault.Clause{{Kind: fault.Move, Who: fault.Servers(), At: d.at(), For: d.outage()}}
}

// loseData brings the ensemble back empty, or from an old backup.
func (d drawer) loseData() []fault.Clause {
	c := fault.Clause{Kind: fault.Redeploy, Who: fault.Servers(), At: d.span("at", d.Until/2, d.Until), For: d.outage()}
	if d.key.Of("backup").Chance(1, 2) {
		c.Kind, c.Extra = fault.Restore, d.span("age", time.Duration(c.At)/8, time.Duration(c.At)*3/4)
	}
	return []fault.Clause{c}
}

// scale marks the lengths of faults as drawn around the session timeout.
func scale(faults []fault.Clause) {
	for i := range faults {
		faults[i].Scaled = faults[i].For != 0
	}
}

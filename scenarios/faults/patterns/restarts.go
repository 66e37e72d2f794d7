package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// The names of the patterns that restart each client once.
const (
	// QuietRestart is the observing run that shows whether a test can start twice.
	QuietRestart        = "quiet-restart"
	RestartBeforeExpiry = "restart-before-expiry"
)

// Life is what a run without faults has shown of a client.
type Life struct {
	Session clock.Span `json:"session,omitempty"` // the timeout that it was granted
	End     clock.Span `json:"end,omitempty"`     // when it has returned or exited, if it has
}

// lifeOf assumes the test's session timeout for a client that was not seen to have another.
func (s *System) lifeOf(client int) (life Life) {
	if s.Seen != nil && client <= len(s.Seen.Lives) {
		life = s.Seen.Lives[client-1]
	}
	if life.Session == 0 {
		life.Session = clock.Span(s.Menu.Session)
	}
	return life
}

// KillsClient reports whether a fault, or a part of it, kills a client or restarts it.
func KillsClient(c fault.Clause) bool {
	return hitsClient(c, CrashKinds...) || RestartsClientGracefully(c)
}

// RestartsClientGracefully reports whether a fault is a step of a deploy, for a client.
func RestartsClientGracefully(c fault.Clause) bool { return c.Kind.IsGraceful() && c.NeedsOwnClient() }

// IsPause reports whether a fault is one that only the mode pauses adds.
func IsPause(c fault.Clause) bool {
	return clientPauses.drew(c) || c.Pattern != "" && hitsClient(c, fault.Pause)
}

func hitsClient(c fault.Clause, kinds ...fault.Kind) bool {
	isOfKind := func(part fault.Clause) bool { return slices.Contains(kinds, part.Kind) }
	return isOfKind(c) && c.NeedsOwnClient() || slices.ContainsFunc(defaults.StopParts(c), isOfKind)
}

// quietRestart is no row of the table, because one run serves all seeds.
var quietRestart = &Pattern{Name: QuietRestart, Share: always, Draw: restartQuietly, reach: unbounded}

// restartQuietly kills the clients in turn, when each has completed some work. One that ends early dies just before that,
// because an ended client does not start again.
func restartQuietly(d *Draft) {
	const justBefore = clock.Span(100 * time.Microsecond) // less than any round trip
	kind, half := fault.Kill, clock.Span(d.Menu.Until/2)
	if slices.Contains(d.Gate.Excluded, kind) {
		kind = fault.PowerLoss
	}
	for i := range d.Menu.Clients {
		life := d.lifeOf(i + 1)
		at := wholeMillis(half + half*clock.Span(i)/clock.Span(d.Menu.Clients))
		if life.End > justBefore {
			at = min(at, life.End-justBefore)
		}
		d.Add(fault.Clause{Kind: kind, Who: fault.Client(i + 1), At: at, For: wholeMillis(min(life.Session/8, half/4))})
	}
}

var restartBeforeExpiry = thoroughPattern(RestartBeforeExpiry,
	"Each client restarts just before its old session ends, and one of its first eight requests is delayed across that moment.",
	always, delayAcrossExpiry, needsEnsembleClients, Need{"`kills`", func(s *System) bool { return s.KillsClients }})

// delayAcrossExpiry relies on two bounds. A client pings after a third of its timeout, so its session outlives it by two thirds
// to a little over one timeout. And it gives up a connection that is silent for two thirds.
func delayAcrossExpiry(d *Draft) {
	const firstRequests, stride = 8, 3
	for i := range d.Clients {
		client, session := fault.Client(i+1), d.lifeOf(i+1).Session
		at := drawer{d.Menu, d.Key.Int(uint64(i))}.span("at", max(d.Menu.From, min(startUp, d.Menu.Until/2)), max(d.Menu.From, d.Menu.Until/2))
		down, delay := wholeMillis(session*3/5), wholeMillis(session*11/20)
		nth := 1 + (int(d.Turn%firstRequests)+stride*i)%firstRequests
		d.Add(fault.Clause{Kind: fault.Kill, Who: client, At: at, For: down}, fault.Clause{
			Kind: fault.Stop, Who: fault.It(), Of: client, At: at, For: delay,
			On: fault.OnRequest, Request: caveats.Restarted, Nth: nth, With: string(fault.SlowLink),
		})
		d.Duration = max(d.Duration, at+down+delay+clock.Span(2*time.Second))
	}
}

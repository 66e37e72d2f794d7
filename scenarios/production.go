package scenarios

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// The methods of this file add faults to some of the plans of a scenario with guests, and leave the rest of each
// plan as it was. The other plans still test the program without them.

// MoveServers restarts all servers at new addresses in half of the plans: at once, or one after the other.
func (s *Scenario) MoveServers() {
	s.inHalfOfPlans("moves", func(d drawer) []fault.Clause {
		if d.key.Of("rolling").Chance(1, 2) {
			return d.rolling(fault.Move)
		}
		return []fault.Clause{{Kind: fault.Move, Who: fault.Servers(), At: d.at(), For: d.outage()}}
	})
}

// RestartServers restarts the servers one after the other in half of the plans.
func (s *Scenario) RestartServers() {
	s.inHalfOfPlans("rolling restart", func(d drawer) []fault.Clause { return d.rolling(fault.Kill) })
}

// LoseData brings the ensemble back empty, or from an old backup, in half of the plans.
func (s *Scenario) LoseData() {
	s.inHalfOfPlans("data loss", func(d drawer) []fault.Clause {
		c := fault.Clause{Kind: fault.Redeploy, Who: fault.Servers(), At: d.span("at", d.Until/2, d.Until), For: d.outage()}
		if d.key.Of("backup").Chance(1, 2) {
			c.Kind, c.Extra = fault.Restore, d.span("age", time.Duration(c.At)/8, time.Duration(c.At)*3/4)
		}
		return []fault.Clause{c}
	})
}

// ExpireSessions expires the session of a client that has just acquired a lock in half of the plans. In half of them,
// independently, it expires one at another moment: at any time, once a watch is set, or during a reconnect.
func (s *Scenario) ExpireSessions() {
	s.inHalfOfPlans("expiry of a holder", func(d drawer) []fault.Clause {
		return []fault.Clause{{Kind: fault.Expire, Who: fault.It(), On: fault.OnAcquire, Nth: d.nth(3)}}
	})
	s.inHalfOfPlans("expiry", func(d drawer) []fault.Clause {
		c := fault.Clause{Kind: fault.Expire, Who: d.client(), At: d.at()}
		switch on := rng.Pick(d.key.Of("moment"), "", fault.OnWatching, fault.OnAuthenticating, fault.OnRewatching); on {
		case fault.OnWatching:
			c.At, c.On, c.Nth = 0, on, d.nth(4)
		case fault.OnAuthenticating, fault.OnRewatching: // a client does these when it reconnects
			c.On, c.Nth = on, 1
			return []fault.Clause{{Kind: fault.Reset, Who: c.Who, At: c.At}, c}
		}
		return []fault.Clause{c}
	})
}

// BreakConnections resets a client's connections in half of the plans: after its n-th request or reply, or after
// the n-th commit, when a write has taken effect and its reply is still to come.
func (s *Scenario) BreakConnections() {
	s.inHalfOfPlans("broken connection", func(d drawer) []fault.Clause {
		on := rng.Pick(d.key.Of("on"), fault.OnRequest, fault.OnReply, fault.OnCommitted)
		return []fault.Clause{{Kind: fault.Reset, Who: d.client(), On: on, Nth: d.nth(7)}}
	})
}

// DisturbDNS makes a client's lookups fail, or slow, in half of the plans. Programs resolve names when they
// start and when they reconnect, so the fault covers the start or comes with a reset.
func (s *Scenario) DisturbDNS() {
	s.inHalfOfPlans("dns", func(d drawer) []fault.Clause {
		c := fault.Clause{Kind: fault.DNSFail, Who: d.client(), For: d.span("for", 2*warmUp, 2*warmUp+2*d.Session)}
		if d.key.Of("slow").Chance(1, 2) {
			c.Kind, c.Extra = fault.DNSSlow, d.span("extra", 100*time.Millisecond, 5*time.Second)
		}
		if d.key.Of("start").Chance(1, 3) {
			return []fault.Clause{c}
		}
		c.At = d.at()
		return []fault.Clause{c, {Kind: fault.Reset, Who: c.Who, At: c.At}}
	})
}

func (s *Scenario) inHalfOfPlans(purpose string, draw func(drawer) []fault.Clause) {
	menu := s.Faults
	s.AddStory(func(key rng.Key) []fault.Clause {
		if key = key.Of(purpose); key.Chance(1, 2) {
			return nil
		}
		return draw(drawer{menu, key})
	})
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

func (d drawer) outage() clock.Span { return d.span("for", 100*time.Millisecond, d.Session) }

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

// StoryOf returns the faults that the Story adds to the plan of a seed.
func (s *Scenario) StoryOf(seed uint64) []fault.Clause {
	if s.Story == nil {
		return nil
	}
	return s.Story(rng.New(seed).Of(s.Name).Of("story"))
}

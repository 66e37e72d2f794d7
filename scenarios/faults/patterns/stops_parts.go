package patterns

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// window is one way to stop a client, with its shares of the stops at a write and at a read.
type window struct {
	on, with    string
	write, read uint64
}

// A client stays away by a cut or by a pause. Its own timers run during a cut, so it may give up what it was doing.
var windows = []window{
	// It has checked, its session ends, and it acts in a new one.
	{fault.OnReply, "reset+cut+expire", 18, 14},
	{fault.OnReply, "pause+reset+expire", 20, 16},
	{fault.OnRequest, "reset+cut+expire", 6, 4},
	{fault.OnRequest, "pause+reset+expire", 4, 2},
	// It has checked, and acts late in the same session.
	{fault.OnReply, "pause", 12, 8},
	{fault.OnRequest, "slowlink", 24, 20},
	{fault.OnRequest, "slowlink+restart", 5, 0}, // the write of its last life arrives in the next
	// It cannot tell whether its request has taken effect, and the world may change before it looks.
	{fault.OnRequest, "reset", 7, 8},
	{fault.OnRequest, "reset+cut", 5, 2},
	{fault.OnRequest, "slowdisk+reset", 7, 0}, // the write takes effect after it has looked
	{fault.OnReplying, "reset", 14, 0},
	{fault.OnReplying, "reset+cut", 12, 0},
	{fault.OnReplying, "pause+reset", 4, 0},
	{fault.OnReplying, "reset+cut+expire", 8, 0},
	// It dies between two writes. Its next life meets the session of the last, or a rival meets its unfinished work.
	{fault.OnReplying, "reset+restart", 8, 0},
	{fault.OnReplying, "reset+kill", 3, 0},
	{fault.OnReplying, "reset+kill+expire", 7, 0},
	{fault.OnRequest, "reset+restart", 2, 2},
	{fault.OnRequest, "reset+kill+expire", 3, 1},
}

// recoveryWindows are those for a request that is known only as part of a recovery.
var recoveryWindows = []window{
	{fault.OnRequest, "reset", 0, 6},
	{fault.OnRequest, "slowlink", 0, 2},
	{fault.OnReply, "reset+cut+expire", 0, 2},
	{fault.OnReplying, "reset+restart", 0, 1},
}

// allowsParts reports whether the test allows each kind in a list such as "reset+cut".
func (s *System) allowsParts(list string) bool {
	for name := range strings.SplitSeq(list, "+") {
		k := fault.Kind(name)
		unasked := k == fault.Pause && !s.PausesClients || slices.Contains(CrashKinds, k) && !s.KillsClients
		if unasked || slices.Contains(s.Gate.Excluded, k) {
			return false
		}
	}
	return true
}

// stopAt draws a stop at a visit. A stop before the request must wait for the reply that leads to it. Unless that reply
// foretells the request, it is found only if the run is exactly the one that had the visit.
func (s *stopper) stopAt(key rng.Key, step caveats.Step, visit caveats.Visit, exact bool) (_ fault.Clause, possible bool) {
	w := pickWeighted(key.Of("window"), windows, func(w window) uint64 {
		share := w.read
		if step.Writes {
			share = w.write
		}
		switch {
		case !s.allowsParts(w.with), w.on == fault.OnReply && (visit.Reply == "" || !exact && !visit.Foreseen):
			return 0
		case w.on == fault.OnReply && !visit.Foreseen: // other runs cannot try this
			return 3 * share
		}
		return share
	})
	c := s.open(key, w)
	c.Request, c.At = step.Selector(), visit.From
	if w.on == fault.OnReply {
		c.Request, c.At = visit.Reply, visit.ReplyFrom
	}
	c.At = max(c.At, s.from)
	s.addRivals(key.Of("rivals"), &c)
	return c, w.on != ""
}

// open returns the stop of a window, without its step.
func (s *stopper) open(key rng.Key, w window) fault.Clause {
	c := fault.Clause{Kind: fault.Stop, Who: fault.It(), On: w.on, Nth: 1, With: w.with}
	session := s.Menu.Session
	switch {
	case hasPart(c, fault.SlowDisk):
		c.For = anyScale(key.Of("for"), session/16, session/3)
	case hasPart(c, fault.SlowLink): // the client gives up a connection that is silent for much longer
		c.For = anyScale(key.Of("for"), session/16, session*3/5)
	case w.with == string(fault.Pause): // the longest ones cost the session
		c.For = anyScale(key.Of("for"), session/10, session*3/2)
	case hasPart(c, fault.Pause, fault.Cut, fault.Kill):
		c.For = anyScale(key.Of("for"), session/16, session*7/8)
	}
	if limit := s.Gate.LongestOutage; limit > 0 {
		c.For = min(c.For, limit)
	}
	return c
}

// hasPart reports whether any of the kinds happens to the stopped client.
func hasPart(c fault.Clause, kinds ...fault.Kind) bool {
	c.Rival, c.Rivals = "", ""
	return slices.ContainsFunc(defaults.StopParts(c), func(p fault.Clause) bool {
		return slices.Contains(kinds, p.Kind)
	})
}

// anyScale draws a time for which each doubling is about equally likely.
func anyScale(key rng.Key, least, most time.Duration) clock.Span {
	least = max(least, time.Millisecond)
	var scales []time.Duration
	for low := least; low < most; low *= 2 {
		scales = append(scales, low)
	}
	if scales == nil {
		return wholeMillis(clock.Span(least))
	}
	low := rng.Pick(key.Of("scale"), scales...)
	return wholeMillis(clock.Span(key.Between(int64(low), int64(min(2*low, most)))))
}

// wholeTerm keeps rivals away until the stopped client is back, which then finds the world as it left it.
const wholeTerm = "reset+cut+expire"

// addRivals supplies the changes that a calm load lacks: a rival leaves, or leaves and comes back with new nodes. An early
// change gives the others the time to react to it, and a late one leaves them none.
func (s *stopper) addRivals(key rng.Key, c *fault.Clause) {
	if c.For == 0 || s.Clients < 2 || key.Of("none").Chance(2, 5) {
		return
	}
	choices := []string{"expire", "expire", "restart", "kill+expire", wholeTerm}
	if hasPart(*c, fault.Expire) {
		choices = append(choices, wholeTerm, wholeTerm, wholeTerm)
	}
	if choices = slices.DeleteFunc(choices, func(list string) bool { return !s.allowsParts(list) }); len(choices) == 0 {
		return
	}
	parts := rng.Pick(key.Of("parts"), choices...)
	isTerm := parts == wholeTerm && hasPart(*c, fault.Expire)
	if isTerm || key.Of("all").Chance(1, 3) {
		c.Rivals = parts
	} else {
		c.Rival = parts
	}
	c.After = wholeMillis(clock.Span(key.Of("after").Below(uint64(c.For/2) + 1)))
	if isTerm || key.Of("late").Chance(1, 2) {
		c.After = max(0, c.For-anyScale(key.Of("before the end"), 40*time.Millisecond, time.Duration(c.For/2)))
	}
}

// stopInRecovery sometimes draws a stop at one of the first requests after another stop. That needs no run to show them.
func (s *stopper) stopInRecovery(key rng.Key, first fault.Clause) (_ fault.Clause, drawn bool) {
	const firstRequests = 8
	recovery, oneIn := caveats.Reconnected, uint64(5)
	switch {
	case hasPart(first, fault.Kill, fault.Restart):
		recovery, oneIn = caveats.Restarted, 2
	case hasPart(first, fault.Expire):
		recovery = caveats.Renewed
	case !hasPart(first, fault.Reset):
		return fault.Clause{}, false
	}
	w := pickWeighted(key.Of("window"), recoveryWindows, func(w window) uint64 {
		if !s.allowsParts(w.with) {
			return 0
		}
		return w.read
	})
	c := s.open(key, w)
	c.Request, c.Nth = recovery, 1+int(key.Of("nth").Below(firstRequests))
	return c, w.on != "" && key.Of("drawn").Chance(1, oneIn)
}

package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// These patterns change the order of the clients' requests. To a client they look like a slow network, so a test that rules out
// delays gets none.

var needsRace = []Need{needsZooKeeper, needsDefaults, needsClients, needsKind(fault.SlowLink, fault.Cut), needsRivals}

var needsRivals = Need{"2 clients or `Writes`", func(s *System) bool { return s.Clients >= 2 || s.Writer }}

var holds = &Pattern{
	Name:    "holds",
	Summary: "Requests of each class are delayed until a rival's conflicting request has passed.",
	Needs:   needsRace,
	Share:   oneIn(4),
	Unless:  lateHolder,
	Draw:    holdEachClass,
}

func holdEachClass(d *Draft) {
	for _, c := range d.atClasses(fault.Hold, fault.OnRacing, 1) {
		c.For = drawer{d.Menu, d.Key.Of(c.Request)}.holdLimit()
		d.Add(c)
	}
}

func held(kind fault.Kind, class string, nth int, limit clock.Span) fault.Clause {
	return fault.Clause{Kind: kind, Who: fault.It(), On: fault.OnRacing, Request: class, Nth: nth, For: limit}
}

// holdLimit is short, because the rivals may all be waiting for the held client.
func (d drawer) holdLimit() clock.Span { return d.span("limit", d.Session/16, d.Session/4) }

var staleReads = &Pattern{
	Name:    "stale-reads",
	Summary: "A follower lags from the moment of a write that one of its clients is likely to read.",
	Needs:   needsRace,
	Share:   oneIn(4),
	Unless:  holds,
	Draw:    func(d *Draft) { d.lagFollowers(4) },
}

// lagFollowers spreads the lags over the run, because clients change their servers.
func (d *Draft) lagFollowers(count int) {
	for i := range count {
		own := drawer{d.Menu, d.Key.Of("lag").Int(uint64(i))}
		d.Add(fault.Clause{
			Kind: fault.Stall, Stage: "commit", Who: fault.It(), On: fault.OnOutdated, Nth: own.nth(3),
			At:  clock.Span((d.Menu.Until * time.Duration(i) / time.Duration(count)).Truncate(time.Millisecond)),
			For: own.span("for", d.Menu.Session/8, d.Menu.Session/4),
		})
	}
}

var quietEnd = &Pattern{
	Name:    "quiet-end",
	Summary: "During a delay the rivals are stopped, so that none wakes a client that has missed a change. The classes that set a watch take turns.",
	Needs:   needsRace,
	Share:   oneIn(2),
	Alone:   &OwnRun{},
	Draw:    endQuietly,
}

// earlyTurns of a pattern with a run of its own are all used. A long hunt spends more of its time on other faults.
const earlyTurns = 10

func (d *Draft) skipsTurn() bool { return d.Turn >= earlyTurns && !d.due("late", oneIn(3)) }

// watchingClass returns the selector of a turn's class. Without an observation, the turns go through the first two.
func (d *Draft) watchingClass(turn uint64) (selector string, exists bool) {
	classes := uint64(2)
	if d.Seen != nil {
		classes = uint64(watchingClasses.count(d.Seen))
	}
	return watchingClasses.selector(1 + int(turn%max(1, classes))), classes > 0
}

func endQuietly(d *Draft) {
	aimed := d.Turn - d.Turn/3
	isLate := aimed%2 == 0 && aimed > 0
	place := (aimed + 1) / 2 // among the turns of its sort
	if isLate {
		place--
	}
	class, exists := d.watchingClass(place)
	if !exists || d.skipsTurn() || d.Turn%3 == 2 {
		return
	}
	r := d.drawer()
	limit := r.span("limit", r.Session/2, r.Session*3/4)
	from := func(at time.Duration, class string, nth int) {
		c := held(fault.QuietEnd, class, nth, limit)
		c.At = clock.Span(at.Truncate(time.Millisecond))
		d.Add(c)
	}
	if isLate {
		// A service has too many classes for each to have an early turn. Its set-up would wake the client again, and so does
		// every round that writes, so the turns take consecutive rounds after the set-up.
		from(d.Usual/8, caveats.LateWatch, 1+int(aimed/2%3))
		from(d.Usual/4, class, r.nth(4))
		from(d.Usual/3, caveats.AnyWatch, r.nth(3))
	} else {
		from(0, class, 1)                           // the first request of a class may be its only one
		from(d.Usual/5, caveats.AnyWatch, r.nth(3)) // it may have met no rival
	}
	from(d.Usual*2/5, "", r.nth(3)) // it may set no more watches
}

var longRaces = &Pattern{
	Name: "long-races",
	Summary: "Unguarded requests are delayed, one at a time, until a rival has changed what they rely on. " +
		"In other turns they wait for as long as they can, or until the writers are idle. " +
		"In some, sessions expire meanwhile.",
	Needs:  needsRace,
	Share:  always,
	Unless: longCut,
	Alone:  &OwnRun{},
	Draw:   holdUnguarded,
}

const (
	// unguardedPerPlan is for how many classes a run has the time. Only some of their holds last long.
	unguardedPerPlan = 24
	// longestHold is half of the longest session that a stock server grants. The gate ends a hold sooner if the session is shorter.
	longestHold = 20 * time.Second
)

// holdUnguarded aims at the first request of each class, which may be its only one, and at two later ones. A run has the time for
// only a few long holds, so most turns leave some of those out.
func holdUnguarded(d *Draft) {
	if d.skipsTurn() {
		return
	}
	// A rival may undo its write soon, or need a whole round of writes, or be so rare that most holds are in vain.
	limit := clock.Span(min(longestHold, longestUsualFault(d.Menu.Session)))
	if d.Turn%3 == 2 {
		limit = clock.Span((d.Menu.Session / 2).Truncate(time.Millisecond))
	}
	h := d.deal(unguardedClasses, unguardedPerPlan, d.Turn)
	for class := h.first; class < h.end; class++ {
		for i := range uint64(3) {
			own := drawer{d.Menu, d.Key.Int(class).Int(i)}
			if d.Turn > 0 && own.key.Of("left out").Chance(1, 3) {
				continue
			}
			c := held(fault.Hold, unguardedClasses.selector(int(class)+1), 1, limit)
			c.UntilIdle = d.Turn%3 > 0
			if i > 0 {
				c.At, c.Nth = own.instant(0, d.Usual*3/4), own.nth(2)
			}
			d.Add(c)
		}
	}
	if d.Turn > 2 && d.Turn%2 == 1 { // after one turn of each sort without them
		d.expireOften()
	}
}

// expireOften supplies the rival's write that no client makes: the end of a session, which deletes a member or a predecessor.
// Each expiry also starts the round of work, such as a rebalance, whose request the next one may overtake.
func (d *Draft) expireOften() {
	at := clock.Span(d.Usual / 10)
	for i := uint64(0); at < clock.Span(d.Menu.Until); i++ {
		own := drawer{d.Menu, d.Key.Of("expiry").Int(i)}
		d.Add(fault.Clause{Kind: fault.Expire, Who: own.client(), At: at})
		at += own.span("gap", d.Menu.Session/8, d.Menu.Session/2)
	}
}

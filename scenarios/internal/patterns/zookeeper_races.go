package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// These patterns change the order of the clients' requests. To a client they look like a slow network, so a test that rules out
// delays gets none.

var needsRace = []Need{needsZooKeeper, needsDefaults, needsClients, needsKind(fault.SlowLink, fault.Cut), needsRivals}

var needsRivals = Need{"2 clients or `Writes`", func(s *System) bool { return s.Clients >= 2 || s.Writer }}

var holds = &Pattern{
	Name:    "holds",
	Summary: "Requests of each class are [held](#races-between-clients) until a rival's conflicting request has passed.",
	Needs:   needsRace,
	Share:   oneIn(4),
	Unless:  lateHolder,
	Draw:    holdEachClass,
	turnsOf: "late-requests",
}

func holdEachClass(d *Draft) {
	for _, c := range d.atClasses(fault.Hold, fault.OnRacing, 1) {
		c.For = drawer{d.Menu, d.Key.Of(c.Request)}.holdLimit()
		d.Add(c)
	}
	d.holdWatches()
}

// holdWatches holds one watch for each client, because a waiter that is on time takes its turn, and so wakes the others.
func (d *Draft) holdWatches() {
	first := 1
	if d.Turn >= firstTurns {
		first = d.drawer().nth(6)
	}
	for i := range min(d.Clients, classesPerPlan) {
		d.Add(held(fault.Hold, caveats.AnyWatch, first+i, clock.Span(d.Menu.Session/3/time.Millisecond*time.Millisecond)))
	}
}

// holdSome holds about every third request, whatever its class. Some races need two holds in a row, or a rare state.
func (d *Draft) holdSome(count uint64, from clock.Span) {
	nth := 0
	for i := range count {
		own := drawer{d.Menu, d.Key.Of("some").Int(i)}
		nth += 1 + int(own.key.Of("gap").Below(5))
		c := held(fault.Hold, "", nth, own.holdLimit())
		c.At = from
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
	turnsOf: "late-watches",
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
	Name: "quiet-end",
	Summary: "During a hold the rivals are stopped, so that none wakes a client that has missed a change. " +
		"The classes that set a watch take turns. Every third time, other holds and a lag come first. After seed 20, it uses a third of its turns.",
	Needs: needsRace,
	Share: oneIn(2),
	Draw:  endQuietly,
}

// earlyQuietEnds is how many turns the first 20 seeds have.
const earlyQuietEnds = 10

// watchClasses is the order in which quiet ends aim at the classes that set a watch. Most programs have only one or two.
var watchClasses = []int{1, 2, 1, 3, 2, 4, 1, 5, 3, 6, 2, 7, 8}

func endQuietly(d *Draft) {
	if d.Turn >= earlyQuietEnds && !d.due("late", oneIn(3)) {
		return
	}
	r := d.drawer()
	limit := r.span("limit", r.Session/2, r.Session*3/4)
	from := func(at time.Duration, class string, nth int) {
		c := held(fault.QuietEnd, class, nth, limit)
		c.At = clock.Span(at.Truncate(time.Millisecond))
		d.Add(c)
	}
	if d.Turn%3 == 2 {
		d.holdSome(24, 0)
		d.lagFollowers(1)
		from(d.Usual/2, "", r.nth(4))
		return
	}
	aimed := d.Turn - d.Turn/3
	class := caveats.NumberedWatch(watchClasses[aimed%uint64(len(watchClasses))])
	if aimed%2 == 0 && aimed > 0 {
		// A service has too many classes for each to have an early turn. Its set-up would wake the client again, and so does
		// every round that writes, so the turns take consecutive rounds after the set-up.
		from(d.Usual/8, caveats.LateWatch, 1+int(aimed/2%3))
		from(d.Usual/4, class, r.nth(4))
		from(d.Usual/3, caveats.AnyWatch, r.nth(3))
	} else {
		from(0, class, 1)                           // the first request of a class may be its only one
		from(d.Usual/5, caveats.AnyWatch, r.nth(3)) // the program may lack that class
	}
	from(d.Usual*2/5, "", r.nth(3)) // it may set no more watches
}

package aim

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Kills and pauses of clients are drawn before anything is known of the programs, and most wait until one client takes a lock or
// reads a resource for the n-th time. Many programs do neither, and in an election only one client wins, once.

// Clients is what the faults of clients can be aimed at.
type Clients struct {
	Activity
	// Count is the number of clients.
	Count int
	// Earliest is when a fault may begin to wait for its trigger, and From is when one without a trigger may begin.
	Earliest, From clock.Span
	// Usual is the duration of a plan that is not lengthened.
	Usual clock.Span
	// SomeAreSpared says that an event may be that of a client whom no fault hits.
	SomeAreSpared bool
}

// IsOfClient reports whether Clients.Aim may change a fault.
func IsOfClient(c fault.Clause) bool {
	return awaitsDeclaration(c) || !c.Waits() && c.Who.Kind == fault.Client(1).Kind
}

func awaitsDeclaration(c fault.Clause) bool { return c.On == fault.OnAcquire || c.On == fault.OnRead }

// Aim returns the faults in the same order, with the chosen ones aimed at what the clients did. None is left out, and
// each keeps its kind and its length.
func (w Clients) Aim(faults []fault.Clause, chosen func(fault.Clause) bool, seed uint64) []fault.Clause {
	a := &aiming{Clients: w, faults: slices.Clone(faults)}
	for i, c := range faults {
		if chosen(c) && IsOfClient(c) {
			a.current = i
			a.faults[i] = a.aim(c, rng.New(seed).Of("aim at clients").Int(uint64(i)))
		}
	}
	return a.faults
}

// aiming has the faults of a plan while one after the other is aimed.
type aiming struct {
	Clients
	faults  []fault.Clause
	current int // the index of the one that is being aimed
}

func (a *aiming) aim(c fault.Clause, key rng.Key) fault.Clause {
	end, ends := a.Ended[c.Who.Index]
	isTooLate := ends && c.At >= end
	if !c.Waits() && !isTooLate {
		return c
	}
	if aimed, ok := a.atOwnEvent(c, key); ok {
		return aimed
	}
	for _, o := range a.requestsFor(c, key) {
		if aimed, ok := a.at(o, c, key); ok {
			return aimed
		}
	}
	return a.timed(c, key)
}

// atOwnEvent keeps the event that a fault waits for, if the clients had it.
func (a *aiming) atOwnEvent(c fault.Clause, key rng.Key) (_ fault.Clause, ok bool) {
	i := slices.IndexFunc(a.Occasions, func(o Occasion) bool { return o.Event == c.On })
	switch {
	case i < 0:
		return c, false
	case c.Who == fault.It(): // its pattern has chosen an early one, of whichever client
		return c, true
	}
	return a.at(a.Occasions[i], c, key)
}

// requestsFor returns the classes of requests in the order in which a fault tries them. The order is random, so a rare class is as
// likely to be first as a common one. Those of other clients come last.
func (a *aiming) requestsFor(c fault.Clause, key rng.Key) []Occasion {
	crashes := c.Kind == fault.Kill || c.Kind == fault.Restart || c.Kind == fault.PowerLoss
	// A crash leaves another state only after another write. A library may spend most of its classes on its set-up.
	prefersWrites := crashes && key.Of("write").Chance(3, 4)
	prefersStart := key.Of("start").Chance(1, 6)
	rank := func(o Occasion) []uint64 {
		return []uint64{
			lastIf(c.Who != fault.It() && !slices.Contains(o.Clients, c.Who.Index)),
			lastIf(a.isOfStart(o) != prefersStart),
			lastIf(prefersWrites && !o.Writes),
			key.Of("class").Of(o.Number).Uint64(),
		}
	}
	requests := slices.DeleteFunc(slices.Clone(a.Occasions), func(o Occasion) bool { return o.Event != fault.OnRequest })
	sorting.Stable(requests, func(x, y Occasion) int { return slices.Compare(rank(x), rank(y)) })
	return requests
}

func lastIf(condition bool) uint64 {
	if condition {
		return 1
	}
	return 0
}

// at makes a fault wait for an occasion, and hit the client that has it: the drawn one may be down, cut off or no longer the leader.
// At a request, a crash falls between that request and the next, and a pause makes its reply stale.
func (a *aiming) at(o Occasion, c fault.Clause, key rng.Key) (_ fault.Clause, ok bool) {
	if !a.SomeAreSpared || o.Event == fault.OnRequest { // the requests of spared clients have no class
		c.Who = fault.It()
	} else if !slices.Contains(o.Clients, c.Who.Index) {
		return c, false
	}
	c.On, c.Request = o.Event, o.Class
	mostSkipped, times := 2, 0
	if from, stalls := a.stallBefore(c); stalls {
		c.At, mostSkipped = from, 0
	}
	if from, n, steady := a.steadyFrom(o, c); steady {
		c.At, times = from, n
	} else if !a.isLate(c) {
		// Only a class that recurs has shown which parts of its name are random.
		c.At, c.Request = min(c.At, a.Earliest), o.Number
		times, _ = a.count(o, window{c.At, a.waitEnds(c)})
	}
	if times == 0 {
		return c, false
	}
	c.Nth = 1 + int(key.Of("nth").Below(uint64(1+min(mostSkipped, times/8))))
	for a.isTaken(c) {
		c.Nth++
	}
	return c, c.Nth <= times && c.Validate() == nil
}

// stallBefore reports whether so many long outages may have begun by the time of a fault that the clients do nothing more. It
// returns the time of the first.
func (a *aiming) stallBefore(c fault.Clause) (from clock.Span, stalls bool) {
	const tooMany = 3
	from, outages := c.At, 0
	for i, other := range a.faults {
		isOutage := other.For > a.Usual/4 && other.On != fault.OnRacing // a hold ends when a rival acts
		isBefore := c.At-a.Usual <= other.At && other.At <= c.At+a.Step
		if i != a.current && isOutage && isBefore {
			from, outages = min(from, other.At), outages+1
		}
	}
	return max(from, min(c.At, a.Earliest)), outages >= tooMany
}

// steadyFrom returns the latest time, up to that of the fault, after which an occasion still comes steadily, and how often it then does.
func (a *aiming) steadyFrom(o Occasion, c fault.Clause) (from clock.Span, times int, steady bool) {
	if a.isLate(c) { // the end of the observed run stands for all later times
		in := window{from: min(c.At, a.Duration-a.Usual/2)}
		in.until = in.from + a.Usual/2
		times, _ = a.count(o, in)
		return c.At, times, a.isSteady(o, in)
	}
	for in := (window{c.At, a.waitEnds(c)}); in.from >= a.Earliest; in.from -= a.Step {
		if a.isSteady(o, in) {
			times, _ = a.count(o, in)
			return in.from, times, true
		}
	}
	return 0, 0, false
}

// isLate reports whether a fault is one of a lengthened plan that must not come earlier.
func (a *aiming) isLate(c fault.Clause) bool { return c.At > a.Usual }

func (a *aiming) waitEnds(c fault.Clause) clock.Span {
	if c.Before > 0 {
		return min(c.Before, a.Usual)
	}
	return a.Usual
}

// isTaken reports whether another fault of a process is likely to meet the same event. The second would find that process stopped.
func (a *aiming) isTaken(c fault.Clause) bool {
	return slices.ContainsFunc(a.faults, func(other fault.Clause) bool {
		sameEvent := other.On == c.On && other.Request == c.Request && other.Nth == c.Nth
		isNear := max(other.At-c.At, c.At-other.At) < a.Usual/4
		return sameEvent && isNear && other.Who == fault.It() && other.NeedsOwnClient()
	})
}

// timed returns the fault without its trigger, at a time at which its client runs.
func (a *aiming) timed(c fault.Clause, key rng.Key) fault.Clause {
	if c.Who == fault.It() {
		c.Who = fault.Client(1 + int(key.Of("client").Below(uint64(max(1, a.Count)))))
	}
	c.On, c.Nth, c.Before = "", 0, 0
	end, ends := a.Ended[c.Who.Index]
	if !ends {
		end = a.Usual / 2
	}
	if c.At == 0 || ends && c.At >= end {
		const milli = clock.Span(time.Millisecond)
		c.At = milli * clock.Span(key.Of("at").Between(int64(a.From/milli), int64(max(a.From, end)/milli)))
	}
	return c
}

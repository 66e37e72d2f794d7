package patterns

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Most services look at everything again when the next piece of work comes, which repairs what a fault has left undone. So
// the damage stays only if the fault hits the last round of a test's load, or comes after it. A plan cannot know when that is.
// A calm run shows it, and each late run is that run up to its first fault.

var calm = &Pattern{
	Name:    "calm",
	Summary: "No fault is drawn, for twice the usual duration. That shows when each class was last written, and starts the clocks of deadlines.",
	Needs:   needsLateRuns,
	Share:   oneIn(5),
	// Other faults delay a load, so a test's author may not have noticed that it outlasts the usual duration.
	Draw:  func(d *Draft) { d.Duration = calmDuration(d.Usual) },
	Alone: &OwnRun{Wanted: awaitsResults, Faultless: true},
	first: true,
}

// faultFree exists because faults and their recovery cover nearly all the time in which a test has load, so a deadline's clock
// might never start.
var faultFree = &Pattern{
	Name:    "fault-free",
	Summary: "No fault happens, not even a custom one, so that deadlines are judged.",
	Needs: []Need{{"deadlines, and no `calm` run without custom faults", func(s *System) bool {
		return s.HasCustomFaults() || s.Menu.Max > 0 && !calm.appliesTo(s)
	}}},
	Share: oneIn(5),
	Alone: &OwnRun{Wanted: func(o Observation) bool { return o.Deadlines }, Faultless: true},
	first: true,
}

var (
	lostLastWrites    = latePattern("lost-last-writes", "The last write of each of the last six classes is lost, or its reply is.", loseLastWrites)
	expiryInLastRound = latePattern("expiry-in-last-round", "A session expires just after one of those writes.", expireInLastRound)
	afterTheLoad      = latePattern("after-the-load", "After the last write, each client's session expires, or each is cut off or disconnected, "+
		"or the servers are down for longer than a session.", disturbIdleClients)
)

func latePattern(name, summary string, draw func(d *Draft, round []lastWrite)) *Pattern {
	return &Pattern{
		Name: name, Summary: summary, Needs: needsLateRuns, Share: calm.Share, Alone: &OwnRun{After: calm}, first: true, reach: lateFaults,
		Draw: func(d *Draft) {
			if round := d.lastRound(); len(round) > 0 {
				draw(d, round)
			}
		},
	}
}

// BeginsCalmly reports whether the own run of a pattern is the calm run or a late one.
func BeginsCalmly(pattern string) bool {
	p := byName[pattern]
	return p == calm || p != nil && p.Alone != nil && p.Alone.After == calm
}

var needsLateRuns = []Need{needsZooKeeper, needsDefaults, needsFaults, needsClients}

// awaitsResults reports whether a test would notice work that is left undone.
func awaitsResults(o Observation) bool { return o.Conditions || o.Deadlines }

func calmDuration(usual time.Duration) clock.Span { return clock.Span(2 * usual) }

// lastWrite is when a class was last written.
type lastWrite struct {
	selector string
	at       clock.Span
}

// lastClasses is how many classes of writes are taken for the last round of work.
const lastClasses = 6

// lastRound leaves out the set-up, which other patterns reach, and the classes that are written for as long as the run lasts.
// It is empty if a program has ended by itself after the usual duration. That program may count on the faults being over by
// then, and leave too little time to recover from a later one.
func (s *System) lastRound() (round []lastWrite) {
	end := calmDuration(s.Usual)
	if s.Seen == nil || slices.ContainsFunc(s.Seen.Exits, func(at clock.Span) bool { return clock.Span(s.Usual) < at && at <= end }) {
		return nil
	}
	for i, c := range s.Seen.Classes {
		if clock.Span(startUp) <= c.LastWrite && c.LastWrite <= end*3/4 {
			round = append(round, lastWrite{allClasses.selector(i + 1), c.LastWrite})
		}
	}
	sorting.Stable(round, func(a, b lastWrite) int { return cmp.Compare(a.at, b.at) })
	return round[max(0, len(round)-lastClasses):]
}

// atLastWrite begins to wait a little before the write, because runs of tier A are not exactly alike.
func (d *Draft) atLastWrite(w lastWrite, kind fault.Kind, event string) {
	const lead = 50 * time.Millisecond
	c := d.drawer().caveat(kind, event, 1)
	c.Request, c.At = w.selector, clock.Span((time.Duration(w.at) - lead).Truncate(time.Millisecond))
	d.addLate(c)
}

// addLate leaves a fault the time to fire, also if an earlier one has delayed its request.
func (d *Draft) addLate(faults ...fault.Clause) {
	for _, c := range faults {
		d.Add(c)
		d.Duration = max(d.Duration, c.At+c.For+clock.Span(d.Menu.Session))
	}
}

func loseLastWrites(d *Draft, round []lastWrite) {
	event := []string{fault.OnReplying, fault.OnRequest}[d.Turn%2]
	for _, w := range round {
		d.atLastWrite(w, fault.Reset, event)
	}
}

// expireInLastRound ends one session only, because the next expiry would wake the service again. Its turns go backwards from
// the last write but one, after which some work is still to do.
func expireInLastRound(d *Draft, round []lastWrite) {
	back := int((d.Turn + 1) % uint64(len(round)))
	d.atLastWrite(round[len(round)-1-back], fault.Expire, fault.OnReply)
}

func disturbIdleClients(d *Draft, round []lastWrite) {
	last := time.Duration(round[len(round)-1].at).Truncate(time.Millisecond)
	c := fault.Clause{Kind: fault.Expire, At: clock.Span(last + time.Second)}
	switch d.Turn % 4 {
	case 1:
		c.Kind, c.Who, c.For, c.Scaled = fault.Kill, fault.Servers(), d.drawer().pastSession(), true
		d.addLate(c)
		return
	case 2:
		c.Kind, c.For, c.Scaled = fault.Cut, d.drawer().pastSession(), true
	case 3:
		c.Kind = fault.Reset
	}
	first := int(d.Key.Of("first").Below(uint64(d.Clients)))
	for i := range d.Clients {
		c.Who = fault.Client(1 + (first+i)%d.Clients)
		d.addLate(c)
		c.At += clock.Span((d.Menu.Session / time.Duration(d.Clients)).Truncate(time.Millisecond))
	}
}

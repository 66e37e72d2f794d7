package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Most services look at everything again when the next piece of work comes, which repairs what a fault has left undone. So
// the damage stays only if the fault hits the last round of a test's load, or comes after it. A plan cannot know when that is.
// A calm run shows it, and each late run is that run up to its first fault.

// lateRuns has the patterns that aim by a calm run. They share their seeds, and each gets a run of its own.
var lateRuns = section{"late runs", []*Pattern{
	latePattern("lost-last-writes", "The last write of each of the last six classes is lost, or its reply is.", loseLastWrites),
	latePattern("expiry-in-last-round", "A session expires just after one of those writes.", expireInLastRound),
	latePattern("after-the-load", "After the last write, each client's session expires, or each is cut off or disconnected, "+
		"or the servers are down for longer than a session.", disturbIdleClients),
}}

func latePattern(name, summary string, draw func(d *Draft)) *Pattern {
	return &Pattern{Name: name, Summary: summary, Needs: needsLateRuns, Share: oneIn(5), Draw: draw, turnsOf: "late-runs"}
}

var needsLateRuns = []Need{needsZooKeeper, needsDefaults, needsFaults, needsClients}

// lastClasses is how many classes of writes are taken for the last round of work.
const lastClasses = 6

// DrawCalm is Draw for the calm run of a seed. It reports whether the seed has one. Other faults delay a load, so a test's author
// may not have noticed that it outlasts the usual duration.
func (s *System) DrawCalm(seed uint64) (_ Drawn, due bool) {
	calm := s.draw(seed, slices.Values([]*Pattern{custom}))
	calm.Duration = max(calm.Duration, CalmDuration(s.Usual))
	_, due = s.turn(lateRuns.rows[0], seed)
	return calm, due
}

// CalmDuration returns the duration of the calm runs of a scenario.
func CalmDuration(usual time.Duration) clock.Span { return clock.Span(2 * usual) }

// LateDraws returns a draw for each late run. Writes are those of the seed's calm run.
func LateDraws(writes []recorded.LastWrite, usual time.Duration) (all []func(*System, uint64) Drawn) {
	round := lastRound(writes, usual)
	if len(round) == 0 {
		return nil
	}
	for _, p := range lateRuns.rows {
		all = append(all, func(s *System, seed uint64) Drawn {
			aimed := *s
			aimed.lastRound = round
			return aimed.draw(seed, slices.Values([]*Pattern{custom, p}))
		})
	}
	return all
}

// IsLate reports whether a fault makes a late run worth its time.
func IsLate(c fault.Clause) bool { return slices.Contains(lateRuns.rows, rowOf(c)) }

// lastRound leaves out the set-up, which other patterns reach, and the classes that are written for as long as the run lasts.
func lastRound(writes []recorded.LastWrite, usual time.Duration) []recorded.LastWrite {
	round := slices.DeleteFunc(slices.Clone(writes), func(w recorded.LastWrite) bool {
		return w.At < clock.Span(startUp) || w.At > CalmDuration(usual)*3/4
	})
	return round[max(0, len(round)-lastClasses):]
}

// atLastWrite begins to wait a little before the write, because runs of tier A are not exactly alike.
func (d *Draft) atLastWrite(w recorded.LastWrite, kind fault.Kind, event string) {
	const lead = 50 * time.Millisecond
	c := d.drawer().caveat(kind, event, 1)
	c.Request, c.At = w.Selector, clock.Span((time.Duration(w.At) - lead).Truncate(time.Millisecond))
	d.addLate(c)
}

// addLate leaves a fault the time to fire, also if an earlier one has delayed its request.
func (d *Draft) addLate(faults ...fault.Clause) {
	for _, c := range faults {
		d.Add(c)
		d.Duration = max(d.Duration, c.At+c.For+clock.Span(d.Menu.Session))
	}
}

func loseLastWrites(d *Draft) {
	event := []string{fault.OnReplying, fault.OnRequest}[d.Turn%2]
	for _, w := range d.lastRound {
		d.atLastWrite(w, fault.Reset, event)
	}
}

// expireInLastRound ends one session only, because the next expiry would wake the service again. Its turns go backwards from
// the last write but one, after which some work is still to do.
func expireInLastRound(d *Draft) {
	back := int((d.Turn + 1) % uint64(len(d.lastRound)))
	d.atLastWrite(d.lastRound[len(d.lastRound)-1-back], fault.Expire, fault.OnReply)
}

func disturbIdleClients(d *Draft) {
	last := time.Duration(d.lastRound[len(d.lastRound)-1].At).Truncate(time.Millisecond)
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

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

// The mistakes that survive a review need a fault at one rare step, and often a second one on the path that the first has
// opened. A seed therefore has several runs of this pattern. The first aims by the steps of the root's observing runs. Each later
// one of a chain repeats the run before it up to one of its steps, and so hits exactly that request, however rare it is.

// Stops names the pattern whose runs continue each other.
const Stops = "stops"

var stops = thoroughPattern(Stops,
	"Clients are stopped at steps, while sessions end and processes restart. "+
		"Most further runs continue from a step of the one before.",
	always, stopAtSteps, needsEnsembleClients)

const (
	// chainLength is how many runs continue each other. A longer chain finds less than a new one does.
	chainLength = 3
	// shortHunt is the number of seeds that have one chain. Later ones have a second, which knows what the first has revealed.
	shortHunt                 = 20
	mostRevealed, mostPending = 100, 4
)

// Stopped is a stop that has fired.
type Stopped struct {
	Fault fault.Clause `json:"fault"`
	At    clock.Span   `json:"at"`
}

// Descent is what the earlier runs of the pattern stops pass on.
type Descent struct {
	Round int            `json:"round"` // how many there were
	Usual []caveats.Step `json:"usual"` // the steps of a run without faults
}

// WithoutSteps returns the observation without what only the pattern stops needs, which is most of its size.
func (o Observation) WithoutSteps() Observation {
	o.Steps, o.Revealed = nil, nil
	return o
}

// Deeper returns what the next run of the pattern stops aims by, after one that aimed by o has shown last. It returns nil if
// the seed has no more.
func (o *Observation) Deeper(seed uint64, last Observation) *Observation {
	if o == nil || len(last.Steps) == 0 {
		return nil
	}
	round := o.round() + 1
	if round == 2*chainLength || round == chainLength && seed <= shortHunt {
		return nil
	}
	next := &Observation{Complete: true, Exits: o.Exits, Warm: o.Warm, Steps: last.Steps, Stops: last.Stops}
	next.Descent, next.Revealed = &Descent{Round: round, Usual: o.calmSteps()}, o.revealedWith(last.Steps)
	if round == chainLength {
		next.Steps, next.Stops = o.calmSteps(), nil
	}
	return next
}

func (o *Observation) round() int {
	if o.Descent == nil {
		return 0
	}
	return o.Descent.Round
}

func (o *Observation) calmSteps() []caveats.Step {
	if o.Descent != nil {
		return o.Descent.Usual
	}
	return o.Steps
}

func (o *Observation) usualSteps() (names []string) {
	for _, s := range o.calmSteps() {
		names = append(names, s.Name)
	}
	return names
}

// revealedWith adds the steps that no run without faults has had. One visit of each is enough, because its time says nothing.
func (o *Observation) revealedWith(steps []caveats.Step) []caveats.Step {
	usual, all := o.usualSteps(), slices.Clone(o.Revealed)
	for _, s := range steps {
		if !s.Repeats && !slices.Contains(usual, s.Name) && !slices.ContainsFunc(all, func(r caveats.Step) bool { return r.Name == s.Name }) {
			s.Recovery, s.Visits = "", s.Visits[:1]
			all = append(all, s)
		}
	}
	return all[max(0, len(all)-mostRevealed):]
}

// LatestStop returns the time of the last step at which the pattern aims. A recovery may outlast the usual duration.
func LatestStop(usual time.Duration) time.Duration { return usual * 5 / 4 }

// stopper draws the stops of one run.
type stopper struct {
	*Draft
	usual []string
	// The steps of the run that it aims by, according to isRevealed.
	usualOnes, revealedOnes []caveats.Step
	// Stops begin from the first time until the second, and are over by the third.
	from, until, end clock.Span
	busy             [][2]clock.Span // when those that were drawn are expected to be felt
}

func stopAtSteps(d *Draft) {
	if d.Seen == nil { // a numbered class makes the planner observe the programs, and draw again
		d.Add(fault.Clause{Kind: fault.Stop, Who: fault.It(), On: fault.OnReplying, Request: caveats.NumberedWrite(1), Nth: 1, With: "reset"})
		return
	}
	s, key := newStopper(d), d.Key.Int(uint64(d.Seen.round()))
	more := rng.Pick(key.Of("more"), 2, 3, 4, 6)
	if d.Seen.round()%chainLength > 0 && s.continueLastRun(key.Of("target")) {
		more = rng.Pick(key.Of("more"), 0, 0, 2, 4) // a later fault often repairs what this one has left undone
	}
	s.spread(key.Of("spread"), more)
	s.awaitRevealed(key.Of("revealed"), min(more, mostPending))
	d.Remove(func(c fault.Clause) bool { return c.At >= d.Duration })
}

func newStopper(d *Draft) *stopper {
	usual := clock.Span(d.Usual)
	s := &stopper{Draft: d, usual: d.Seen.usualSteps(), until: clock.Span(LatestStop(d.Usual)), end: usual * 3 / 2}
	for _, step := range d.Seen.Steps {
		if s.isRevealed(step) && !step.Repeats {
			s.revealedOnes = append(s.revealedOnes, step)
		} else {
			s.usualOnes = append(s.usualOnes, step)
		}
	}
	// A program that ends by itself may count on the faults being over by then.
	if slices.ContainsFunc(d.Seen.Exits, func(at clock.Span) bool { return usual < at && at <= calmDuration(d.Usual) }) {
		s.until, s.end = usual, usual
	}
	if d.Gate.Until > 0 {
		s.until = min(s.until, d.Gate.Until)
	}
	if warm := d.Seen.Warm; time.Duration(warm) <= d.Menu.Until/2 && d.Turn%4 != 0 { // most seeds share the warm-up of JVMs
		s.from = warm
	}
	if d.sparesSetUp() {
		s.from = max(s.from, clock.Span(d.Menu.From))
	}
	return s
}

// weight gives each step its share, however rare it is. Most mistakes are in a write that checks nothing, or in a recovery.
func (s *stopper) weight(step caveats.Step) uint64 {
	var w uint64
	switch {
	case step.Repeats:
		return 1
	case step.Futile:
		w = 10
	case step.Guarded:
		w = 20
	case step.Writes:
		w = 40
	case step.Prepares && step.FollowsReply():
		w = 12
	default:
		w = 4
	}
	switch {
	case s.isRevealed(step):
		return max(w, 24)
	case step.Recovery != "": // the same step is listed without that too
		return w / 4
	}
	return w
}

// isRevealed reports whether a step is on a path of the program that no run without faults has taken. A known request that
// merely comes at another occasion is not.
func (s *stopper) isRevealed(step caveats.Step) bool {
	hasClass := func(usual string) bool { return strings.HasSuffix(usual, ";"+step.Class()) }
	return !slices.Contains(s.usual, step.Name) && (step.FollowsReply() || !slices.ContainsFunc(s.usual, hasClass))
}

// choose returns a visit between from and until, or false if the step that it has drawn has none. Revealed steps and usual ones
// have fixed shares, because either sort can far outnumber the other.
func (s *stopper) choose(key rng.Key, revealedOneIn uint64) (caveats.Step, caveats.Visit, bool) {
	steps := s.usualOnes
	if key.Of("revealed").Chance(1, revealedOneIn) {
		steps = s.revealedOnes
	}
	step := pickWeighted(key.Of("step"), steps, s.weight)
	visits := slices.DeleteFunc(slices.Clone(step.Visits), func(v caveats.Visit) bool { return v.At < s.from || v.At > s.until })
	if len(visits) == 0 {
		return step, caveats.Visit{}, false
	}
	return step, rng.Pick(key.Of("visit"), visits...), true
}

// draws bounds the attempts to find a step that fits.
const draws = 24

// continueLastRun keeps the stops of the last run up to one of its steps, and adds one at that very request. Whatever is added
// afterwards must begin later, or the run would not get there.
func (s *stopper) continueLastRun(key rng.Key) bool {
	for i := range uint64(draws) {
		step, visit, found := s.choose(key.Int(i), 2)
		if !found {
			continue
		}
		c, possible := s.stopAt(key.Int(i), step, visit, true)
		if !possible {
			continue
		}
		for _, earlier := range s.Seen.Stops {
			if earlier.At < visit.At {
				earlier.Fault.Of = s.inRows(earlier.Fault.Of)
				s.Add(earlier.Fault)
				s.occupy(earlier.Fault, earlier.At)
			}
		}
		c.Of = s.inRows(fault.Client(visit.Client))
		s.add(key.Int(i), c, visit.At)
		s.from = wholeMillis(visit.At) + clock.Span(time.Millisecond)
		return true
	}
	return false
}

// inRows is the inverse of nameUsers. It selects anybody in place of a client that rows cannot name.
func (s *stopper) inRows(client fault.Who) fault.Who {
	if s.Users == nil {
		return client
	}
	if i := slices.Index(s.Users, client.Index); i >= 0 {
		return fault.Client(i + 1)
	}
	return fault.Who{}
}

// spread adds up to so many stops that are not expected to overlap, so that each has healthy rivals.
func (s *stopper) spread(key rng.Key, count int) {
	for i := uint64(0); i < draws && count > 0; i++ {
		step, visit, found := s.choose(key.Int(i), 5)
		if !found {
			continue
		}
		c, possible := s.stopAt(key.Int(i), step, visit, false)
		overlaps := func(other [2]clock.Span) bool { return other[0] < visit.At+feltFor(c) && visit.At < other[1] }
		if possible && !slices.ContainsFunc(s.busy, overlaps) {
			c.At = max(c.At, s.from)
			s.add(key.Int(i), c, visit.At)
			count--
		}
	}
}

// awaitRevealed adds stops at steps that only faults have shown. Most never fire, and then cost nothing.
func (s *stopper) awaitRevealed(key rng.Key, count int) {
	for i := range uint64(min(count, len(s.Seen.Revealed))) {
		step := pickWeighted(key.Int(i).Of("step"), s.Seen.Revealed, s.weight)
		if c, possible := s.stopAt(key.Int(i), step, step.Visits[0], false); possible {
			c.At = s.from
			s.add(key.Int(i), c, c.At)
		}
	}
}

// add adds a stop that is expected at a time, and sometimes a second one in the recovery from it.
func (s *stopper) add(key rng.Key, c fault.Clause, at clock.Span) {
	s.Add(c)
	s.occupy(c, at)
	if second, drawn := s.stopInRecovery(key.Of("recovery"), c); drawn {
		second.At = wholeMillis(at)
		s.Add(second)
	}
}

// occupy also lengthens the run, so that it shows the steps of the recovery.
func (s *stopper) occupy(c fault.Clause, at clock.Span) {
	over := at + feltFor(c)
	s.busy = append(s.busy, [2]clock.Span{at, over})
	s.Duration = max(s.Duration, min(wholeMillis(over)+clock.Span(time.Second), s.end))
}

// feltFor returns how long after its trigger a stop is over, and the clients have reconnected.
func feltFor(c fault.Clause) clock.Span {
	const reconnect = clock.Span(300 * time.Millisecond)
	length := c.For
	for _, p := range defaults.StopParts(c) {
		length = max(length, p.At+p.For)
	}
	return length + reconnect
}

func wholeMillis(s clock.Span) clock.Span { return s - s%clock.Span(time.Millisecond) }

// pickWeighted returns the zero value if nothing has a weight.
func pickWeighted[T any](key rng.Key, all []T, weight func(T) uint64) (picked T) {
	var sum uint64
	for i, x := range all {
		w := weight(x)
		if sum += w; w > 0 && key.Int(uint64(i)).Below(sum) < w {
			picked = x
		}
	}
	return picked
}

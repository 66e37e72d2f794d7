package habits

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/held"
)

const (
	// inFlight is how long after a fault a reply may still be from before it.
	inFlight = 250 * time.Millisecond
	// apart tells two rounds of a loop from the requests of one, which may be a single reaction to a reconnect.
	apart = 250 * time.Millisecond
	// gapsToWait is for how many of its longest pauses a habit must stay away. Work may arrive at random.
	gapsToWait = 5
)

// Times says how long habits may take to come back.
type Times struct {
	// Recovery is how long after the faults a session may still end because of them.
	Recovery time.Duration
	// Patience is how long a program may back off.
	Patience time.Duration
}

// state is what has become of a habit.
type state struct {
	Habit
	processes int       // that have it again
	last      *sighting // nil if the run has never had it
	// silence is how long after the faults nobody has had it.
	silence time.Duration
}

func (t *Traffic) statesOf(habits []Habit, times Times) (all []state) {
	for _, h := range habits {
		seen := t.sightingsOf(h, habits)
		s := state{Habit: h, processes: t.resumedBy(seen, times.Recovery), silence: t.now.Sub(t.healed)}
		for i := range seen {
			if s.last == nil || seen[i].to >= s.last.to {
				s.last, s.silence = &seen[i], t.now.Sub(min(max(seen[i].to, t.healed), t.now))
			}
		}
		if h.Missing && slices.ContainsFunc(seen, func(s sighting) bool { return !s.missing }) { // what it polled for has come
			s.processes = h.Processes
		}
		all = append(all, s)
	}
	return all
}

// sightingsOf adds those of the classes that may be the habit under another name.
func (t *Traffic) sightingsOf(h Habit, habits []Habit) []sighting {
	own := t.seen[h.Class]
	all := slices.Clip(own)
	for _, c := range t.classes() {
		if c.resembles(h.Class) && t.standsIn(c, h, habits) {
			all = append(all, t.seen[c]...)
		}
	}
	if len(all) > len(own) {
		sortByTime(all)
	}
	return all
}

// standsIn reports whether a class that resembles a habit can have taken its place. One that is no habit itself
// must be new, or have become frequent, unless the run has never had the habit's own name.
func (t *Traffic) standsIn(c Class, h Habit, habits []Habit) bool {
	const frequent = 3
	if i := slices.IndexFunc(habits, func(other Habit) bool { return other.Class == c }); i >= 0 {
		return h.Personal && habits[i].Personal
	}
	seen := t.seen[c]
	isFrequent := len(seen) >= frequent && seen[len(seen)-frequent].from > t.healed
	return len(t.seen[h.Class]) == 0 || seen[0].from >= t.firstFault || isFrequent
}

// resembles allows for an id without a digit, and for writes that a program sends now alone and now in a multi.
func (c Class) resembles(habit Class) bool {
	isSingleWrite := func(c Class) bool { return c.Kind == Set || c.Kind == Create || c.Kind == Delete }
	if c.Kind == Multi && isSingleWrite(habit) || habit.Kind == Multi && isSingleWrite(c) {
		return true
	}
	return c.Kind == habit.Kind && differInOneName(c.Of, habit.Of)
}

// differInOneName reports whether two paths are equal but for one of their names.
func differInOneName(a, b string) bool {
	as, bs := strings.Split(a, "/"), strings.Split(b, "/")
	if len(as) != len(bs) || len(as) < 2 {
		return false
	}
	different := 0
	for i := range as {
		if as[i] != bs[i] {
			different++
		}
	}
	return different == 1
}

// resumedBy counts the processes whose sightings show that the faults have not ended them.
func (t *Traffic) resumedBy(seen []sighting, recovery time.Duration) (processes int) {
	since, recovered := t.healed.Add(inFlight), t.healed.Add(recovery)
	for _, own := range byProcess(seen) {
		first := slices.IndexFunc(own, func(s sighting) bool { return s.from >= since })
		shows := func(s sighting) bool {
			if s.isHeld() {
				heard, _ := t.index.Session(s.session).LastHeard()
				return s.session == 0 || heard >= since || t.now >= recovered
			}
			return s.from >= recovered || first >= 0 && s.from.Sub(own[first].from) >= apart
		}
		if slices.ContainsFunc(own, shows) {
			processes++
		}
	}
	return processes
}

func (s state) limit(times Times) time.Duration {
	return max(times.Patience, gapsToWait*time.Duration(s.Gap))
}

// isGone reports whether no process has the habit. A watch may be left over from work that has ended, so it is never gone.
func (s state) isGone() bool { return s.processes == 0 && s.Kind != Watch }

func (s state) hasStopped(times Times) bool { return s.isGone() && s.silence >= s.limit(times) }

// Pending reports whether the programs must run on. The wait for a habit that some process has again is short, because the
// roles of correct processes can pile up in one of them.
func (t *Traffic) Pending(habits []Habit, times Times) bool {
	waited := t.now.Sub(t.healed)
	return slices.ContainsFunc(t.statesOf(habits, times), func(s state) bool {
		if s.isGone() {
			return !s.hasStopped(times) && waited < 2*s.limit(times)
		}
		return s.processes < s.Processes && waited < times.Recovery+2*time.Duration(s.Gap)
	})
}

// Resumed is what an ordinary run shows about habits, without knowing them.
type Resumed struct {
	// Classes are those that processes had after the faults. Their Gap is not set.
	Classes []Habit `json:"classes,omitempty"`
	// Watched is for how long after the faults the whole load went on.
	Watched clock.Span `json:"watched,omitempty"`
	// Undeclared says that the programs have declared nothing, so that no other rule looks at their progress.
	Undeclared bool `json:"undeclared,omitempty"`
}

// Resumed returns that of the run.
func (t *Traffic) Resumed(recovery time.Duration) *Resumed {
	r := &Resumed{Watched: clock.Span(max(0, t.now.Sub(t.healed))), Undeclared: !t.declares}
	for _, c := range t.classes() {
		if n := t.resumedBy(t.seen[c], recovery); n > 0 {
			r.Classes = append(r.Classes, Habit{Class: c, Processes: n})
		}
	}
	return r
}

func (r *Resumed) processes(c Class) int {
	if i := slices.IndexFunc(r.Classes, func(h Habit) bool { return h.Class == c }); i >= 0 {
		return r.Classes[i].Processes
	}
	return 0
}

// Shows reports whether every habit has come back, so that a further run would show nothing new.
func (r *Resumed) Shows(habits []Habit) bool {
	return !slices.ContainsFunc(habits, func(h Habit) bool { return r.processes(h.Class) < h.Processes })
}

// Misses reports whether no process has a habit that has had the usual time to come back.
func (r *Resumed) Misses(habits []Habit) bool {
	return slices.ContainsFunc(habits, func(h Habit) bool {
		return h.Kind != Watch && r.processes(h.Class) == 0 && r.Watched > clock.Span(held.RejoinTime)+2*h.Gap
	})
}

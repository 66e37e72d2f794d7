package habits

import (
	"slices"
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
	// silence is how long after the faults nobody has had it, although it was due.
	silence time.Duration
	// inOne says that other processes have it again. Last and silence are then those of a dormant one.
	inOne bool
}

func (t *Traffic) stateOf(h Habit, habits []Habit, times Times) state {
	seen := t.sightingsOf(h, habits)
	s, since := state{Habit: h, processes: t.resumedBy(seen, times.Recovery)}, max(t.healed, t.notDueUntil(h))
	for i := range seen {
		if s.last == nil || seen[i].to >= s.last.to {
			s.last, since = &seen[i], max(since, seen[i].to)
		}
	}
	s.silence = t.now.Sub(min(since, t.now))
	hasCome := h.Missing && slices.ContainsFunc(seen, func(s sighting) bool { return !s.missing }) // the node that it polled for
	if hasCome || h.Kind == Release && len(seen) == 0 {
		s.processes = h.Processes
	}
	if 0 < s.processes && s.processes < h.Processes {
		if last, silence := t.dormantOwner(h, seen, times.Recovery); last != nil {
			s.last, s.silence, s.inOne = last, silence, true
		}
	}
	return s
}

func (t *Traffic) statesOf(habits []Habit, times Times) (all []state) {
	for _, h := range habits {
		all = append(all, t.stateOf(h, habits, times))
	}
	return all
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

// isGone reports whether no process has the habit, or a dormant one has lost it. A watch may be left over from work that has
// ended, so it is never gone.
func (s state) isGone() bool { return s.inOne || s.processes == 0 && s.Kind != Watch }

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

// Misses reports whether no process has a habit that has had the usual time to come back. A kept lock has had it already.
func (r *Resumed) Misses(habits []Habit) bool {
	return slices.ContainsFunc(habits, func(h Habit) bool {
		isOverdue := h.Kind == Release || r.Watched > clock.Span(held.RejoinTime)+2*h.Gap
		return h.Kind != Watch && r.processes(h.Class) == 0 && isOverdue
	})
}

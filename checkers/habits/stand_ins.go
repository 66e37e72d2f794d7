package habits

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// sightingsOf adds those of the classes that may be the habit under another name.
func (t *Traffic) sightingsOf(h Habit, habits []Habit) []sighting {
	own := t.seen[h.Class]
	all := slices.Clip(own)
	for _, c := range t.classes() {
		if t.standsIn(c, h, habits) {
			all = append(all, t.seen[c]...)
		}
	}
	if len(all) > len(own) {
		sortByTime(all)
	}
	return all
}

func (c Class) isSingleWrite() bool { return c.Kind == Set || c.Kind == Create || c.Kind == Delete }

func isInMulti(s sighting) bool { return s.inMulti }

// standsIn allows for an id without a digit, and for writes that a program sends now in a multi and now alone.
func (t *Traffic) standsIn(c Class, h Habit, habits []Habit) bool {
	switch {
	case h.Kind == Multi && c.isSingleWrite():
		return slices.ContainsFunc(t.seen[c], isInMulti) || t.mayReplace(c, h, habits)
	case c.Kind == Multi && h.isSingleWrite():
		return t.former && t.mayReplace(c, h, habits)
	}
	differing, isAlike := differingName(c.Of, h.Of)
	return c.Kind == h.Kind && isAlike && t.mayReplace(c, h, habits) && (t.former || !t.diverts(c, h.Class, differing))
}

// mayReplace reports whether a class can have taken the place of a habit. One that is no habit itself must be new, or have
// become frequent, unless the run has never had the habit's own name.
func (t *Traffic) mayReplace(c Class, h Habit, habits []Habit) bool {
	const frequent = 3
	if i := slices.IndexFunc(habits, func(other Habit) bool { return other.Class == c }); i >= 0 {
		return h.Personal && habits[i].Personal
	}
	seen := t.seen[c]
	isFrequent := len(seen) >= frequent && seen[len(seen)-frequent].from > t.healed
	return len(t.seen[h.Class]) == 0 || seen[0].from >= t.firstFault || isFrequent
}

// differingName returns the index of the name in which two paths differ, if there is exactly one.
func differingName(a, b string) (index int, found bool) {
	as, bs := strings.Split(a, "/"), strings.Split(b, "/")
	if len(as) != len(bs) || len(as) < 2 {
		return 0, false
	}
	different := 0
	for i := range as {
		if as[i] != bs[i] {
			index, different = i, different+1
		}
	}
	return index, different == 1
}

// diverts reports whether a process that had a habit now writes elsewhere, as to a directory of dead letters. It does not if
// the name in which the paths differ seems to be the id of a process.
func (t *Traffic) diverts(c, habit Class, differing int) bool {
	before, after := byProcess(t.seen[habit]), byProcess(t.seen[c])
	hadHabit := func(own []sighting) bool {
		return slices.ContainsFunc(before, func(old []sighting) bool { return old[0].process == own[0].process })
	}
	if !c.isSingleWrite() || !slices.ContainsFunc(after, hadHabit) {
		return false
	}
	old, name := strings.Split(habit.Of, "/")[differing], strings.Split(c.Of, "/")[differing]
	if caveats.ShapeOfName(old) == caveats.ShapeOfName(name) || t.namesEphemeral(name) || t.namesPeers(old, name) {
		return false
	}
	isDrawnAgain := len(old) == len(name) && differing > 1 && len(before) == 1 && len(after) == 1 && t.hasNewSession(before[0], after[0][0])
	return !isDrawnAgain
}

func (c Class) hasName(name string) bool { return slices.Contains(strings.Split(c.Of, "/"), name) }

func (t *Traffic) namesEphemeral(name string) bool {
	return slices.ContainsFunc(t.classes(), func(c Class) bool { return c.Kind == Ephemeral && c.hasName(name) })
}

// namesPeers reports whether each of two names is read by one process that does not read the other, as an inbox is.
func (t *Traffic) namesPeers(a, b string) bool {
	readers := func(name string) (all []int) {
		for _, c := range t.classes() {
			for _, own := range byProcess(t.seen[c]) {
				if (c.Kind == Read || c.Kind == List) && c.hasName(name) && !slices.Contains(all, own[0].process) {
					all = append(all, own[0].process)
				}
			}
		}
		return all
	}
	ofA, ofB := readers(a), readers(b)
	return len(ofA) == 1 && len(ofB) == 1 && ofA[0] != ofB[0] && t.roles[ofA[0]] == t.roles[ofB[0]]
}

// hasNewSession reports whether a process has opened a session between the last of some sightings and a later one.
func (t *Traffic) hasNewSession(before []sighting, after sighting) bool {
	for _, s := range t.index.Sessions(after.process) {
		if before[len(before)-1].position < s.Opened() && s.Opened() < after.position {
			return true
		}
	}
	return false
}

package reports

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// rank is how much a timeline needs an event: the lower, the more. Each source offers its events with a rank. They are
// sorted once, and each length of timeline is a prefix of that list. So a new kind of step needs one decision, and the
// screen and the reports cannot disagree.
type rank int

const (
	proof      rank = iota // the evidence and its cause
	chiefFault             // only withShares gives this rank
	course                 // what happened to the subject, what the leads of a stall are about, turning points, and the stacks of a hang
	decisive               // a lost reply, session or connection, and the calls that led to the violation
	direct                 // one step away from those
	indirect               // two steps
	major                  // a loss on a disk, or one of the most notable lines of output
	surplus                // evidence and faults beyond their shares
	context                // what the processes concerned did last, and the ends of faults
	nearby                 // a grant, or a write that fencing refused
	further                // a write under a lock
	minor                  // a release, a read or a failed attempt
	background             // what happened before the story begins, or within a recipe
	aside                  // not on one screen
	remote                 // likewise, and the first to be left out of a timeline
	folded                 // in no timeline
)

// The lengths of timelines.
const (
	briefSteps      = 12 // one screen
	maxSteps        = 18 // what a person reads without losing the thread
	maxProcessSteps = 25 // of real processes
	maxGuestSteps   = 32 // of Go guests, which have several kinds of context
	maxServerSteps  = 48 // of observed servers: one lost write takes three elections
)

// The shares of a screen that evidence and faults have, so that neither crowds out the other, or what the programs did.
const (
	briefEvidence = 5
	briefFaults   = 3
	// fewFaults is the most that a plan has after shrinking. Each is then likely to be needed, so all are shown.
	fewFaults = 8
)

// length is that of the timeline in Text.
func (n *narrator) length() int {
	switch {
	case n.topic == aboutObserved:
		return maxServerSteps
	case n.processes:
		return maxProcessSteps
	case n.topic != aboutRecipe || n.custom:
		return maxGuestSteps + len(n.notable)
	}
	return maxSteps + len(n.notable)
}

// ranked sorts events by rank, and sets their standing. Among equals, the nearest to the end of the evidence comes first.
func (n *narrator) ranked(events []event) []event {
	distance := func(e event) uint64 {
		pos := max(e.pos, e.lastPos)
		return max(pos, n.to) - min(pos, n.to)
	}
	sorting.Stable(events, func(a, b event) int {
		return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(distance(a), distance(b)), comparePositions(b, a))
	})
	withShares(events)
	sorting.Stable(events, func(a, b event) int { return cmp.Compare(a.rank, b.rank) })
	for i := range events {
		events[i].standing = i
	}
	return events
}

// withShares promotes the first faults of a sorted list, or all of a few, and demotes the middle of long evidence: its beginning and its end
// say more.
func withShares(events []event) {
	var evidence []*event
	faults, share := 0, briefFaults
	if len(slices.DeleteFunc(slices.Clone(events), func(e event) bool { return !e.beginsFault() })) <= fewFaults {
		share = fewFaults
	}
	for i := range events {
		switch e := &events[i]; {
		case e.Contradiction || e.Remark == causeMark:
			evidence = append(evidence, e)
		case e.beginsFault() && faults < share:
			e.rank = chiefFault
			faults++
		case e.Fault && e.Nth > 0:
			e.rank = max(e.rank, surplus)
		}
	}
	sorting.Stable(evidence, func(a, b *event) int { return comparePositions(*a, *b) })
	for i, e := range evidence {
		if i > 0 && i <= len(evidence)-briefEvidence && e.Remark != causeMark {
			e.rank = surplus
		}
	}
}

// beginsFault is false for a fault that is known to have had no effect.
func (e *event) beginsFault() bool { return e.Fault && e.Nth > 0 && e.rank < aside }

// cut returns at most so many of the ranked events, up to a rank, in the order in which they happened.
func cut(ranked []event, most int, worst rank) []event {
	kept := slices.DeleteFunc(slices.Clone(ranked[:min(len(ranked), most)]), func(e event) bool { return e.rank > worst })
	sorting.Stable(kept, func(a, b event) int {
		return cmp.Or(comparePositions(a, b), cmp.Compare(a.At, b.At), cmp.Compare(a.offered, b.offered))
	})
	return kept
}

func comparePositions(a, b event) int {
	switch {
	case a.pos != b.pos || a.between == b.between:
		return cmp.Compare(a.pos, b.pos)
	case a.between:
		return 1
	}
	return -1
}

// identity is equal for two offers of one event. It is zero for an event that only one source can offer.
type identity struct {
	op   *history.Op
	call *protocol.Call
	fact uint64
}

func (e *event) identity() identity {
	if e.op != nil || e.between {
		return identity{op: e.op, call: e.call}
	}
	return identity{fact: e.pos}
}

// merged keeps the first offer of each event, with the best rank and the first remark of all its offers.
func merged(offers ...[]event) (events []event) {
	first := map[identity]int{}
	for _, e := range slices.Concat(offers...) {
		if i, seen := first[e.identity()]; seen && e.identity() != (identity{}) {
			events[i].rank, events[i].Remark = min(events[i].rank, e.rank), cmp.Or(events[i].Remark, e.Remark)
			continue
		}
		first[e.identity()], e.offered = len(events), len(events)
		events = append(events, e)
	}
	return events
}

// withRank gives all events one rank.
func withRank(r rank, events []event) []event {
	for i := range events {
		events[i].rank = r
	}
	return events
}

package programs

import (
	"fmt"
	"maps"

	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/clock"
)

// closedBarriers returns a stall for each process that waits at a barrier which should open, or may yet have to.
func (m *moment) closedBarriers() (all []stall) {
	for _, b := range m.replayBarriers() {
		for _, v := range b.visits {
			switch {
			case v.arrived.At > m.horizon():
			case m.waitsToPass(v):
				all = append(all, m.closedEntry(b, v)...)
			case m.takesPart(v) && v.passed != nil && v.leaving != nil && m.LingeringAt(string(b.name), v.client) == nil:
				all = append(all, m.closedExit(b, v))
			}
		}
	}
	return all
}

func (m *moment) takesPart(v *visit) bool {
	return v.withdrew == nil && v.left == nil && !m.KilledAfter(v.client, v.arrived.Seq)
}

func (m *moment) waitsToPass(v *visit) bool {
	return v.passed == nil && v.leaving == nil && m.takesPart(v)
}

// closedEntry counts the parties that wait with v, or that passed its round while it waited. Those that gave up or died do not
// count, because their nodes may have gone before the others came. Nor does a full round that went ahead without v.
func (m *moment) closedEntry(b *barrier, v *visit) []stall {
	s := stall{Case: excuses.Case{Client: v.client, Name: string(b.name), Unblocked: true}, rule: barrierOpens, shape: "nobody passes"}
	present, passed := map[int]bool{}, map[int]bool{}
	var passes []uint64
	for _, o := range b.visits {
		switch {
		case m.waitsToPass(o):
			present[o.client] = true
			s.since, s.evidence = max(s.since, o.arrived.At), append(s.evidence, o.arrived.Seq)
		case o.passed != nil && precedes(v.arrived, o.passed) && o.round == v.round && !v.rejoined && !o.rejoined:
			passed[o.client] = true
			s.since, passes = max(s.since, o.passed.At), append(passes, o.passed.Seq)
		}
	}
	s.text = fmt.Sprintf("%s still waits at the barrier %s, although all %d parties have arrived", who(m, v.client), b.name, v.parties())
	if len(passed) > 0 && len(passed) < v.parties() {
		maps.Copy(present, passed)
		s.shape, s.evidence = "a party is left behind", append(s.evidence, passes...)
		s.text += fmt.Sprintf(", and %d passed", len(passed))
	}
	if len(present) >= v.parties() {
		return []stall{s}
	}
	for _, g := range m.Processes {
		if g.Returned == nil {
			present[g.Client] = true
		}
	}
	if len(present) >= v.parties() { // the others may still come
		return []stall{{since: clock.Never}}
	}
	return nil
}

// closedExit is the stall of a process that waits to leave. It counts only once every party of the round has begun to leave, or
// is gone.
func (m *moment) closedExit(b *barrier, v *visit) stall {
	s := stall{Case: excuses.Case{Client: v.client, Name: string(b.name)}, rule: barrierOpens, shape: "a party cannot leave"}
	s.text = fmt.Sprintf("%s still waits to leave the barrier %s, although no party is at work", who(m, v.client), b.name)
	for _, o := range b.visits {
		switch {
		case o.round != v.round && !o.rejoined && !v.rejoined:
		case o.leaving != nil:
			s.since, s.evidence = max(s.since, o.leaving.At), append(s.evidence, o.leaving.Seq)
		case o.withdrew != nil:
			s.since = max(s.since, o.withdrew.At)
		case m.takesPart(o):
			s.since = clock.Never
		}
	}
	return s
}

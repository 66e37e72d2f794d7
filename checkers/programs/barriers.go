package programs

import (
	"fmt"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// barrier is what the programs have declared under one name.
type barrier struct {
	name     wire.Path
	arrivals []*history.Fact // with those that repeat a wait
	visits   []*visit
	stray    *history.Fact // a step of a process that has not declared the step before it
}

// visit is the way of one process through one round. A step that it has not taken is nil.
type visit struct {
	client int
	round  int // 1 plus how often this incarnation has passed before
	needs  int // the parties of this round and of those earlier ones
	// rejoined says that the process has given up or was killed before, so others may count the rounds differently.
	rejoined bool

	arrived, passed, leaving, left, withdrew *history.Fact
}

func (v *visit) parties() int { return v.arrived.Guest.Parties }

// precedes reports whether a step was taken, and before another.
func precedes(step, other *history.Fact) bool { return step != nil && step.Seq < other.Seq }

func (b *barrier) latest(client int) *visit {
	return held.Last(b.visits, func(v *visit) bool { return v.client == client })
}

func (x *run) replayBarriers() (all []*barrier) {
	named := map[wire.Path]*barrier{}
	for i := range x.Facts {
		switch f := &x.Facts[i]; f.Kind {
		case factkind.DeclaredArrived, factkind.DeclaredPassed, factkind.DeclaredLeaving, factkind.DeclaredLeft:
			if named[f.Path] == nil {
				named[f.Path] = &barrier{name: f.Path}
				all = append(all, named[f.Path])
			}
			named[f.Path].step(f, x.Died)
		case history.Returned, history.Retracted:
			for _, b := range all {
				if v := b.latest(f.Client); v != nil && v.withdrew == nil && withdraws(f, b.name) {
					v.withdrew = f
				}
			}
		}
	}
	return all
}

func (b *barrier) step(f *history.Fact, deaths history.Deaths) {
	switch v := b.latest(f.Client); {
	case f.Kind == factkind.DeclaredArrived && f.Guest != nil:
		b.arrive(f, deaths)
	case v == nil, f.Kind == factkind.DeclaredLeft && v.leaving == nil:
		b.stray = f
	case f.Kind == factkind.DeclaredPassed && v.passed == nil:
		v.passed = f
	case f.Kind == factkind.DeclaredLeaving && v.leaving == nil:
		v.leaving = f
	case f.Kind == factkind.DeclaredLeft && v.left == nil:
		v.left = f
	}
}

func (b *barrier) arrive(f *history.Fact, deaths history.Deaths) {
	b.arrivals = append(b.arrivals, f)
	v := &visit{client: f.Client, round: 1, needs: f.Guest.Parties, arrived: f}
	switch before := b.latest(f.Client); {
	case before == nil:
	case deaths.Between(f.Client, before.arrived.Seq, f.Seq):
		v.rejoined = true
	case before.passed != nil:
		v.round, v.needs, v.rejoined = before.round+1, before.needs+v.parties(), before.rejoined
		if before.withdrew == nil {
			before.withdrew = f
		}
	case before.withdrew == nil && before.leaving == nil:
		return // it tries again, in the same wait
	default:
		v.round, v.needs, v.rejoined = before.round, before.needs-before.parties()+v.parties(), true
	}
	b.visits = append(b.visits, v)
}

func checkBarriers(x *run, r *checkers.Result) {
	for _, b := range x.replayBarriers() {
		if f := b.stray; f != nil {
			r.Find(barrierHolds, "a declaration is missing", outcome.Misuse, []uint64{f.Seq},
				"at %s %s skipped a declaration for the barrier %s; their order is arrived, passed, leaving, left", f.At, who(r, f.Client), b.name)
		}
		for _, v := range b.visits {
			if v.passed == nil {
				continue
			}
			r.Examined(1)
			b.checkPass(v, r)
			if v.left != nil {
				x.checkLeave(b, v, r)
			}
		}
	}
	if i := x.flowsAwaited(); i >= 0 && x.Facts[i].At.Sub(x.Healed.At) >= x.Facts[i].Guest.Patience {
		x.checkStalls(i, r, (*moment).closedBarriers)
	}
}

// checkPass counts arrivals. For a process to pass k times, k rounds must have been full, and a process fills at most one place
// in each. That holds however the processes number their rounds. An arrival counts even if its process has given up or died since,
// because the barrier may have seen it.
func (b *barrier) checkPass(v *visit, r *checkers.Result) {
	places, filled, waits := map[int]int{}, 0, 0
	evidence := []uint64{v.arrived.Seq, v.passed.Seq}
	for _, f := range b.arrivals {
		if f.Seq > v.passed.Seq || places[f.Client] == v.round {
			continue
		}
		places[f.Client]++
		filled++
		if f.Client != v.client && places[f.Client] == v.round {
			evidence = append(evidence, f.Seq)
		}
		if f.Client != v.client && f.Seq > v.arrived.Seq {
			waits = 1
		}
	}
	r.Threat(waitedAtBarrier, waits)
	if missing := v.needs - filled; missing > 0 {
		r.Find(barrierHolds, "passed early", outcome.Bug, evidence, "%s passed the barrier %s at %s, when only %d of %d parties had arrived",
			who(r, v.client), b.name, v.passed.At, max(1, v.parties()-missing), v.parties())
	}
}

// checkLeave looks for a party that was at work for the whole time in which another left.
func (x *run) checkLeave(b *barrier, v *visit, r *checkers.Result) {
	for _, o := range b.visits {
		atWork := precedes(o.passed, v.leaving) && !precedes(o.leaving, v.left) && !precedes(o.withdrew, v.left)
		if !atWork || o.round != v.round {
			continue
		}
		c := contradiction{rule: barrierHolds, shape: "left early", evidence: []uint64{o.passed.Seq, v.leaving.Seq, v.left.Seq}}
		c.text = fmt.Sprintf("%s left the barrier %s at %s, although %s, which passed it at %s, had not begun to leave",
			who(r, v.client), b.name, v.left.At, who(r, o.client), o.passed.At)
		for _, party := range []*visit{o, v} {
			c.Case = excuses.Case{Kind: excuses.EarlyLeave, Client: party.client, Name: string(b.name), From: party.arrived.Seq, By: v.left.Seq}
			if excuses.For(x.Index, c.Case).Result != excuses.Bug {
				break
			}
		}
		x.decide(r, c)
	}
}

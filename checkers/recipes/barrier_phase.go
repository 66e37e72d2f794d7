package recipes

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Phase judges double barriers, round by round.
func Phase() checkers.Checker {
	return checkers.New(phaseChecker, of(phaseChecker), func(e *checkers.Evidence, r *checkers.Result) {
		healed, _ := calm(e)
		for _, ops := range asked(e, r, "enter", "leave") {
			sorting.Stable(ops, func(a, b *history.Op) int { return cmp.Compare(a.Value, b.Value) })
			for len(ops) > 0 {
				later := slices.IndexFunc(ops, func(op *history.Op) bool { return op.Value > ops[0].Value })
				if later < 0 {
					later = len(ops)
				}
				p := &phase{Result: r, Evidence: e, ops: ops[:later]}
				p.begins()
				p.ends()
				p.meets(healed)
				ops = ops[later:]
			}
		}
	})
}

// phase is what was asked of one round.
type phase struct {
	*checkers.Result
	*checkers.Evidence
	ops []*history.Op
}

// stay is how long somebody is in a round: positions, from and to.
type stay struct{ from, to uint64 }

// all returns the operations with a name.
func (p *phase) all(name string) (ops []*history.Op) {
	for _, op := range p.ops {
		if op.Name == name {
			ops = append(ops, op)
		}
	}
	return ops
}

// leaving returns where who has entered asks to leave, and where it has left; Endless for never.
func (p *phase) leaving(enter *history.Op) (asks, gone uint64) {
	for _, op := range p.all("leave") {
		if op.Client == enter.Client && op.Call > enter.Return {
			return op.Call, checkers.End(op)
		}
	}
	return checkers.Endless, checkers.Endless
}

// begins judges that nobody enters before as many can have been there, at one moment, as must be.
// Who is told that it has not entered is there no more.
func (p *phase) begins() {
	var there []stay
	for _, op := range p.all("enter") {
		s := stay{op.Call, checkers.Endless}
		switch op.Status {
		case history.OK:
			_, s.to = p.leaving(op)
		case history.Fail:
			s.to = op.Return
		}
		there = append(there, s)
	}
	for _, op := range p.all("enter") {
		if op.Status != history.OK {
			continue
		}
		p.Examined(1)
		if most := crowd(there, op.Return); most < int(op.Version) {
			p.Find(EnterRule, "too few were there", outcome.Bug, []uint64{op.Return}, "%s entered round %d of %s at %s; the round needs %d participants, but at most %d can have been present at once",
				checkers.ClientName(op.Client), op.Value, op.Path, op.ReturnAt, op.Version, most)
		}
	}
}

// crowd returns how many were there at one moment before a position, at most.
func crowd(stays []stay, before uint64) (most int) {
	for _, at := range stays {
		n := 0
		for _, s := range stays {
			if s.from <= at.from && at.from < s.to && at.from < before {
				n++
			}
		}
		most = max(most, n)
	}
	return most
}

// ends judges that who has left did so after a moment at which nobody was inside: each is from
// when it is told that it has entered until it asks to leave, dies or loses its session.
func (p *phase) ends() {
	var inside []stay
	for _, op := range p.all("enter") {
		if op.Status != history.OK {
			continue
		}
		s := stay{from: op.Return}
		s.to, _ = p.leaving(op)
		if at, died := p.Died.After(op.Client, op.Call); died {
			s.to = min(s.to, at)
		}
		if lost := p.Lost(op.Client, op.Call, s.to); len(lost) > 0 {
			s.to = lost[0].Seq
		}
		inside = append(inside, s)
	}
	sorting.Func(inside, func(a, b stay) int { return cmp.Compare(a.from, b.from) })
	for _, op := range p.all("leave") {
		if op.Status != history.OK {
			continue
		}
		p.Examined(1)
		occupied := op.Call
		for _, s := range inside {
			if s.from <= occupied {
				occupied = max(occupied, s.to)
			}
		}
		if occupied > op.Return {
			p.Find(LeaveRule, "others were inside", outcome.Bug, []uint64{op.Call, op.Return}, "%s left round %d of %s at %s, but another participant was inside during the whole call",
				checkers.ClientName(op.Client), op.Value, op.Path, op.ReturnAt)
		}
	}
}

const (
	begun = 3 * time.Second        // how long it may take to begin a round when nothing hinders it
	told  = 500 * time.Millisecond // behind others, whoever has not been told did not just give up too early
)

// meets judges that nobody gives up who was needed for a round that has begun, or waits in vain
// when all are there and no fault is left.
func (p *phase) meets(healed clock.Instant) {
	first, since := checkers.Endless, clock.Never // when somebody was told that it has entered
	for _, op := range p.all("enter") {
		if op.Status == history.OK && op.Return < first {
			first, since = op.Return, op.ReturnAt
		}
	}
	came, last, together := 0, uint64(0), healed
	for _, op := range p.all("enter") {
		if op.Call < first {
			came, last = came+1, max(last, op.Call)
			together = max(together, op.CallAt)
		}
	}
	for _, op := range p.all("enter") {
		gaveUp := op.Text == GaveUp && op.Status == history.Fail && op.Return > last
		if !gaveUp || came != int(op.Version) || op.Call > first || p.ended(op) {
			continue
		}
		switch {
		case first != checkers.Endless && op.ReturnAt.Sub(since) > told:
			p.Find(TellRule, "waits for what has been", outcome.Bug, []uint64{first, op.Return}, "%s was still waiting for round %d of %s at %s, although the round had counted it and others had entered at %s",
				checkers.ClientName(op.Client), op.Value, op.Path, op.ReturnAt, since)
		case first != checkers.Endless:
			p.Find(TogetherRule, "left outside", outcome.Bug, []uint64{first, op.Return}, "%s gave up waiting for round %d of %s at %s, although the round had counted it and begun",
				checkers.ClientName(op.Client), op.Value, op.Path, op.ReturnAt)
		case p.patient() && op.ReturnAt.Sub(together) > begun:
			p.Find(TogetherRule, "never begins", outcome.Bug, []uint64{op.Return}, "%s gave up waiting for round %d of %s at %s, although all participants had been present since %s",
				checkers.ClientName(op.Client), op.Value, op.Path, op.ReturnAt, together)
		}
	}
}

// ended reports whether who asked has died or lost its session meanwhile.
func (p *phase) ended(op *history.Op) bool {
	return died(p.Evidence, op) || len(p.Lost(op.Client, op.Call, checkers.End(op))) > 0
}

// patient reports whether all who came have waited for as long as it takes.
func (p *phase) patient() bool {
	last := clock.Instant(0)
	for _, op := range p.all("enter") {
		last = max(last, op.CallAt)
	}
	return !slices.ContainsFunc(p.all("enter"), func(op *history.Op) bool { return op.Return != 0 && op.ReturnAt.Sub(last) < begun })
}

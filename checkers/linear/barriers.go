package linear

import (
	"fmt"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// Barrier judges gates: operations "shut", "open" and "pass".
func Barrier() *Model {
	return New(gateRule, split(false, func(e *checkers.Evidence, op *history.Op) []*Step[bool] {
		switch do := gate[op.Name]; {
		case do == nil || op.Status == history.Fail:
			return nil
		case op.Name == "pass":
			return []*Step[bool]{asked(op, op.Name, do)}
		default:
			return repeated(e, op, do)
		}
	}))
}

// gate is what is done at one.
var gate = map[string]func(shut bool) (bool, bool){
	"shut": func(bool) (bool, bool) { return true, true },
	"open": func(bool) (bool, bool) { return false, true },
	"pass": func(shut bool) (bool, bool) { return shut, !shut },
}

// round is one round of a double barrier.
type round struct {
	There set  // who has arrived, and not yet departed
	Begun bool // as many were there as must be
}

// DoubleBarrier judges what all begin together and end together: operations "enter" and "leave", of which Value is the
// round, and Version how many must be there. No single moment explains either. Who enters arrives, and passes when the
// round has begun; who leaves departs, and is gone at a moment at which nobody is there.
func DoubleBarrier() *Model {
	return New(phaseRule, func(e *checkers.Evidence) (all []*Object[round]) {
		type name struct {
			path  string
			round int64
		}
		of, entered := map[name]*Object[round]{}, map[name]map[int]*history.Op{}
		for i := range e.Ops {
			op := &e.Ops[i]
			at := name{string(op.Path), op.Value}
			switch {
			case op.Kind != history.Recipe:
			case op.Name == "enter":
				if of[at] == nil {
					of[at], entered[at] = &Object[round]{Name: fmt.Sprintf("round %d of %s", op.Value, op.Path)}, map[int]*history.Op{}
					all = append(all, of[at])
				}
				entered[at][op.Client] = op
				of[at].Steps = append(of[at].Steps, enter(e, op)...)
			case op.Name == "leave" && entered[at][op.Client] != nil:
				of[at].Steps = append(of[at].Steps, leave(op, entered[at][op.Client])...)
			}
		}
		return all
	})
}

// member is who has arrived by one call: who comes back after a crash is another one.
func member(enter *history.Op) int64 { return int64(enter.Call) }

// enter returns the effects of asking to enter. Who was not let in may have been there for a while.
func enter(e *checkers.Evidence, op *history.Op) []*Step[round] {
	arrive := asked(op, "arrive", func(r round) (round, bool) {
		there := r.There.with(member(op))
		return round{there, r.Begun || there.size() >= int(op.Version)}, true
	})
	switch op.Status {
	case history.OK:
		pass := asked(op, "pass", func(r round) (round, bool) { return r, r.Begun })
		return append([]*Step[round]{arrive, pass}, gone(e, op)...)
	case history.Fail:
		withdraw := depart(op, op)
		arrive.Return, withdraw.Return = op.Return, op.Return
		return []*Step[round]{arrive, withdraw}
	}
	return []*Step[round]{arrive, depart(op, op)}
}

// depart is that a member is there no longer, at any time from an operation on.
func depart(op, enter *history.Op) *Step[round] {
	return &Step[round]{Does: "depart", Op: op, Call: op.Call, Return: checkers.Endless, Maybe: true, Do: func(r round) (round, bool) {
		return round{r.There.without(member(enter)), r.Begun}, r.There.has(member(enter))
	}}
}

// gone is what may have ended a member without its asking: its death, or the end of its session.
func gone(e *checkers.Evidence, enter *history.Op) []*Step[round] {
	from := checkers.Endless
	if at, died := e.Died.After(enter.Client, enter.Call); died {
		from = at
	}
	if lost := e.Lost(enter.Client, enter.Call, from); len(lost) > 0 {
		from = lost[0].Seq
	}
	if from == checkers.Endless {
		return nil
	}
	s := depart(enter, enter)
	s.Call = from
	return []*Step[round]{s}
}

func leave(op, enter *history.Op) []*Step[round] {
	left := depart(op, enter)
	if op.Status != history.OK {
		return []*Step[round]{left}
	}
	left.Return = op.Return
	return []*Step[round]{left, asked(op, "be gone", func(r round) (round, bool) { return r, r.There == "" })}
}

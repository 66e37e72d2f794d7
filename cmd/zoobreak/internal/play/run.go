package play

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/travel"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// run is a plan that was run to its end, of which the person sees only the beginning.
type run struct {
	plan    *scenarios.Plan
	out     *outcome.Outcome
	log     *history.Log
	moments []travel.Moment
	broken  *outcome.Finding // nil: nothing breaks
	shown   int              // behind so many moments one can see how it ends
}

// carryOut runs a plan. What breaks without any fault is not looked at.
func carryOut(p *scenarios.Plan, byItself []string, with Program) (*run, error) {
	out, err := with.Run(p)
	if err != nil {
		return nil, err
	}
	all := slices.DeleteFunc(out.Findings(), func(f outcome.Finding) bool { return slices.Contains(byItself, f.Signature) })
	if out.History == nil { // its process is gone, and one finding says why
		return nil, fmt.Errorf("the run's process was lost: %s", out.Findings()[0].Message)
	}
	r := &run{plan: p, out: out, log: apart(out.History)}
	told := *out
	told.History = r.log
	r.moments = travel.Moments(reports.Finding{Outcome: &told})
	r.shown = len(r.moments)
	if len(all) > 0 {
		broken := with.Telling(all)
		r.broken, r.shown = &broken, r.shows(broken.Evidence)
	}
	return r, nil
}

// shows returns behind how many moments one has seen everything that is evidence. One event alone is about
// what never comes, as only the end shows.
func (r *run) shows(evidence []uint64) int {
	if len(evidence) < 2 {
		return len(r.moments)
	}
	last := uint64(0)
	for _, at := range evidence {
		last = max(last, 2*at) // as apart has it
	}
	for i := range r.out.History.Ops {
		if op := &r.out.History.Ops[i]; slices.Contains(evidence, op.Call) {
			last = max(last, 2*op.Return)
		}
	}
	return min(len(r.moments), travel.Find(r.moments, last)+1)
}

// apart returns the log with room between any two positions: reports tell a question and its answer as
// one event if nothing came in between, and here something can. Calls of a client library are left out: they are told
// by the requests that they become, or else not at all.
func apart(log *history.Log) *history.Log {
	spread := &history.Log{Ops: slices.Clone(log.Ops), Facts: slices.Clone(log.Facts)}
	spread.Ops = slices.DeleteFunc(spread.Ops, func(op history.Op) bool { return op.Kind == history.Call })
	for i := range spread.Ops {
		op := &spread.Ops[i]
		atOnce := op.Return == op.Call+1 && op.ReturnAt == op.CallAt
		op.Call, op.Return = 2*op.Call, 2*op.Return
		if atOnce {
			op.Return = op.Call + 1
		}
	}
	for i := range spread.Facts {
		spread.Facts[i].Seq *= 2
	}
	return spread
}

// behind returns how many moments have passed when the next that is wanted has. What the same host does at
// the same instant is one. Ok is false if there is none before the world heals.
func (r *run) behind(at int, wanted func(*travel.Moment) bool) (next int, ok bool) {
	for i := at; i < len(r.moments) && !r.healed(i); i++ {
		m := &r.moments[i]
		if !r.matters(m) || !wanted(m) {
			continue
		}
		for i++; i < len(r.moments) && r.moments[i].Host == m.Host && r.moments[i].At == m.At; i++ {
		}
		return i, true
	}
	return len(r.moments), false
}

// healed reports whether a moment is behind the last at which a fault can be given.
func (r *run) healed(i int) bool { return r.moments[i].At >= clock.Instant(r.plan.Duration) }

// matters reports whether somebody who looks for a chance stops here. What servers tell each other is
// passed over.
func (r *run) matters(m *travel.Moment) bool {
	changesRole := func(c travel.Change) bool { return c.What == travel.Role }
	return m.Fault || ofClient(m.Host) || m.Who == "the servers" || slices.ContainsFunc(m.Changes, changesRole) || r.answers(m)
}

// answers reports whether a server has carried out what its client asked for, so that the answer leaves.
func (r *run) answers(m *travel.Moment) bool {
	i, ok := slices.BinarySearchFunc(r.log.Facts, m.Pos, func(f history.Fact, pos uint64) int { return cmp.Compare(f.Seq, pos) })
	return ok && answer(&r.log.Facts[i])
}

func answer(f *history.Fact) bool {
	return f.Kind == history.Applied && f.Via == f.Server && f.Xid != 0
}

func ofClient(host string) bool { return strings.HasPrefix(host, "client ") }

// until returns how many moments have passed at an instant.
func (r *run) until(t clock.Instant) int {
	i := slices.IndexFunc(r.moments, func(m travel.Moment) bool { return m.At > t })
	if i < 0 {
		return len(r.moments)
	}
	return i
}

// samePast reports whether two runs are alike in their first moments.
func samePast(a, b *run, until int) bool {
	return until <= len(b.moments) && slices.EqualFunc(a.moments[:until], b.moments[:until], func(x, y travel.Moment) bool {
		return x.Pos == y.Pos && x.At == y.At
	})
}

// pending returns what is on the way behind so many moments: questions, and their answers.
func (r *run) pending(at int) (all []*history.Op) {
	if at == 0 {
		return nil
	}
	now, down := r.moments[at-1].Pos, map[int]uint64{}
	for i := range r.log.Facts {
		if f := &r.log.Facts[i]; f.Kind == history.ClientStopped && f.Seq <= now {
			down[f.Client] = f.Seq
		}
	}
	for i := range r.log.Ops {
		op := &r.log.Ops[i]
		message := op.Kind == history.Wire || op.Kind == history.EffectRead || op.Kind == history.EffectWrite
		open := op.Call <= now && (op.Return == 0 || op.Return > now)
		if message && open && op.Client > 0 && op.Call > down[op.Client] && !r.lost(op, r.moments[at-1].At) {
			all = append(all, op)
		}
	}
	return all
}

// lost reports whether the connection that a question went over has ceased by then.
func (r *run) lost(op *history.Op, now clock.Instant) bool {
	return slices.ContainsFunc(r.plan.Faults, func(c fault.Clause) bool {
		at := clock.Instant(c.At)
		return c.Kind == fault.HalfOpen && c.Who == fault.Client(op.Client) && !c.Waits() && op.CallAt < at && at <= now
	})
}

// done reports whether the service has carried out a request by then, so that its answer is on the way.
func (r *run) done(op *history.Op, at int) bool {
	return op.Kind == history.Wire && slices.ContainsFunc(r.log.Facts, func(f history.Fact) bool {
		return answer(&f) && f.Session == op.Session && f.Xid == op.Xid && f.Seq <= r.moments[at-1].Pos
	})
}

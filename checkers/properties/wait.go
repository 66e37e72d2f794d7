package properties

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// NewWait returns the times of a wait that begins now. Settle is what the test has set, or 0.
//
// Recovery can take two sessions: a client needs up to one to give up a dead connection, and a new leader gives an abandoned
// session its whole timeout again. A condition must hold for that long too, or a node that is about to expire could satisfy it.
func NewWait(now clock.Instant, session, converge, settle time.Duration) recorded.Wait {
	usual := UsualRecovery(session)
	return recorded.Wait{Since: now, Converge: converge, Stay: usual, Recovery: cmp.Or(settle, usual)}
}

// UsualRecovery is the recovery time of a test that has set none.
func UsualRecovery(session time.Duration) time.Duration {
	return max(2*session+held.ElectionTime, held.LeastRecovery)
}

// NeedsWait reports whether the programs must run on after the faults, and have not done so yet. A first statement after
// the faults is too late: programs that it needs may have been stopped.
func (set Set) NeedsWait(log *history.Log) bool {
	needed := slices.ContainsFunc(set.OfTree, func(p Property) bool { return p.Kind == recorded.Eventually })
	for i := 0; !needed && i < len(log.Facts) && log.Facts[i].Kind != history.Healed; i++ {
		needed = statementOf(&log.Facts[i]) != nil
	}
	return needed && endOfWait(log) == nil
}

// HasOpenStatements is NeedsWait for a run in which no program was stopped after the faults, so that any statement counts.
func HasOpenStatements(log *history.Log) bool {
	return endOfWait(log) == nil && slices.ContainsFunc(log.Facts, func(f history.Fact) bool { return statementOf(&f) != nil })
}

// Remaining returns how long the run should go on before it asks again. It is 0 once everything is decided.
func (set Set) Remaining(log *history.Log, w recorded.Wait, now clock.Instant) time.Duration {
	end := &history.Fact{Seq: held.Endless, At: now, Guest: &history.Guest{Wait: &w}}
	next := max(w.Since.Add(w.Stay), nextLookAtAttempts(log, end))
	var conditions []*condition
	if w.Decided == 0 {
		conditions, _ = set.conditions(log, end)
	}
	for _, c := range conditions {
		next = max(next, c.decidedAt(end))
		if c.function != nil {
			c.function.finish(false)
		}
	}
	if all := deadlines(log, end.Seq); len(all) > 0 {
		next = max(next, nextLook(all, calmPeriods(log, end), end))
	}
	return max(0, next.Sub(now))
}

// endOfWait returns the PropertiesAwaited fact, or nil.
func endOfWait(log *history.Log) *history.Fact {
	for i := len(log.Facts) - 1; i >= 0; i-- {
		if f := &log.Facts[i]; f.Kind == factkind.PropertiesAwaited && f.Guest != nil && f.Guest.Wait != nil {
			return f
		}
	}
	return nil
}

// endOfConditions returns the end of a wait as it would be without the wait for calls, which must not change a condition's verdict.
func endOfConditions(log *history.Log, awaited *history.Fact) *history.Fact {
	decided := awaited.Guest.Wait.Decided
	i := slices.IndexFunc(log.Facts, func(f history.Fact) bool { return f.At > decided })
	if decided == 0 || i < 0 {
		return awaited
	}
	return &history.Fact{Seq: log.Facts[i].Seq, At: decided, Guest: awaited.Guest}
}

func statementOf(f *history.Fact) *recorded.Statement {
	if f.Guest == nil {
		return nil
	}
	return f.Guest.Statement
}

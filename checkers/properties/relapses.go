package properties

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// A relapse is a condition that has passed, and then turns false while all programs run on for the habits.

// relapseTime is how long a relapse may last. Runs before engine 14, which have no Backoff, did not wait for the end of one.
func relapseTime(w *recorded.Wait) time.Duration {
	if w.Backoff == 0 {
		return w.Stay
	}
	return w.Converge
}

// RemainingForRelapses returns how long a run must go on until the relapses of this instant have had their time, or 0.
func (set Set) RemainingForRelapses(log *history.Log, now clock.Instant) (left time.Duration) {
	set.eachRelapse(log, &history.Fact{Seq: held.Endless, At: now}, func(c *condition, end *history.Fact) bool {
		left = max(left, c.brokeAt.Add(relapseTime(end.Guest.Wait)+held.Prompt).Sub(now))
		return false
	})
	return left
}

// Relapses returns a finding for each that has lasted for too long, up to a fact until which all programs have run on.
func (set Set) Relapses(log *history.Log, until *history.Fact) (all []outcome.Finding) {
	set.eachRelapse(log, until, func(c *condition, end *history.Fact) bool {
		if end.At.Sub(c.brokeAt) <= relapseTime(end.Guest.Wait) {
			return false
		}
		f := c.finding
		f.Checker, f.Message, f.Evidence = eventually, c.describe(end), append(f.Evidence, until.Seq)
		all = append(all, f)
		return true
	})
	return all
}

// eachRelapse calls visit for each that is open at a fact. Visit returns whether it is reported.
func (set Set) eachRelapse(log *history.Log, until *history.Fact, visit func(c *condition, end *history.Fact) bool) {
	awaited := endOfWait(log)
	if awaited == nil {
		return
	}
	passedAt, end := endOfConditions(log, awaited).At, &history.Fact{Seq: until.Seq, At: until.At, Guest: awaited.Guest}
	conditions, _ := set.conditions(log, end)
	for _, c := range conditions {
		isReported := c.broken && !c.ended && c.brokeAt > passedAt && visit(c, end)
		if c.function != nil {
			c.function.finish(isReported)
		}
	}
}

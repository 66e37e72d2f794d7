package silence

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// moment is a history that ends while all programs run on after the faults.
type moment struct {
	*held.Index
	now  clock.Instant
	wait *recorded.Wait
}

// lull is a suspect that counts only once it has lasted.
type lull struct {
	Suspect
	since, due clock.Instant
}

// RemainingForCalls returns how long a run should go on before it asks again, because a call has not ended or has not been
// repeated. It is 0 if none is worth waiting for. The history must be sorted.
func RemainingForCalls(log *history.Log, w recorded.Wait, now clock.Instant) time.Duration {
	if !hasAttempts(log) {
		return 0
	}
	var left time.Duration
	for _, l := range (moment{held.Of(log), now, &w}).lulls() {
		if l.since <= w.Since.Add(w.Converge) { // programs go on making calls, so there must be a limit
			left = max(left, l.due.Sub(now))
		}
	}
	return min(left, max(time.Second, now.Sub(w.Since)/2))
}

// silentCalls returns the lulls that had lasted at the end of the wait.
func silentCalls(x *held.Index, end *history.Fact) (all []Suspect) {
	for _, l := range (moment{x, end.At, end.Guest.Wait}).lulls() {
		if l.due <= end.At {
			l.Evidence = append(l.Evidence, end.Seq)
			all = append(all, l.Suspect)
		}
	}
	return all
}

func (m moment) lulls() (all []lull) {
	byName, names := seriesOf(m.Log)
	for _, name := range names {
		for _, s := range byName[name] {
			all = slices.Concat(all, m.hangs(s, byName[name]), m.ceases(s, byName[name]))
		}
	}
	return all
}

// dueAt returns by when a program that backs off has done what it left undone at an instant.
func (m moment) dueAt(since clock.Instant) clock.Instant {
	var outage time.Duration
	if faults := m.Faults(); len(faults) > 0 {
		outage = max(0, m.wait.Since.Sub(faults[0].On.At))
	}
	return max(since, m.wait.Since).Add(properties.Patience(m.wait, outage))
}

func (s *series) suspect(shape, headline string, evidence ...uint64) Suspect {
	x := newSuspect(string(recorded.Attempt), s.name+outcome.Finer+shape, s.process, evidence...)
	x.Headline, x.Quote = headline, "After the faults, each attempt ends, and a program that has repeated one goes on doing so."
	return x
}

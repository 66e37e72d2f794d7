package checkers

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// idleRemoved is the witness's rule of that id, for histories of frames, which the witness does not read.
var idleRemoved = Rule{
	ID: "Z6-idle-removed", Checker: "containers", Class: outcome.Bug, Severity: Progress, Threat: "container without its last child",
	Quote: "A container whose last child is gone is removed at some point in the future.",
}

// sweepGrace allows for the transaction that removes a container, on top of two intervals between sweeps.
const sweepGrace = time.Second

// Containers checks, from the frames of raw clients, that servers which sweep at an interval remove emptied containers
// and expired TTL nodes once the faults are over. The other arguments are those of Replies.
func Containers(cfg model.Config, address func(client int) string, sweep time.Duration) Checker {
	return New(idleRemoved.Checker, []Rule{idleRemoved}, func(e *Evidence, r *Result) {
		since, end := e.Stable()
		deadline := end.Add(-2*sweep - sweepGrace)
		// Replies reports what is wrong with the transactions themselves.
		c := &court{Result: newResult(repliesChecker, Rules()), evidence: e, address: address, file: cfg.File, state: model.NewServer(model.New(cfg)), spans: spansOf(e.Facts)}
		if c.dialogues = c.listen(); since == 0 || deadline <= since || len(c.dialogues) == 0 {
			return
		}
		if c.order(); !c.knowsAll() {
			return
		}
		overdue, emptied := c.emptyFrom(deadline, c.calendarAt(since, deadline))
		r.Examined(emptied)
		r.Threat(idleRemoved.Threat, emptied)
		if len(overdue) > 0 {
			r.Find(idleRemoved.ID, "stays", outcome.Bug, []uint64{c.lastAbout(overdue[0], deadline)},
				"the container or TTL node %s was due for removal before %s but still exists at %s, although servers check for those every %s", overdue[0], deadline, end, sweep)
		}
	})
}

// calendarAt returns a time, in milliseconds, that the leader's calendar had reached by the deadline. Only transactions
// well after the faults show it: an earlier one may have been stamped while the clock was wrong.
func (c *court) calendarAt(since, deadline clock.Instant) int64 {
	millis := int64(math.MinInt64)
	for _, t := range c.txns {
		if since.Add(sweepGrace) < t.fact.At && t.fact.At <= deadline {
			millis = t.fact.Millis
		}
	}
	return millis
}

// emptyFrom applies all transactions. It returns the nodes that were due for removal from an instant to the end, and how
// many nodes were due at all.
func (c *court) emptyFrom(deadline clock.Instant, millis int64) (overdue []string, emptied int) {
	due := func() []string { return c.state.Due(millis) }
	rest := c.txns
	for ; len(rest) > 0 && rest[0].fact.At <= deadline; rest = rest[1:] {
		c.apply(rest[0])
	}
	overdue = due()
	for _, t := range rest {
		c.apply(t)
		still := due()
		overdue = slices.DeleteFunc(overdue, func(path string) bool { return !slices.Contains(still, path) })
	}
	for _, t := range c.txns {
		if t.fact.Op == wire.OpDeleteContainer {
			emptied++
		}
	}
	return overdue, emptied + len(overdue)
}

// lastAbout returns the position of the last transaction up to an instant that names a node or one below it, or 0.
func (c *court) lastAbout(path string, until clock.Instant) (seq uint64) {
	for _, t := range c.txns {
		if t.ask != nil && t.fact.At <= until && strings.HasPrefix(string(t.ask.Path)+"/", path+"/") {
			seq = t.fact.Seq
		}
	}
	return seq
}

// Stable returns since when the faults have been over and one leader has led, and the time of the last fact. Both are 0 if
// the history does not end that way.
func (e *Evidence) Stable() (since, end clock.Instant) {
	healed, leader := clock.Instant(0), 0
	for i := range e.Facts {
		f := &e.Facts[i]
		switch {
		case f.Kind == history.Healed:
			healed, since = f.At, max(since, f.At)
		case f.Kind == history.Established:
			since, leader = max(healed, f.At), f.Server
		case f.Server == leader && (f.Kind == history.Role || f.Kind == history.Stopped):
			since, leader = 0, 0
		}
		end = max(end, f.At)
	}
	if healed == 0 || leader == 0 {
		return 0, 0
	}
	return since, end
}

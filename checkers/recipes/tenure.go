package recipes

import (
	"sort"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The sessions of clients live for four seconds after their service has heard of them.
const (
	// alive is for how long a session is alive for certain after a call of it that was answered
	// began, even if its client counts twice as fast as it should.
	alive = 2 * time.Second
	// notice is how long it may take, without a fault, until a leader is told that its node is
	// gone: either it is connected, and hears of it, or it has to give up its session.
	notice = 5 * time.Second
)

// Tenure judges when leaders stop: neither too early nor too late.
func Tenure() checkers.Checker {
	return checkers.New(tenureChecker, of(tenureChecker), func(e *checkers.Evidence, r *checkers.Result) {
		healed, _ := calm(e)
		t := &tenure{r, e, map[int64]*checkers.Ephemeral{}, healed, intervals(e, func(*history.Fact) bool { return true })}
		for _, n := range e.Ephemerals() {
			t.nodes[int64(n.Zxid)] = n
		}
		for _, h := range e.Holds() {
			r.Examined(1)
			if e.CutOff(h.Acquire.Client, h.Acquire.Return, h.Until) {
				r.Threat(CutWhileIn, 1)
			}
			if n := t.nodes[h.Acquire.Token]; n != nil && n.Deleted < h.Until {
				r.Threat(NodeGone, 1)
				t.tooLate(h, n)
			} else {
				t.tooEarly(h)
			}
		}
		t.countDeposed()
	})
}

type tenure struct {
	*checkers.Result
	*checkers.Evidence
	nodes  map[int64]*checkers.Ephemeral // by token
	healed clock.Instant                 // then all faults are over
	faults []interval
}

// countDeposed measures how many leaders stop against their will from one fault to the next.
func (t *tenure) countDeposed() {
	var ends []clock.Instant
	for _, h := range t.Holds() {
		if op := t.call(h.Until); h.Until != checkers.Endless && (op == nil || op.Kind != history.Release) {
			ends = append(ends, t.when(h.Until))
		}
	}
	for i, f := range t.faults {
		next := clock.Never
		if i+1 < len(t.faults) {
			next = t.faults[i+1].from
		}
		deposed := 0
		for _, end := range ends {
			if f.from <= end && end < next {
				deposed++
			}
		}
		t.Measure(Deposed, deposed)
	}
}

// tooLate judges a leader that believes on when its node is gone.
func (t *tenure) tooLate(h *checkers.Hold, n *checkers.Ephemeral) {
	gone, until := t.when(n.Deleted), t.when(h.Until)
	if told := t.calm(gone); told < until {
		t.Find(KnowsEndRule, "believes on without a node", outcome.Bug, []uint64{h.Acquire.Call, n.Deleted},
			"%s led %s with the node %s, which was deleted at %s, but considered itself leader until %s, although no fault had affected it for %s",
			checkers.ClientName(h.Acquire.Client), h.Acquire.Name, n.Path, gone, until, notice)
	}
}

// calm returns by when who has something to be told since an instant has been told: then no
// fault has been there for long enough.
func (t *tenure) calm(since clock.Instant) clock.Instant {
	for _, f := range t.faults { // in the order of their beginnings
		if over := min(f.to, t.healed); f.from < since.Add(notice) && over > since {
			since = over
		}
	}
	return since.Add(notice)
}

// tooEarly judges a leader that was told that it may lead no more, while its node was there.
func (t *tenure) tooEarly(h *checkers.Hold) {
	told := t.call(h.Until)
	if told == nil || told.Kind != history.Lost || len(t.Lost(h.Acquire.Client, h.Acquire.Call, h.Until)) > 0 {
		return
	}
	answered := t.answered(h)
	if answered == nil || told.CallAt.Sub(answered.CallAt) >= alive {
		return
	}
	t.Find(StableRule, "leadership given up", outcome.Bug, []uint64{h.Acquire.Call, answered.Call, told.Call},
		"%s gave up the leadership of %s at %s, although its node exists and its session was alive at %s",
		checkers.ClientName(told.Client), told.Name, told.CallAt, answered.CallAt)
}

// call returns the operation that began at a position, if one did.
func (t *tenure) call(at uint64) *history.Op {
	i := sort.Search(len(t.Ops), func(i int) bool { return t.Ops[i].Call >= at })
	if i == len(t.Ops) || t.Ops[i].Call != at {
		return nil
	}
	return &t.Ops[i]
}

// answered returns the last call that was answered in the session of a leader while it led. What
// was answered before says nothing: the session may have been in doubt in between.
func (t *tenure) answered(h *checkers.Hold) (last *history.Op) {
	from := sort.Search(len(t.Ops), func(i int) bool { return t.Ops[i].Call > h.Acquire.Return })
	for i := from; i < len(t.Ops) && t.Ops[i].Call < h.Until; i++ {
		op := &t.Ops[i]
		if op.Kind == history.Call && op.Session == h.Acquire.Session && op.Status == history.OK && op.Return < h.Until {
			last = op
		}
	}
	return last
}

// when returns the instant of a position, or of the last one that the log has before it.
func (t *tenure) when(at uint64) (when clock.Instant) {
	if i := sort.Search(len(t.Ops), func(i int) bool { return t.Ops[i].Call > at }); i > 0 {
		when = t.Ops[i-1].CallAt
	}
	if i := sort.Search(len(t.Facts), func(i int) bool { return t.Facts[i].Seq > at }); i > 0 {
		when = max(when, t.Facts[i-1].At)
	}
	return when
}

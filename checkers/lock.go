package checkers

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"

	"github.com/anishathalye/porcupine"

	"github.com/zoobreak/zoobreak/checkers/internal/grants"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// stepBudget bounds one search in steps of the model, so that the same log gets the same
// verdict on a slow machine. A valid history of 2,000 operations by 20 clients takes less
// than a tenth of it.
const stepBudget = 2_000_000

// Lock judges with Porcupine that each lock behaves like a sequential one that also frees
// itself when its holder's session ends. Only grants with a token and a session take part.
func Lock() Checker { return lockWithin(stepBudget) }

func lockWithin(budget int) Checker {
	return builtIn(lockChecker, func(e *Evidence, r *Result) {
		for _, o := range grants.Lock().Objects(e.exclusiveGrants(), e.Died) {
			(&lock{r, o, budget}).judge()
		}
		r.Threat(lostWhileHeld, e.index().LostLocks())
	})
}

// exclusiveGrants returns the history for the model of a lock. Of a guest's grants, it leaves without a token those that the
// model does not describe: shared ones, permits, and a node that is used again, as after a disconnect.
func (e *Evidence) exclusiveGrants() *history.Log {
	if !slices.ContainsFunc(e.Facts, func(f history.Fact) bool { return f.Kind == history.Census }) {
		return e.Log
	}
	type place struct {
		client int
		lock   string
	}
	permits := held.PermitsOf(e.Log)
	previous, l := map[place]*history.Op{}, &history.Log{Facts: e.Facts} // releases that no grant has followed
	for i, op := range e.Ops {
		if op.Kind == history.Release {
			previous[place{op.Client, op.Name}] = &e.Ops[i]
		}
		if op.Kind == history.Acquire && op.Status == history.OK {
			at := place{op.Client, op.Name}
			release := previous[at]
			if !permits.Exclusive(&op) || release != nil && release.Token == op.Token && release.Session == op.Session {
				op.Token = 0
			}
			delete(previous, at)
		}
		if op.Kind != history.Wire && op.Kind != history.Note {
			l.Ops = append(l.Ops, op)
		}
	}
	return l
}

type lockStep = grants.Step[grants.Held]

// lock judges the history of one lock.
type lock struct {
	*Result
	*grants.Object[grants.Held]
	budget int
}

func (l *lock) judge() {
	sorting.Stable(l.Steps, func(a, b *lockStep) int { return cmp.Compare(a.Call, b.Call) })
	for _, s := range l.Steps {
		if s.Op != nil {
			l.Examined(1)
		}
	}
	switch legal, decided := l.search(Endless - 1); {
	case !decided:
		l.Undecided(fmt.Sprintf("the search for a linearization of the %d operations on %s gave up after %d steps", len(l.Steps), l.Name, l.budget))
	case !legal:
		l.blame(l.firstUnplaced())
	}
}

// search asks Porcupine for a linearization of the history up to a position. Once the budget is spent the
// model refuses every step, so that the search unwinds quickly, undecided.
func (l *lock) search(position uint64) (legal, decided bool) {
	steps := 0
	legal = porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return grants.Held{} },
		Step: func(state, input, maybe any) (bool, any) {
			if steps++; steps > l.budget {
				return false, state
			}
			if next, possible := input.(*lockStep).Do(state.(grants.Held)); possible {
				return true, next
			}
			return maybe.(bool), state
		},
		Hash: func(state any) uint64 { return uint64(state.(grants.Held).Newest) },
	}, l.until(position))
	return legal, steps <= l.budget
}

// until is the history as it was at a position; Output says whether a step may not have happened. A grant that had not
// returned is left out: whether it took effect or not, no other step waits for it.
func (l *lock) until(position uint64) (all []porcupine.Operation) {
	for _, s := range l.Steps {
		open := s.Return > position
		if s.Call > position || open && isGrant(s) {
			continue
		}
		op := porcupine.Operation{Input: s, Output: s.Maybe || open, Call: int64(s.Call), Return: int64(s.Return)}
		if open {
			op.Return = math.MaxInt64
		}
		all = append(all, op)
	}
	return all
}

func isGrant(s *lockStep) bool { return s.Op != nil && s.Op.Kind == history.Acquire }

// firstUnplaced is the operation whose return makes the history impossible: until then an
// order existed. A prefix of a possible history is possible, so bisection finds it.
// Optional steps fit everywhere, so it is none of those.
func (l *lock) firstUnplaced() *history.Op {
	returned := slices.DeleteFunc(slices.Clone(l.Steps), func(s *lockStep) bool { return s.Maybe })
	sorting.Func(returned, func(a, b *lockStep) int { return cmp.Compare(a.Return, b.Return) })
	return returned[sort.Search(len(returned)-1, func(i int) bool {
		legal, decided := l.search(returned[i].Return)
		return decided && !legal
	})].Op
}

// grants returns the successful acquires, in the order of their calls.
func (l *lock) grants() (all []*history.Op) {
	for _, s := range l.Steps {
		if isGrant(s) {
			all = append(all, s.Op)
		}
	}
	return all
}

// tokenOf returns the token that a release gives back: that of its client's latest grant.
func (l *lock) tokenOf(release *history.Op) (token int64) {
	for _, g := range l.grants() {
		if g.Client == release.Client && g.Call < release.Call {
			token = g.Token
		}
	}
	return token
}

func (l *lock) blame(e *history.Op) {
	if e.Kind == history.Release {
		l.Find(linearizable, "released but not held", outcome.Bug, []uint64{e.Call},
			"%s successfully released %s (token %d) at %s, but it had already released it and its session had not ended",
			l.HostName(e.Client), l.Name, l.tokenOf(e), e.ReturnAt)
		return
	}
	if g := l.newerBefore(e); g != nil {
		l.Find(linearizable, "token not increasing", outcome.Bug, []uint64{g.Call, e.Call},
			"%s acquired %s at %s with token %d, although %s had been granted token %d at %s",
			l.HostName(e.Client), l.Name, e.ReturnAt, e.Token, l.HostName(g.Client), g.Token, g.ReturnAt)
		return
	}
	l.heldTwice(e)
}

// newerBefore is the newest grant whose token forbids that of e: it has the same, or a
// newer one and had returned before e was called.
func (l *lock) newerBefore(e *history.Op) *history.Op {
	var newest *history.Op
	for _, g := range l.grants() {
		same := g != e && g.Token == e.Token && g.Return < e.Return
		newer := g.Token > e.Token && g.Return < e.Call
		if (same || newer) && (newest == nil || g.Token > newest.Token) {
			newest = g
		}
	}
	return newest
}

func (l *lock) heldTwice(e *history.Op) {
	what := fmt.Sprintf("%s acquired %s at %s with token %d", l.HostName(e.Client), l.Name, e.ReturnAt, e.Token)
	g := l.neighbour(e)
	if g == nil {
		l.Find(linearizable, "granted while held", outcome.Bug, []uint64{e.Call}, "%s, which no linearization allows", what)
		return
	}
	l.Find(linearizable, "granted while held", outcome.Bug, []uint64{g.Call, e.Call},
		"%s, but %s held it with token %d since %s, and no release or session end can be ordered between the two",
		what, l.HostName(g.Client), g.Token, g.ReturnAt)
}

// neighbour is the grant with the next older token that had returned by then, or else
// with the next newer.
func (l *lock) neighbour(e *history.Op) *history.Op {
	var older, newer *history.Op
	for _, g := range l.grants() {
		switch {
		case g == e || g.Return > e.Return:
		case g.Token <= e.Token && (older == nil || g.Token > older.Token):
			older = g
		case g.Token > e.Token && (newer == nil || g.Token < newer.Token):
			newer = g
		}
	}
	if older != nil {
		return older
	}
	return newer
}

package checkers

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Effects checks the resources that ignore tokens. An update that was lost because a stale writer's session or lease had
// ended is a limitation of every lock without fencing.
func Effects() Checker {
	return builtIn(effectsChecker, func(e *Evidence, r *Result) {
		f := &effects{Result: r, Evidence: e, rule: meEffect}
		f.judge()
		e.countExpiries(r)
	})
}

// FencedEffects judges the resources that check tokens. Nothing excuses those.
func FencedEffects() Checker {
	return builtIn(fencedChecker, func(e *Evidence, r *Result) {
		f := &effects{Result: r, Evidence: e, rule: meEffectFenced, fenced: true}
		f.judge()
		r.Threat(staleRejected, f.refused)
	})
}

// accepted is a write that took effect, with what its client had read before it, if it
// had, and the acquire under which it did so.
type accepted struct {
	*history.Op
	read, acquire *history.Op
}

type effects struct {
	*Result
	*Evidence
	rule    string
	fenced  bool
	refused int
}

func (f *effects) judge() {
	for _, writes := range f.collect() {
		f.Examined(len(writes))
		f.judgeUpdates(writes)
		if f.fenced {
			f.judgeTokens(writes)
		}
	}
}

// collect returns the accepted writes of each resource in the order of versions: the
// order in which the resource took them.
func (f *effects) collect() [][]accepted {
	c := collector{deaths: f.Died, index: map[string]int{}, acquires: map[int]*history.Op{}, reads: map[access]accepted{}}
	for i := range f.Ops {
		op := &f.Ops[i]
		if op.Kind == history.Acquire || op.Fenced == f.fenced {
			c.see(op)
		}
		if f.fenced && op.Fenced && op.Status == history.Fail {
			f.refused++
		}
	}
	for _, writes := range c.resources {
		sorting.Stable(writes, func(a, b accepted) int { return cmp.Compare(a.Version, b.Version) })
	}
	return c.resources
}

type access struct {
	client   int
	resource string
}

type collector struct {
	deaths    history.Deaths
	acquires  map[int]*history.Op // the latest of each client
	reads     map[access]accepted // the latest of each client and resource
	index     map[string]int      // of each name in resources
	resources [][]accepted        // in order of first write
}

func (c *collector) see(op *history.Op) {
	at := access{op.Client, op.Name}
	c.forget(at, op)
	switch {
	case op.Kind == history.Acquire:
		c.acquires[op.Client] = op
	case op.Kind == history.EffectRead && op.Status == history.OK:
		c.reads[at] = accepted{read: op, acquire: c.acquires[op.Client]}
	case op.Kind == history.EffectWrite && op.Version > 0:
		w, known := c.reads[at]
		if !known {
			w.acquire = c.acquires[op.Client]
		}
		w.Op = op
		c.add(w)
	}
}

// forget drops what a client that has died since knew.
func (c *collector) forget(at access, op *history.Op) {
	if a := c.acquires[op.Client]; a != nil && c.deaths.Between(op.Client, a.Call, op.Call) {
		delete(c.acquires, op.Client)
	}
	if r, known := c.reads[at]; known && c.deaths.Between(op.Client, r.read.Call, op.Call) {
		delete(c.reads, at)
	}
}

func (c *collector) add(w accepted) {
	i, known := c.index[w.Name]
	if !known {
		i = len(c.resources)
		c.index[w.Name] = i
		c.resources = append(c.resources, nil)
	}
	c.resources[i] = append(c.resources[i], w)
}

func (f *effects) judgeUpdates(writes []accepted) {
	for _, w := range writes {
		// A stale write of a greater amount looks atomic too. A program with a lock relies on its read, so it is not excused.
		if w.read == nil || w.Atomic && w.acquire == nil {
			continue
		}
		if lost, ok := between(writes, w); ok {
			f.updateLost(w, lost)
		}
	}
}

// between returns the first write of another client that w's client had not read when it
// overwrote it.
func between(writes []accepted, w accepted) (accepted, bool) {
	i, _ := slices.BinarySearchFunc(writes, w.read.Version+1, func(a accepted, v int64) int { return cmp.Compare(a.Version, v) })
	for ; i < len(writes) && writes[i].Version < w.Version; i++ {
		if writes[i].Client != w.Client {
			return writes[i], true
		}
	}
	return accepted{}, false
}

// updateLost tells the story in the order in which it happened.
func (f *effects) updateLost(w, lost accepted) {
	e := f.letIn(w, lost)
	if e.Result == excuses.Bug {
		e.Shape, e.How = excuses.Unexcused(f.index(), w.Client, lost.Client)
		if x := f.index(); w.acquire != nil && lost.acquire != nil {
			e = excuses.Unexplained(x, excuses.LostUpdate, x.HoldOf(w.acquire), x.HoldOf(lost.acquire))
		}
	} else {
		e.How += ", which freed the lock"
	}
	e.Shape, e.Proof = "update lost "+e.Shape, append(e.Proof, w.read.Call, lost.Call, w.Call)
	if w.acquire != nil {
		e.Proof = append(e.Proof, w.acquire.Call)
	}
	if f.fenced {
		e.Result, e.Shape = excuses.Bug, "update lost"
	}
	f.show(f.rule, e, fmt.Sprintf("%s read %s = %d (version %d) at %s, %s wrote %d (version %d) at %s, then %s overwrote that with %d (version %d) at %s based on the stale read",
		f.HostName(w.Client), held.CounterName(w.Name), w.read.Value, w.read.Version, w.read.ReturnAt,
		f.HostName(lost.Client), lost.Value, lost.Version, When(lost.Op),
		f.HostName(w.Client), w.Value, w.Version, When(w.Op)))
}

// letIn returns what let both clients in. Usually the one that overwrites
// is stale, but a stale write may also slip in between its successor's read and write.
func (f *effects) letIn(w, lost accepted) excuses.Excuse {
	if w.acquire == nil {
		return excuses.Excuse{Result: excuses.Bug}
	}
	x := f.index()
	h := x.HoldOf(w.acquire)
	if lost.acquire != nil {
		return excuses.Between(x, excuses.LostUpdate, h, x.HoldOf(lost.acquire))
	}
	first := lost.Op
	if End(w.Op) < End(first) {
		first = w.Op
	}
	return excuses.For(x, excuses.Case{Kind: excuses.LostUpdate, Client: h.Client, Hold: h, From: h.Start, By: End(first), At: When(first)})
}

func (f *effects) judgeTokens(writes []accepted) {
	newest := writes[0]
	for _, w := range writes[1:] {
		if w.Token < newest.Token {
			f.Find(f.rule, "stale token accepted", outcome.Bug, []uint64{newest.Call, w.Call},
				"%s accepted a write from %s with token %d at %s, after it had accepted the newer token %d from %s at %s",
				w.Name, f.HostName(w.Client), w.Token, When(w.Op), newest.Token, f.HostName(newest.Client), When(newest.Op))
			continue
		}
		newest = w
	}
}

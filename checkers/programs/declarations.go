package programs

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// ledger replays a history, and knows at each fact what the programs declare and what is true.
type ledger struct {
	*held.Index
	truth    *truth
	standing []*history.Fact // the declarations in force, oldest first
	states   []state         // each true state so far
	existed  map[content]bool
	replaced map[*history.Fact]*history.Fact // for a view, the different one that was in force before it
}

// state is the true tree from an instant on.
type state struct {
	from clock.Instant
	tree *tree
}

// content is data that a node has had, or with anyData set, that the node has existed.
type content struct {
	path    wire.Path
	data    string
	anyData bool
}

// mismatch is a declaration that is false in one state.
type mismatch struct {
	rule, shape, text string
	evidence          []uint64
}

func newLedger(l *held.Index) *ledger {
	d := &ledger{Index: l, truth: newTruth(), states: []state{{}}, existed: map[content]bool{}, replaced: map[*history.Fact]*history.Fact{}}
	for i := range l.Facts {
		// A guest server may report a change after a client has seen it, so its reports count from the start.
		if f := &l.Facts[i]; f.Kind == history.NodeChanged && f.Server == 0 {
			d.noteChange(f)
		}
	}
	d.addInitial(l.InitialZnodes())
	return d
}

// addInitial treats the nodes that existed before the run as created before its first fact.
func (d *ledger) addInitial(znodes []history.Znode) {
	if len(znodes) == 0 {
		return
	}
	t := &tree{}
	for _, z := range znodes {
		if z.Path != "/" && !held.Within(z.Path, builtIn) {
			f := &history.Fact{Kind: history.NodeChanged, Path: z.Path, Guest: &history.Guest{Data: history.Abridge(z.Data), Event: wire.NodeCreated}}
			t.changes = append(t.changes, f)
			d.noteChange(f)
		}
	}
	d.truth.initial = t
}

// see takes in the next fact, and reports whether it is a declaration that can be checked.
func (d *ledger) see(f *history.Fact) bool {
	d.truth.see(f)
	if now := d.truth.now(); now != d.states[len(d.states)-1].tree {
		d.states = append(d.states, state{f.At, now})
	}
	switch f.Kind {
	case history.NodeChanged:
		d.noteChange(f)
	case history.Returned, history.ClientStopped, history.Stopped:
		d.drop(func(o *history.Fact) bool { return o.Client == f.Client })
	case history.Retracted:
		d.drop(func(o *history.Fact) bool { return o.Client == f.Client && o.Path == f.Path })
	case history.DeclaredNotLeader:
		d.drop(func(o *history.Fact) bool {
			return o.Client == f.Client && o.Path == f.Path && o.Kind == history.DeclaredLeader
		})
	case history.DeclaredData, history.DeclaredChildren, history.DeclaredRegistered, history.DeclaredLeader:
		return d.declare(f)
	}
	return false
}

func (d *ledger) noteChange(f *history.Fact) {
	if f.Guest == nil {
		return
	}
	d.existed[content{path: f.Path, anyData: true}] = true
	if !f.Guest.Missing {
		d.existed[content{path: f.Path, data: f.Guest.Data}] = true
	}
}

func (d *ledger) drop(is func(*history.Fact) bool) { d.standing = slices.DeleteFunc(d.standing, is) }

func (d *ledger) declare(f *history.Fact) bool {
	if isView(f) && (f.Guest == nil || isBuiltIn(f)) {
		return false
	}
	i := slices.IndexFunc(d.standing, func(o *history.Fact) bool { return o.Client == f.Client && o.Path == f.Path && o.Kind == f.Kind })
	switch {
	case i < 0:
		d.standing = append(d.standing, f)
	case isView(f) && !sameView(d.standing[i].Guest, f.Guest):
		d.replaced[f] = d.standing[i]
		d.standing = append(slices.Delete(d.standing, i, i+1), f)
	}
	return true
}

// check compares a declaration with a tree. It returns nil if it is true there, or if the tree is not known.
func (d *ledger) check(f *history.Fact, t *tree) *mismatch {
	switch {
	case t != nil && t.unknown:
		return nil
	case f.Kind == history.DeclaredData:
		return checkData(d, f, t)
	case f.Kind == history.DeclaredChildren:
		return checkChildren(d, f, t)
	case f.Kind == history.DeclaredRegistered:
		return d.checkRegistered(f, t)
	}
	return d.checkLeader(f, t)
}

// checkSince returns a mismatch only if the declaration has been false ever since an instant, and is older than that or cycles.
func (d *ledger) checkSince(f *history.Fact, since clock.Instant) (m *mismatch) {
	if f.At > since && !d.cycles(f, since) {
		return nil
	}
	for _, s := range slices.Backward(d.states) {
		older := d.check(f, s.tree)
		if older == nil {
			return nil
		}
		if m = cmp.Or(m, older); s.from <= since {
			break
		}
	}
	if m == nil || m.shape != twoLeaders || d.rival(f, d.truth.now()).At <= since {
		return m
	}
	return nil
}

// cycles reports whether a view has only moved between false values since an instant, while its node has not changed. It must
// have come back to its value more often than the node has: a program that works off a backlog of changes is only slow.
func (d *ledger) cycles(view *history.Fact, since clock.Instant) bool {
	if view.Kind != history.DeclaredData || d.truth.gaps {
		return false
	}
	now, shown, written := d.truth.now(), 0, 0
	for v := view; ; v = d.replaced[v] {
		if v == nil || d.check(v, now) == nil {
			return false
		}
		if v.At <= since {
			break
		}
		if sameView(v.Guest, view.Guest) {
			shown++
		}
	}
	recent := now.lastChange(func(f *history.Fact) bool {
		if concerns(f, view) && sameView(f.Guest, view.Guest) {
			written++
		}
		return concerns(f, view) && f.At > since
	})
	return recent == nil && shown > max(written, 1)
}

// DeclarationsHold reports whether all declarations are true at the end of a history.
func DeclarationsHold(l *history.Log) bool {
	d := newLedger(held.Of(l))
	for i := range l.Facts {
		d.see(&l.Facts[i])
	}
	return !slices.ContainsFunc(d.standing, func(f *history.Fact) bool { return d.check(f, d.truth.now()) != nil })
}

// midpoint is halfway through a settle time. What has been false since then is a finding, so a program that follows
// a node which is still changing is not blamed for a short lag.
func midpoint(settled *history.Fact) clock.Instant {
	return settled.Guest.Since.Add(settled.At.Sub(settled.Guest.Since) / 2)
}

// lacksTrueState reports whether the servers are the user's, and none has reported a node.
func (x *run) lacksTrueState() bool {
	isReport := func(f history.Fact) bool { return f.Kind == history.NodeChanged || f.Kind == history.Restored }
	return x.GuestServers && !x.ZooKeeper && !slices.ContainsFunc(x.Facts, isReport)
}

func checkDeclarations(x *run, r *checkers.Result) {
	if !slices.ContainsFunc(x.Facts, func(f history.Fact) bool { return f.Kind.Declares() }) {
		return
	}
	if x.lacksTrueState() && slices.ContainsFunc(x.Facts, func(f history.Fact) bool { return isView(&f) || f.Kind == history.DeclaredRegistered }) {
		r.Undecided("a program declares a view or a registration, but zoobreak cannot see what these servers store; use a final check")
		return
	}
	d := newLedger(x.Index)
	var invented []*mismatch
	for i := range x.Facts {
		f := &x.Facts[i]
		if d.see(f) {
			r.Examined(1)
			if isView(f) {
				invented = append(invented, d.checkExisted(f))
			}
		}
		d.countThreats(f, r)
		if f.Kind == history.Settled && f.Guest != nil && x.answeredBy(f) {
			x.checkSettled(d, f, r)
		}
	}
	for _, m := range invented {
		if m != nil && !d.truth.gaps {
			r.Find(m.rule, m.shape, outcome.Bug, m.evidence, "%s", m.text)
		}
	}
}

// answeredBy reports whether the service was back in the first half of a settle time. A world without a probe client is taken to be.
func (x *run) answeredBy(settled *history.Fact) bool {
	if up := x.serviceBack(); up != nil {
		return up.ReturnAt <= midpoint(settled)
	}
	return !slices.ContainsFunc(x.Ops, func(op history.Op) bool { return isProbe(&op) })
}

func (x *run) checkSettled(d *ledger, settled *history.Fact, r *checkers.Result) {
	for _, f := range d.standing {
		r.Examined(1)
		m := cmp.Or(d.checkSince(f, midpoint(settled)), d.checkEachChild(f, settled))
		if m == nil {
			continue
		}
		c := contradiction{rule: m.rule, shape: m.shape, evidence: append(m.evidence, f.Seq, settled.Seq), advice: x.droppedEvent(f, settled.Seq)}
		c.text = fmt.Sprintf("at %s, after %s without faults, %s", settled.At, settled.At.Sub(settled.Guest.Since), m.text)
		c.Case = excuses.Case{
			Kind: excuses.FalseBelief, Client: f.Client, Path: f.Path,
			Since: midpoint(settled), By: settled.Seq, At: settled.At, Strict: settled.Guest.Strict,
		}
		if m.shape == registeredTwice {
			for _, n := range d.ownNodes(f, d.truth.now()) {
				c.Nodes = append(c.Nodes, n.Path)
			}
		}
		x.decide(r, c)
	}
}

func (d *ledger) countThreats(f *history.Fact, r *checkers.Result) {
	if f.Kind != history.SessionExpired && (f.Kind != history.NodeChanged || f.Server != d.truth.leader) {
		return
	}
	for _, o := range d.standing {
		switch expired := f.Kind == history.SessionExpired && d.Session(f.Session).Client == o.Client; {
		case f.Kind == history.NodeChanged && concerns(f, o):
			r.Threat(viewedChanged, 1)
		case expired && o.Kind == history.DeclaredRegistered:
			r.Threat(registeredLost, 1)
		case expired && o.Kind == history.DeclaredLeader:
			r.Threat(leaderLost, 1)
		}
	}
}

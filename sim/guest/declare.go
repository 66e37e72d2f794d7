package guest

import (
	"path"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// View declares the program's current view of a node's data. The node must have had this data at some time, and once
// the faults are over the latest view must become the node's true state.
//
// A program that has made any declaration keeps Running after the faults, until all declarations are true or the settle time is
// over. Declarations never block, so callbacks may make them. They end with Retract, or when the program returns.
func (p *Process) View(path string, data []byte) {
	p.declare(history.DeclaredData, path, &history.Guest{Data: history.Abridge(data)})
}

// ViewMissing is View for a node that the program believes not to exist. Call it before the first View, so that a
// watcher that never delivers anything is checked too.
func (p *Process) ViewMissing(path string) {
	p.declare(history.DeclaredData, path, &history.Guest{Missing: true})
}

// ViewChildren is View for the children of a node, as names or whole paths, in any order. A missing node has none.
func (p *Process) ViewChildren(parent string, children []string) {
	names := make([]string, len(children))
	for i, child := range children {
		names[i] = path.Base(child)
	}
	slices.Sort(names)
	p.declare(history.DeclaredChildren, parent, &history.Guest{Children: names})
}

// Registered declares that the program keeps one ephemeral node at or below path. Once the faults are over it must own
// exactly one there, also if its session has expired meanwhile. See View for what all declarations share.
func (p *Process) Registered(path string) { p.declare(history.DeclaredRegistered, path, nil) }

// Leading declares that the program leads the election, or holds the lock, whose nodes are at or below path. If it loses its
// node, or another program leads too, it must call NotLeading: within a session timeout plus 2s while it is connected, and
// in any case within the settle time. Like Acquired, it fires the trigger acquire. See View for what all declarations share.
func (p *Process) Leading(path string) { p.declare(history.DeclaredLeader, path, nil) }

// NotLeading declares that the program was told that it no longer leads, or that it steps down.
func (p *Process) NotLeading(path string) { p.declare(history.DeclaredNotLeader, path, nil) }

// Retract ends the program's declarations about path. Call it before the program stops watching or deregisters.
func (p *Process) Retract(path string) { p.declare(history.Retracted, path, nil) }

// Declares reports whether the program has made a declaration and has not returned. For the driver.
func (p *Process) Declares() bool { return len(p.declared) > 0 && p.Alive() }

// declarations has the latest declaration about each path. For the driver.
type declarations map[wire.Path]history.Fact

// declare records a declaration, unless it repeats the one before: many programs declare in a polling loop.
func (p *Process) declare(kind history.FactKind, at string, detail *history.Guest) {
	f := history.Fact{Kind: kind, Path: wire.Path(path.Clean("/" + at)), Guest: detail}
	p.b.inbox.post(p, 0, func() {
		if last := p.declared[f.Path]; last.Kind == kind && sameView(last.Guest, detail) {
			return
		}
		p.declared[f.Path] = f
		p.fact(f)
		if kind == history.DeclaredLeader && p.spec.Elected != nil {
			p.spec.Elected()
		}
	})
}

func sameView(a, b *history.Guest) bool {
	return a == b || a.Data == b.Data && a.Missing == b.Missing && slices.Equal(a.Children, b.Children)
}

// isClient reports whether the process is neither a server nor the probe.
func (p *Process) isClient() bool { return p.spec.Index > 0 }

// fact records a fact about a client, unless the run is over. For the driver.
func (p *Process) fact(f history.Fact) {
	if !p.b.over.Load() && !p.dead.Load() && p.isClient() {
		f.At, f.Client = p.b.k.Now(), p.spec.Index
		p.spec.Log.Fact(f)
	}
}

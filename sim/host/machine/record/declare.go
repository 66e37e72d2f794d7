package record

import (
	"path"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Declarations. The methods of guest.Process with the same names say what each one promises.
type (
	// View is the data that the program believes a node to have.
	View struct{ Path, Data string }
	// ViewMissing says that the program believes that a node does not exist.
	ViewMissing struct{ Path string }
	// ViewChildren is the children that the program believes a node to have, as names or paths, in any order.
	ViewChildren struct {
		Path     string
		Children []string
	}
	// Registered says that the program keeps one ephemeral node at or below Path.
	Registered struct{ Path string }
	// Leading says that the program leads the election at Path. Token is its fencing token, or 0.
	Leading struct {
		Path  string
		Token int64
	}
	// NotLeading says that it no longer does.
	NotLeading struct{ Path string }
	// Retract ends the declarations about Path.
	Retract struct{ Path string }
)

func (v View) apply(r *Recorder) {
	r.declare(history.DeclaredData, v.Path, &history.Guest{Data: history.Abridge([]byte(v.Data))})
}

func (v ViewMissing) apply(r *Recorder) {
	r.declare(history.DeclaredData, v.Path, &history.Guest{Missing: true})
}

func (v ViewChildren) apply(r *Recorder) {
	names := make([]string, len(v.Children))
	for i, child := range v.Children {
		names[i] = path.Base(child)
	}
	slices.Sort(names)
	r.declare(history.DeclaredChildren, v.Path, &history.Guest{Children: names})
}

func (d Registered) apply(r *Recorder) { r.declare(history.DeclaredRegistered, d.Path, nil) }
func (d NotLeading) apply(r *Recorder) { r.declare(history.DeclaredNotLeader, d.Path, nil) }
func (d Retract) apply(r *Recorder)    { r.declare(history.Retracted, d.Path, nil) }

func (d Leading) apply(r *Recorder) {
	var detail *history.Guest
	if d.Token != 0 {
		detail = &history.Guest{Token: d.Token}
	}
	r.declare(history.DeclaredLeader, d.Path, detail)
}

// HasDeclared reports whether this incarnation has made a declaration.
func (r *Recorder) HasDeclared() bool { return len(r.declared) > 0 }

// declare records a declaration, unless it repeats the previous one: many programs declare in a polling loop.
func (r *Recorder) declare(kind history.FactKind, at string, detail *history.Guest) {
	f := history.Fact{Kind: kind, Path: nodePath(at), Guest: detail}
	if last := r.declared[string(f.Path)]; last.Kind == kind && sameView(last.Guest, detail) {
		return
	}
	r.declared[string(f.Path)] = f
	if r.IsClient() || r.cfg.UsesZooKeeper {
		Fact(f).apply(r)
	} else if r.cfg.Client < 0 && r.live() {
		r.cfg.Log.DeclaringServer = r.cfg.Name
	}
	if kind == history.DeclaredLeader && r.cfg.Elected != nil {
		r.cfg.Elected()
	}
}

func nodePath(p string) wire.Path { return wire.Path(path.Clean("/" + p)) }

func sameView(a, b *history.Guest) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Data == b.Data && a.Missing == b.Missing && slices.Equal(a.Children, b.Children)
}

// Lease says that the program is about to request or renew a lease. TTL must be positive.
type Lease struct {
	TTL       time.Duration
	requested clock.Instant // in true time: the program's own clock may be wrong
}

func (l *Lease) apply(r *Recorder) { l.requested = r.cfg.Kernel.Now() }

// LeaseGranted says that the request for a lease succeeded.
type LeaseGranted struct{ Lease *Lease }

func (g LeaseGranted) apply(r *Recorder) {
	Fact{Kind: history.LeaseGranted, Guest: &history.Guest{Since: g.Lease.requested, TTL: g.Lease.TTL}}.apply(r)
}

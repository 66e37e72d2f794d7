package held

import (
	"path"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/wire"
)

// This file decides what has to do with a lock, an election, a barrier or a queue. Only that can be evidence about it.

// BuiltIn is the node in which ZooKeeper keeps its own data.
const BuiltIn wire.Path = "/zookeeper"

func pathOf(name string) wire.Path { return wire.Path(path.Clean("/" + name)) }

// IsAboutNode reports whether a request names a node of the program's.
func IsAboutNode(op *history.Op) bool { return op.Path != "" && !Within(op.Path, BuiltIn) }

// IsMulti reports whether a request is a transaction. The history does not have its paths.
func IsMulti(op *history.Op) bool { return is(op, wire.OpMulti) }

// Declared returns the names about which a process has declared something, as paths.
func (x *Index) Declared(client int) []wire.Path {
	return lazily(&x.declared, x.declaredByClient)[client]
}

// namedSteps are the facts by which a process takes part in a lock, a barrier or a queue.
var namedSteps = []history.FactKind{
	history.AcquireBegan, factkind.DeclaredArrived, factkind.DeclaredEnqueuing, factkind.DeclaredEnqueued, factkind.DeclaredProcessed,
}

func (x *Index) declaredByClient() map[int][]wire.Path {
	names := map[int][]wire.Path{}
	add := func(client int, name string) {
		if p := pathOf(name); !slices.Contains(names[client], p) {
			names[client] = append(names[client], p)
		}
	}
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Kind == history.Acquire || op.Kind == history.Phantom {
			add(op.Client, op.Name)
		}
	}
	for i := range x.Facts {
		if f := &x.Facts[i]; f.Kind.Declares() || slices.Contains(namedSteps, f.Kind) {
			add(f.Client, string(f.Path))
		}
	}
	return names
}

// TakesPart reports whether a process has declared anything under a name.
func (x *Index) TakesPart(client int, name string) bool {
	return slices.Contains(x.Declared(client), pathOf(name))
}

// IsElsewhere reports whether the history shows that a process is occupied with other things than a name and the nodes that
// belong to it. One that shows nothing at all may take part unseen, in a service whose traffic is not decoded.
func (x *Index) IsElsewhere(client int, name string, belongs func(wire.Path) bool) bool {
	if x.TakesPart(client, name) {
		return false
	}
	occupied := len(x.Declared(client)) > 0
	for _, op := range x.Requests(client, 0, Endless) {
		if IsAboutNode(op) && belongs(op.Path) {
			return false
		}
		occupied = occupied || IsAboutNode(op) && !x.GuestServers
	}
	// The paths of a multi are known only from its changes.
	changes := func(t *Transaction) bool {
		return t.Author == client && slices.ContainsFunc(t.Changes, func(c *history.Fact) bool { return belongs(c.Path) })
	}
	return occupied && !slices.ContainsFunc(x.Transactions(), changes)
}

// Site is where the nodes of a declared name are, as far as the history shows.
type Site struct {
	name   wire.Path
	places []Place
	// Known says that some node or request is there. Otherwise the name says nothing about paths.
	Known bool
}

// SiteOf returns the paths that end in a name or lie below it, and the places where its holders had their nodes.
func (x *Index) SiteOf(name string) Site {
	s := Site{name: pathOf(name)}
	for _, h := range x.Holds() {
		if pathOf(h.Name) != s.name || h.Node() == nil {
			continue
		}
		p := placeOf(h, h.Node().Path)
		if !p.queue && h.Permits() > 1 { // the nodes of permits need no numbers
			p.Path, p.queue = p.Path.Parent(), true
		}
		if !slices.Contains(s.places, p) {
			s.places = append(s.places, p)
		}
	}
	s.Known = len(s.places) > 0 || slices.ContainsFunc(x.Nodes(), func(n *Node) bool { return s.Has(n.Path) })
	return s
}

// Has reports whether a path belongs to the site.
func (s Site) Has(p wire.Path) bool {
	if p == "" || p == "/" {
		return p == s.name
	}
	if Within(p, s.name) || isNamed(p, string(s.name)) {
		return true
	}
	return slices.ContainsFunc(s.places, func(place Place) bool { return place.Has(p) || place.Path == p })
}

// Lingering returns the nodes whose programs have returned. A program in the simulator's process keeps its session unless
// it closes its client, as no real one would, and others may rightly wait for such a node.
func (x *Index) Lingering() (all []*Node) {
	for _, n := range x.Nodes() {
		if n.Exists() && x.IsCurrent(n) && x.Process(n.Client).Returned != nil {
			all = append(all, n)
		}
	}
	return all
}

// LingeringAt returns a lingering node that may be in the way of those who wait under a name, or nil. Waiter is one of them, or 0.
func (x *Index) LingeringAt(name string, waiter int) *Node {
	all := x.Lingering()
	if len(all) == 0 || x.BroadWaits {
		return First(all, func(*Node) bool { return true })
	}
	site := x.SiteOf(name)
	return First(all, func(n *Node) bool {
		if site.Has(n.Path) || !site.Known && x.TakesPart(n.Client, name) {
			return true
		}
		return slices.ContainsFunc(x.Processes, func(p *Process) bool {
			waits := p.Returned == nil && (p.Client == waiter || x.TakesPart(p.Client, name))
			return waits && x.looksAt(p, n, site)
		})
	})
}

// looksAt reports whether the requests of a process show that it may wait for a node. Where the site is known, only its latest
// request counts, since it may also follow other nodes, such as those of a group.
func (x *Index) looksAt(p *Process, n *Node, site Site) bool {
	requests := x.Requests(p.Client, p.Born, Endless)
	if site.Known {
		latest := Last(requests, IsAboutNode)
		return latest != nil && latest.Path == n.Path
	}
	return slices.ContainsFunc(requests, func(op *history.Op) bool { return op.Path == n.Path || op.Path == n.Dir() })
}

// MayRestOn reports whether a hold may depend on a session of its process. One whose node is known depends on no session that
// has had no node of that lock or election.
func (x *Index) MayRestOn(h *Hold, id wire.SessionID) bool {
	if h.Node() == nil || h.Node().Session == id {
		return true
	}
	return slices.ContainsFunc(x.Nodes(), func(n *Node) bool {
		return n.Session == id && (n.Dir() == h.Node().Dir() || x.serves(h, n))
	})
}

// KnownLoss is the last part of a signature if a process declared a hold after it had given up the session that was lost.
const KnownLoss = "which the holder knew of"

// GivenUp returns the handshake by which a process had learned, before a position, that a session was over: a server refused
// it, or the process got another after its last message. It returns nil if there is none.
func (x *Index) GivenUp(s *Session, before uint64) *history.Op {
	latest := Last(s.Handshakes, func(op *history.Op) bool { return op.Detail != nil })
	return First(x.Requests(s.Client, s.Opened(), before), func(op *history.Op) bool {
		switch {
		case !IsHandshake(op) || !IsAnswered(op) || op.Return > before:
			return false
		case op.Status == history.Fail:
			return op.Session == s.ID
		case latest == nil || op.Session == s.ID || x.Session(op.Session).Opened() != op.Call:
			return false
		}
		// A connection that is in use gets a reply to a ping after each third of its timeout.
		heard, timeout := s.LastHeard()
		silent := op.Call > latest.Call && op.CallAt > heard && op.CallAt.Sub(heard) >= timeout/2
		return silent || len(s.Closings) > 0 && s.Closings[0].Seq < op.Call
	})
}

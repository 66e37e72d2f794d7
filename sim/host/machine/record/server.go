package record

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Supervisor is the world's side of a process that is a server.
type Supervisor interface {
	Leads(term uint64)
	Follows()
	Exited()
}

// Requests that only a server may make. They panic if Config.Supervisor is nil.
type (
	// Leads says that the server has become the leader, in a term or epoch.
	Leads struct{ Term uint64 }
	// Follows says that the server does not lead.
	Follows struct{}
	// Applied says that the server's state has a hash, after it has applied its log up to an index.
	Applied struct {
		Index uint64
		Hash  string
	}
	// Exited says that the server's program ended while it was meant to run.
	Exited struct{}
)

func (l Leads) apply(r *Recorder) {
	if !r.closed {
		r.cfg.Supervisor.Leads(l.Term)
	}
}

func (Follows) apply(r *Recorder) {
	if !r.closed {
		r.cfg.Supervisor.Follows()
	}
}

func (a Applied) apply(r *Recorder) {
	state := &history.Guest{Index: a.Index, Data: history.Abridge([]byte(a.Hash))}
	Fact{Kind: history.DeclaredApplied, Server: -r.cfg.Client, Guest: state}.apply(r)
}

func (Exited) apply(r *Recorder) {
	if !r.closed {
		r.cfg.Supervisor.Exited()
	}
}

// Owner is the session or lease that owns a node, and the client that holds it. It is zero for a persistent node.
type Owner struct {
	Session int64
	Client  int
}

// NodeChanged reports that a node of the service was created or changed. Declarations are checked against these reports.
type NodeChanged struct {
	Path, Data string
	Owner      Owner
}

// NodeDeleted reports that a node of the service was deleted.
type NodeDeleted struct {
	Path  string
	Owner Owner
}

func (n NodeChanged) apply(r *Recorder) {
	r.reportNode(n.Path, n.Owner, &history.Guest{Data: history.Abridge([]byte(n.Data)), Whole: []byte(n.Data)})
}

func (n NodeDeleted) apply(r *Recorder) {
	r.reportNode(n.Path, n.Owner, &history.Guest{Missing: true, Event: wire.NodeDeleted})
}

// ServiceFact reports a fact of the service as it is, but for its time.
type ServiceFact history.Fact

func (f ServiceFact) apply(r *Recorder) {
	if f.At = r.cfg.Kernel.Now(); f.Path != "" {
		f.Path = nodePath(string(f.Path))
	}
	if !r.closed {
		r.cfg.Log.Fact(history.Fact(f))
	}
}

func (r *Recorder) reportNode(at string, o Owner, detail *history.Guest) {
	if !r.closed {
		r.cfg.Log.Fact(history.Fact{Kind: history.NodeChanged, At: r.cfg.Kernel.Now(), Path: nodePath(at),
			Session: wire.SessionID(o.Session), Client: o.Client, Guest: detail})
	}
}

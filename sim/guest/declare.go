package guest

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// View declares the program's current view of a node's data. The node must have had this data at some time, and once
// the faults are over the latest view must become the node's true state.
//
// A program that has made any declaration keeps Running after the faults, until all declarations are true or the settle time is
// over. Declarations never block, so callbacks may make them. They end with Retract, or when the program returns.
func (p *Process) View(path string, data []byte) {
	p.record(record.View{Path: path, Data: string(data)})
}

// ViewMissing is View for a node that the program believes not to exist. Call it before the first View, so that a
// watcher that never delivers anything is checked too.
func (p *Process) ViewMissing(path string) {
	p.record(record.ViewMissing{Path: path})
}

// ViewChildren is View for the children of a node, as names or whole paths, in any order. A missing node has none.
func (p *Process) ViewChildren(parent string, children []string) {
	p.record(record.ViewChildren{Path: parent, Children: slices.Clone(children)})
}

// Registered declares that the program keeps one ephemeral node at or below path. Once the faults are over it must own
// exactly one there, also if its session has expired meanwhile. See View for what all declarations share.
func (p *Process) Registered(path string) { p.record(record.Registered{Path: path}) }

// Leading declares that the program leads the election, or owns the shard, whose nodes are at or below path. It must call
// NotLeading before it gives up its node, when it loses its node, and before it has been disconnected for a session timeout.
// Like Acquired, it fires the trigger acquire. See View for what all declarations share.
func (p *Process) Leading(path string) { p.record(record.Leading{Path: path}) }

// LeadingWith is Leading for a leader whose writes are fenced, so that it may lead on while it is disconnected. The token must
// grow with each term, as the czxid of its node does.
func (p *Process) LeadingWith(path string, token int64) {
	p.record(record.Leading{Path: path, Token: token})
}

// NotLeading declares that the program was told that it no longer leads, or that it steps down.
func (p *Process) NotLeading(path string) { p.record(record.NotLeading{Path: path}) }

// Retract ends the program's declarations about path. Call it before the program stops watching or deregisters.
func (p *Process) Retract(path string) { p.record(record.Retract{Path: path}) }

// Declares reports whether the program is alive and has made a declaration.
func (p Incarnation) Declares() bool { return p.machine.Record.HasDeclared() && p.Alive() }

// isClient reports whether the process is neither a server nor the probe.
func (p *Process) isClient() bool { return p.spec.Index > 0 }

// Lease records that the program is about to request or renew the lease on which its locks depend: an etcd lease, a
// Kubernetes Lease, a Redis key with an expiry. Call granted if the request succeeds. The service then has to keep the
// lease for ttl, counted from the call of Lease. A second holder within that time is a bug; a later one is a limitation,
// which only fencing removes.
//
// A process has one lease at a time. Neither call blocks, so callbacks and interceptors may make them.
func (p *Process) Lease(ttl time.Duration) (granted func()) {
	if ttl <= 0 {
		panic("guest: " + p.spec.Name + " calls Lease with the ttl " + ttl.String() + "; it must be positive")
	}
	lease := &record.Lease{TTL: ttl}
	p.record(lease)
	return func() { p.record(record.LeaseGranted{Lease: lease}) }
}

// ReportNode records that a node of the service has been created or changed. A service of guests calls it once for
// each change, in order, and declarations such as View are checked against these reports. If a session or lease owns
// the node, session is its number and client is the Index of its holder; otherwise both are 0. It does not block.
func (p *Process) ReportNode(at string, data []byte, session int64, client int) {
	p.record(record.NodeChanged{Path: at, Data: string(data), Owner: record.Owner{Session: session, Client: client}})
}

// ReportDeleted is ReportNode for a deletion. Session and client are those that owned the node.
func (p *Process) ReportDeleted(at string, session int64, client int) {
	p.record(record.NodeDeleted{Path: at, Owner: record.Owner{Session: session, Client: client}})
}

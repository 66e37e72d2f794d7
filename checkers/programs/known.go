package programs

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/wire"
)

// Defect is a known defect of the current release of a client library. Its users cannot fix it, so a run that shows it is
// counted as a threat under the defect's ID, and does not fail unless its history says Strict.
type Defect struct {
	ID   string
	Text string
}

// currentZK is the import path of go-zookeeper/zk.
const currentZK = "github.com/go-zookeeper/zk"

var slowHandshake = Defect{
	ID:   "known defect of go-zookeeper/zk: slow handshake timeout",
	Text: "when a server accepts the connection and then dies, all calls wait for 10 receive timeouts (27 s with a 4 s session) although other servers would answer",
}

var doubleCreate = Defect{
	ID: "known defect of go-zookeeper/zk: protected create makes two nodes",
	Text: "when the connection breaks during CreateProtectedEphemeralSequential, which Lock uses, it may look for its node before the create " +
		"has been applied, and create a second one; the first stays until the session ends",
}

// Under history.Guest.HoldRules, noLocalExpiry and partitionedLeader are bugs of the program. Only older plans count them.
var noLocalExpiry = Defect{
	ID: "known defect of go-zookeeper/zk: no expiry while disconnected",
	Text: "it and its forks report an expired session only after they reconnect, so a leader that is partitioned keeps leading " +
		"unless it steps down on StateDisconnected",
}

var partitionedLeader = Defect{
	ID:   "known defect of many clients: a partitioned leader keeps leading",
	Text: "a client may learn that its session expired only when it reconnects, so a leader must step down when it is disconnected",
}

// partitionDefect is the defect by which a leader that hears nothing from the servers keeps leading. The dials of a real process
// name no library.
func partitionDefect(g *held.Process) Defect {
	if slices.ContainsFunc(g.Dials, func(f *history.Fact) bool { return f.Guest.Library != "" }) {
		return noLocalExpiry
	}
	return partitionedLeader
}

var reauthDeadlock = Defect{
	ID:   "known defect of go-zookeeper/zk: deadlock when credentials cannot be sent again",
	Text: "when the write of the credentials fails after a reconnect, the connection's loop blocks for ever in flushRequests",
}

// deadlockedInReauth reports whether a client of go-zookeeper/zk has reauthDeadlock, and that is to be excused. It then
// breaks nearly every rule about progress, and so may the clients that wait for it.
func (x *run) deadlockedInReauth() bool {
	if len(x.Censuses) == 0 || x.Censuses[0].Guest.Strict {
		return false
	}
	return slices.ContainsFunc(x.Censuses[0].Goroutines, func(f *history.Fact) bool {
		g := f.Guest.Group
		return g.State == "chan send" && g.Top().Function == currentZK+".(*Conn).flushRequests" &&
			slices.ContainsFunc(x.Ops, func(op history.Op) bool { return held.IsAuth(&op) })
	})
}

// KnownDefects returns all of them.
func KnownDefects() []Defect {
	return []Defect{slowHandshake, doubleCreate, noLocalExpiry, reauthDeadlock, partitionedLeader}
}

// protectedName matches a path up to the random id by which a protected create recognizes its node.
var protectedName = regexp.MustCompile(`^.*/_c_[0-9a-f]{32}-`)

// createdTwice reports whether a node is one of several that a single protected create of go-zookeeper/zk has made.
func (x *run) createdTwice(node *history.Fact) bool {
	id := protectedName.FindString(string(node.Path))
	owner := x.Session(node.Session).Client
	if id == "" || !usesCurrentZK(x.Process(owner)) {
		return false
	}
	return x.HoldRules && x.missedParent(owner, id, node.Path.Parent()) || slices.ContainsFunc(x.Facts, func(f history.Fact) bool {
		return f.Kind == history.NodeCreated && f.Session == node.Session && f.Path != node.Path && strings.HasPrefix(string(f.Path), id)
	})
}

// missedParent reports whether a protected create lost its reply, and then looked for its node on a server that did not have
// the parent yet. Lock then creates its second node under another id.
func (x *run) missedParent(client int, id string, parent wire.Path) bool {
	lost := false
	for _, op := range x.Requests(client, 0, checkers.Endless) {
		if held.IsCreate(op) && strings.HasPrefix(string(op.Path), id) {
			lost = op.Status == history.Unknown
		} else if lost && op.Path == parent {
			return held.IsRead(op) && op.Code == wire.NoNode
		}
	}
	return false
}

// onlyCreatedTwice reports whether a single protected create has made all of the nodes.
func (x *run) onlyCreatedTwice(nodes []*history.Fact) bool {
	id := protectedName.FindString(string(nodes[0].Path))
	return x.createdTwice(nodes[0]) && !slices.ContainsFunc(nodes, func(n *history.Fact) bool { return !strings.HasPrefix(string(n.Path), id) })
}

func usesCurrentZK(g *held.Process) bool {
	return slices.ContainsFunc(g.Dials, func(f *history.Fact) bool { return f.Guest.Library == currentZK })
}

// waitsInCurrentZK reports whether go-zookeeper/zk is in a handshake for the client of a stuck goroutine, or has just left a slow one.
// Up to v1.0.2 a call waited in a plain receive, which Close does not end. That is another defect, and an upgrade fixes it.
func (x *run) waitsInCurrentZK(client *held.Process, c *held.Census, stuck *history.Fact) bool {
	if g := stuck.Guest.Group; g.Top().Function == currentZK+".(*Conn).request" && g.State != "select" {
		return false
	}
	if usesCurrentZK(client) && x.slowHandshakeJustEnded(client, c) != nil {
		return true
	}
	return slices.ContainsFunc(c.Goroutines, func(f *history.Fact) bool {
		return (f.Client == stuck.Client || f.Client == 0) && f.Guest.Group.Top().Function == currentZK+".(*Conn).authenticate"
	})
}

// delayedByHandshake reports whether a long handshake of go-zookeeper/zk lasted into the second half of a settle time.
func (x *run) delayedByHandshake(g *held.Process, settled *history.Fact) bool {
	return usesCurrentZK(g) && slices.ContainsFunc(x.SentBy(g, settled.Seq), func(op *history.Op) bool {
		until := settled.At
		if checkers.End(op) < settled.Seq {
			until = op.ReturnAt
		}
		return held.IsHandshake(op) && until >= midpoint(settled) && until.Sub(op.CallAt) > held.Recently
	})
}

package programs

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// cause is what a hanging ZooKeeper client waits for, as far as its traffic shows. The zero value is unknown.
type cause struct {
	shape    string // the last part of the signature
	text     string
	evidence []uint64
	node     wire.Path // behind which it waits
}

func because(shape, text string, evidence ...uint64) cause {
	return cause{shape: shape, text: text, evidence: evidence}
}

// The causes that known defects have.
const (
	unansweredHandshake = "the handshake is not answered"
	lostReply           = "behind a node whose create reply was lost"
	createdTwice        = lostReply + outcome.Finer + "a protected create made two nodes"
)

func (x *run) causeOfHang(g *held.Process, c *held.Census) cause {
	dial := held.Last(g.Dials, func(f *history.Fact) bool { return f.Guest.ZooKeeper && f.Seq < c.Seq })
	if dial == nil {
		return cause{}
	}
	requests := x.SentBy(g, c.Seq)
	hello, slow := held.Last(requests, held.IsHandshake), x.slowHandshakeJustEnded(g, c)
	switch {
	case slow != nil:
		return because(unansweredHandshake, fmt.Sprintf("its handshake of %s was not answered, and it waited until %s", slow.CallAt, slow.ReturnAt), slow.Call)
	case hello != nil && checkers.End(hello) > c.Seq && c.At.Sub(hello.CallAt) > held.ReplyTime:
		return because(unansweredHandshake, fmt.Sprintf("%s has not answered its handshake of %s", dial.Guest.Address, hello.CallAt), hello.Call)
	case c.At.Sub(dial.At) < held.Recently && (dial.Guest.Error != "" || hello == nil || hello.Status != history.OK):
		return because("the client cannot reconnect", "its client keeps failing to connect", dial.Seq)
	case slices.ContainsFunc(c.Connections, func(f *history.Fact) bool { return f.Client == g.Client && f.Guest.ZooKeeper }):
		return x.causeInWatch(g, c)
	case hello == nil:
	default:
		if bye := held.Last(requests, held.IsClose); bye != nil && bye.Call > hello.Call && bye.Status == history.OK {
			return because("after the session was closed", fmt.Sprintf("it closed its session at %s", bye.CallAt), bye.Call)
		}
	}
	return because("after the client stopped reconnecting", fmt.Sprintf("its client has no connection, and last dialed at %s", dial.At), dial.Seq)
}

// slowHandshakeJustEnded returns a long handshake that failed so shortly before the census that the program could not have finished
// since, or nil. TCP keep-alive ends the wait for a server that has restarted.
func (x *run) slowHandshakeJustEnded(g *held.Process, c *held.Census) *history.Op {
	return held.Last(x.SentBy(g, c.Seq), func(op *history.Op) bool {
		return held.IsHandshake(op) && op.Status == history.Unknown && checkers.End(op) < c.Seq &&
			op.ReturnAt.Sub(op.CallAt) > held.Recently && c.At.Sub(op.ReturnAt) < held.Recently
	})
}

// causeInWatch explains the hang of a connected client that has a watch which never fired.
func (x *run) causeInWatch(g *held.Process, c *held.Census) cause {
	nodes := x.ephemeralsAt(c.Seq)
	watch := x.awaitedWatch(g, nodes, c)
	if watch == nil {
		return cause{}
	}
	if nodes[watch.Path] != nil {
		return x.causeInQueue(watch, nodes, c)
	}
	why := because("on a watch that never fires", fmt.Sprintf("its watch of %s, set at %s, has not fired", watch.Path, watch.ReturnAt), watch.Call)
	gone := held.Last(x.Nodes(), func(n *held.Node) bool { return n.Path == watch.Path && n.Deleted < watch.Return })
	if gone != nil && watch.Code == wire.NoNode {
		why.shape, why.evidence = "on a watch of a node that was already deleted", append(why.evidence, gone.Deleted)
		why.text = fmt.Sprintf("it watches %s since %s, but that was deleted at %s", watch.Path, watch.ReturnAt, x.TimeOf(gone.Deleted))
	}
	return why
}

// causeInQueue follows the clients that watch each other's ephemeral nodes, and blames the oldest node on the way.
func (x *run) causeInQueue(watch *history.Op, nodes map[wire.Path]*held.Node, c *held.Census) cause {
	head, seen := nodes[watch.Path], map[*held.Node]bool{}
	for next := head; next != nil && !seen[next]; {
		if seen[next] = true; next.Born < head.Born {
			head = next
		}
		w := x.awaitedWatch(x.Process(next.Client), nodes, c)
		if next = nil; w != nil {
			next = nodes[w.Path]
		}
	}
	return x.causeInNode(head, watch, c)
}

// causeInNode says why the owner of the ephemeral node at the head of a queue has left it there.
func (x *run) causeInNode(head *held.Node, watch *history.Op, c *held.Census) cause {
	requests := x.SentBy(x.Process(head.Client), c.Seq)
	created := held.Last(requests, func(op *history.Op) bool {
		return held.IsCreate(op) && op.Status == history.OK && op.Zxid == wire.Zxid(head.Born) && op.Path == head.Path
	})
	lost := held.Last(requests, func(op *history.Op) bool {
		return held.IsCreate(op) && op.Status == history.Unknown && op.Call < head.Created && strings.HasPrefix(string(head.Path), string(op.Path))
	})
	deleted := held.Last(requests, func(op *history.Op) bool {
		return op.Name == wire.OpDelete.String() && op.Path == head.Path && op.Call > head.Created
	})
	why := func(shape, how string, op *history.Op) cause {
		evidence := []uint64{head.Created, watch.Call}
		if op != nil {
			evidence = append(evidence, op.Call)
		}
		return cause{shape, fmt.Sprintf("it waits behind %s, which %s owns and %s", head.Path, who(x, head.Client), how), evidence, head.Path}
	}
	switch {
	case deleted != nil:
		return why("behind a node whose delete failed", "failed to delete at "+deleted.CallAt.String(), deleted)
	case created != nil:
		return why("behind a node that its owner did not delete", "has not deleted it", nil)
	case excuses.CreatedTwice(x.Index, head.Path):
		return why(createdTwice, "created again after it lost the reply", lost)
	}
	return why(lostReply, "never got the reply to its create", lost)
}

// awaitedWatch returns the request whose watch a client most likely waits for, if that has not fired. It is the last one
// about a node, or else the last watch if that is on an ephemeral node: other goroutines may go on polling meanwhile.
func (x *run) awaitedWatch(g *held.Process, ephemerals map[wire.Path]*held.Node, c *held.Census) *history.Op {
	// Curator watches the ensemble's configuration on each connection, and no program waits for that.
	requests := slices.DeleteFunc(x.SentBy(g, c.Seq), func(op *history.Op) bool { return held.Within(op.Path, builtIn) })
	op := held.Last(requests, func(op *history.Op) bool { return op.Path != "" })
	if w := held.Last(requests, func(op *history.Op) bool { return op.Watches }); op != nil && w != nil && ephemerals[w.Path] != nil && w.Session == op.Session {
		op = w
	}
	if op == nil || !op.Watches || !held.IsAnswered(op) || x.NotifiedAfter(op) {
		return nil
	}
	return op
}

// ephemeralsAt returns the ephemeral nodes that exist at a position.
func (x *run) ephemeralsAt(position uint64) map[wire.Path]*held.Node {
	nodes := map[wire.Path]*held.Node{}
	for _, n := range x.Nodes() {
		if n.Created < position && position < n.Deleted {
			nodes[n.Path] = n
		}
	}
	return nodes
}

package reports

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
	"github.com/zoobreak/zoobreak/reports/internal/chain"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// This file follows what is stuck through decoded calls and lines of output. Package cause follows it through ZooKeeper.

// isStall reports whether the finding is that something has not happened, or not in time.
func (n *narrator) isStall() bool {
	return n.isWait() || n.isOutage() && n.index.ZooKeeper || slices.ContainsFunc(n.proof, func(f *history.Fact) bool {
		return isDeadline(f) || f.Kind == history.Blocked || f.Kind == factkind.DeclaredWithin
	})
}

// blames reports whether the culprit of a stall says more than the stacks of a process that hangs. It does if its sign is strong,
// and there is no deadlock.
func (n *narrator) blames() bool {
	hangs := slices.ContainsFunc(n.proof, isHang)
	return n.isStall() && !slices.ContainsFunc(n.dumps, isDeadlock) && (!hangs || n.cause.Culprit().Sign.IsStrong())
}

func isHang(f *history.Fact) bool {
	return f.Guest != nil && f.Guest.Failure != nil && f.Guest.Failure.Kind == history.Hung
}

func isDeadlock(dump *history.Fact) bool {
	return dump.Guest.Group != nil && dump.Guest.Group.State == "deadlock"
}

// stuckItem returns the declaration of the item or deadline that a stall is about, and its id. It is nil if there is none.
func (n *narrator) stuckItem() (_ *history.Fact, id string) {
	for _, f := range n.proof {
		switch {
		case f.Guest == nil || !n.isStall():
		case f.Kind == factkind.DeclaredWithin && f.Guest.Statement != nil:
			return f, f.Guest.Statement.ID
		case f.Kind == factkind.DeclaredEnqueued:
			return f, f.Guest.Data
		}
	}
	return nil, ""
}

// handOver is how long before its declaration an item may have been sent.
const handOver = time.Second

// itemAnchors makes a chain follow the id of a stuck item.
func (n *narrator) itemAnchors() []chain.Anchor {
	declared, id := n.stuckItem()
	if id == "" {
		return nil
	}
	from := declared.At.Add(-handOver)
	return []chain.Anchor{{Process: declared.Client, From: from, Until: from, Value: id}}
}

// lastCarrier returns the last call by which another process than its producer got or moved a stuck item, or nil. That process
// should have moved it next.
func (n *narrator) lastCarrier() (last *protocol.Call) {
	declared, _ := n.stuckItem()
	for _, l := range chain.Follow(n.calls, n.itemAnchors()) {
		moves := l.Reason == chain.Carries && l.From.Process != declared.Client && l.Request.Sent < n.endOfStory()
		if moves && (last == nil || l.Request.Sent > last.Request.Sent) {
			last = l.Call
		}
	}
	return last
}

// afterCarrier returns what the process that had a stuck item last did next.
func (n *narrator) afterCarrier() []event {
	for _, c := range n.calls {
		if n.carrier != nil && c.From == n.carrier.From && c.Request.Sent > n.carrier.Request.Sent && c.Effect != protocol.Routine {
			return withRank(direct, []event{n.callEvent(c, false)})
		}
	}
	return nil
}

// How many lines of output of each kind are offered.
const (
	mentioningLines = 3
	reactingLines   = 2
)

// stallLines returns the last lines in which a program names what is stuck, and the first that the culprit printed after its request.
func (n *narrator) stallLines() []event {
	if !n.isStall() {
		return nil
	}
	names, culprit := n.cause.Items, n.cause.Culprit().Request
	if len(names) == 0 {
		names = n.cause.Nodes
	}
	mentions := n.ownLines(func(e *output.Entry) bool {
		return slices.ContainsFunc(names, func(name string) bool { return cause.HasWord(e.Message(), name) })
	})
	reactions := n.ownLines(func(e *output.Entry) bool {
		first := e.Notes[0]
		if culprit != nil {
			return first.Client == culprit.Client && first.Call > culprit.Call && !e.IsRoutine()
		}
		return n.carrier != nil && first.Client == n.carrier.From.Process && first.CallAt > n.carrier.Request.Sent && !e.IsRoutine()
	})
	return slices.Concat(withRank(direct, tail(mentions, mentioningLines)), withRank(decisive, reactions[:min(len(reactions), reactingLines)]))
}

// loggedFailures returns the lines with a call site in which programs have logged a failure.
func (n *narrator) loggedFailures() (lines []*history.Op) {
	for _, e := range n.entries {
		if first := e.Notes[0]; n.log.Annotations.SiteOf(first.Call) != 0 && !e.IsRoutine() && !n.isOfLibrary(e) {
			lines = append(lines, first)
		}
	}
	return lines
}

// lastNews returns the last kinds of failure that servers began to log before an outage. Those of earlier faults have been overcome,
// and any fault makes servers complain of their connections.
func (n *narrator) lastNews() []event {
	if !n.isOutage() {
		return nil
	}
	return withRank(decisive, tail(n.ownLines(func(e *output.Entry) bool {
		first := e.Notes[0]
		return first.Client < 0 && first.Call > n.index.FirstFault() && !e.IsRoutine() && !e.OfConnection() && slices.Contains(n.unusual, first.Call)
	}), mentioningLines))
}

// ownLines returns the entries that satisfy is, and that no client library has printed. Of those that are alike it keeps the first.
func (n *narrator) ownLines(is func(*output.Entry) bool) (events []event) {
	type statement struct {
		process  int
		template string
	}
	seen := map[statement]bool{}
	for _, e := range n.entries {
		if !is(e) || n.isOfLibrary(e) {
			continue
		}
		if s := (statement{e.Notes[0].Client, e.Template()}); !seen[s] {
			seen[s], events = true, append(events, n.logLine(e.Notes[0]))
		}
	}
	return events
}

package reports

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// maxPlanned is the most requests that a timeline about the servers adds to its evidence. Nearly all shrunk plans have fewer.
const maxPlanned = 14

// plannedOps returns what the clients asked for before the last of the evidence. In a shrunk plan each request is needed
// for the failure. A request is shown where it was sent, so that it comes before what it caused.
func (n *narrator) plannedOps() (events []event) {
	calls := map[int]bool{} // clients whose requests are recorded as calls too
	for i := range n.log.Ops {
		calls[n.log.Ops[i].Client] = calls[n.log.Ops[i].Client] || n.log.Ops[i].Kind == history.Call
	}
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		request := op.Kind == history.Call || op.Kind == history.Operation || op.Kind == history.Wire && !calls[op.Client]
		if request && op.Client != 0 && op.Call < n.to && !n.evidence[op.Call] && !n.routineHandshake(i) {
			events = append(events, event{pos: op.Call, weight: context, op: op, Step: Step{
				At: op.CallAt, Who: ClientName(op.Client), Text: opAction(op), To: target(op), Refused: op.Status == history.Fail}})
		}
	}
	// If there are too many, the last writes stay.
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(writeRank(a.op), writeRank(b.op)) })
	return tail(events, maxPlanned)
}

// routineHandshake reports whether operation i is a client's first handshake, or one that got no reply.
func (n *narrator) routineHandshake(i int) bool {
	op := &n.log.Ops[i]
	answered := func(o history.Op) bool {
		return o.Client == op.Client && o.Name == history.Handshake && (o.Status == history.OK || o.Status == history.Fail)
	}
	return op.Name == history.Handshake && (!answered(*op) || !slices.ContainsFunc(n.log.Ops[:i], answered))
}

func writeRank(op *history.Op) int {
	if code, known := wire.ParseOpCode(op.Name); known && code.IsWrite() && op.Status != history.Fail {
		return 1
	}
	return 0
}

// failedAssertion returns the failed assertion of a server that ended the run, if the finding has no other evidence.
func (n *narrator) failedAssertion() []event {
	end := n.log.End
	if len(n.evidence) > 0 || end == nil || end.Abort == nil || end.Abort.Kind != history.AssertionFailed {
		return nil
	}
	return []event{{pos: n.to, weight: evidence, Step: Step{At: end.At, Who: "a server", Text: "fails an assertion", Contradiction: true}}}
}

// placeFrames notes the evidence that is a packet of no recorded operation, such as a watch event.
func (n *narrator) placeFrames() {
	for i := range n.log.Frames {
		f := &n.log.Frames[i]
		if text := frameText(f); n.evidence[f.Seq] && text != "" {
			n.places, n.clients[f.Client] = append(n.places, f.Seq), true
			n.packets = append(n.packets, event{pos: f.Seq, weight: evidence, Step: Step{At: f.At, Who: ClientName(f.Client), Text: text, Contradiction: true}})
		}
	}
}

// frameText describes a packet with a reserved xid. It returns "" for any other.
func frameText(f *history.Frame) string {
	if len(f.Bytes) < 4 {
		return ""
	}
	xid := int32(binary.BigEndian.Uint32(f.Bytes))
	if xid == wire.XidNotification {
		if e, err := wire.DecodeNotification(f.Bytes); err == nil {
			return fmt.Sprintf("gets the watch event %s %s from server %d", e.Type, name(string(e.Path)), f.Server)
		}
	}
	op, reserved := map[int32]wire.OpCode{wire.XidPing: wire.OpPing, wire.XidAuth: wire.OpAuth, wire.XidSetWatches: wire.OpSetWatches}[xid]
	switch {
	case !reserved:
		return ""
	case f.Way == history.Sent:
		return fmt.Sprintf("sends %s to server %d", op, f.Server)
	}
	return fmt.Sprintf("gets the reply to its %s from server %d", op, f.Server)
}

package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// long is a delay that a reader must be told of.
const long = 100 * time.Millisecond

// ClientName is history.ClientName: "client A" for 1.
func ClientName(n int) string { return history.ClientName(n) }

// name bounds a name that the program under test chose. A path may be longer, because shortNames cuts it where it is like others.
func name(s string) string {
	if strings.HasPrefix(s, "/") && !strings.Contains(s, " ") {
		return clip(s, maxPath)
	}
	return clip(s, maxName)
}

// opRank is that of an operation of a client that the finding is about.
func opRank(op *history.Op) rank {
	switch {
	case op.Kind == history.Wire || op.Kind == history.Call || op.Kind == history.Note:
		return background
	case op.Kind == history.Event && op.Name != sessionExpired, op.Kind == history.Observation && op.Text == "":
		return background
	case isGrant(op) || isRefusedWrite(op):
		return nearby
	case op.Kind == history.EffectWrite:
		return further
	}
	return minor
}

func isGrant(op *history.Op) bool {
	return op.Kind == history.Phantom || op.Kind == history.Acquire && op.Status == history.OK
}

func isRefusedWrite(op *history.Op) bool {
	return op.Kind == history.EffectWrite && op.Status == history.Fail
}

// target is what the client acted on.
func target(op *history.Op) actor.Actor {
	switch op.Kind {
	case history.EffectRead, history.EffectWrite:
		return actor.Actor{Kind: actor.Resource, Name: name(op.Name)}
	case history.Note, history.Event, history.Lost, history.Observation:
		return actor.Actor{}
	}
	return actor.Actor{Kind: actor.Service}
}

func (w wording) opText(op *history.Op) string {
	text := w.action(op)
	switch {
	case w.isWorkloadCall(op):
		text = w.returnText(op)
	case isSimulatorNote(op):
		text = w.simulatorNoteText(op)
	}
	startMatters := op.ReturnAt.Sub(op.CallAt) >= long || w.topic == aboutModel && op.Kind == history.Operation
	if op.Kind != history.Release && op.Return != 0 && startMatters && w.knowsStart(op) {
		text += " (called at " + op.CallAt.String() + ")"
	}
	return text
}

// knowsStart is false for an acquisition that a user's program has declared without declaring its request. The history lets that
// begin where the program's last operation ended, which may be long before.
func (w wording) knowsStart(op *history.Op) bool {
	if op.Kind != history.Acquire || len(w.index.Process(op.Client).Dials) == 0 {
		return true
	}
	var since uint64
	for i := range w.log.Ops {
		if o := &w.log.Ops[i]; o.Kind == history.Acquire && o.Client == op.Client && o.Return < op.Return {
			since = max(since, o.Return)
		}
	}
	return slices.ContainsFunc(w.log.Facts, func(f history.Fact) bool {
		return f.Kind == history.AcquireBegan && f.Client == op.Client && since < f.Seq && f.Seq < op.Return
	})
}

// action is opAction, in the words of the user's model if that has any.
func (w wording) action(op *history.Op) string {
	if text, ok := w.described[op.Call]; ok {
		return "calls " + clip(text, 2*maxName)
	}
	if r := w.log.Annotations.Request(op.Call); r != nil {
		return requestText(op, r.Parts)
	}
	return opAction(op)
}

func opAction(op *history.Op) string {
	switch op.Kind {
	case history.Acquire:
		return acquireText(op)
	case history.Release:
		return ended(op, "releases "+name(op.Name), "fails to release "+name(op.Name))
	case history.EffectRead:
		value := fmt.Sprintf("reads %s = %d (version %d)", counterName(op.Name), op.Value, op.Version)
		if op.Status != history.OK {
			value = "tries to read " + counterName(op.Name)
		}
		return ended(op, value, "fails to read "+counterName(op.Name))
	case history.EffectWrite:
		return writeText(op)
	case history.Phantom:
		return "believes that it acquired " + name(op.Name) + ", but finds that the lock is not its own"
	case history.Note:
		return "logs: " + output.Abridge(op.Name)
	case history.Wire:
		return wireText(op)
	}
	return cmp.Or(customText(op), programText(op))
}

func acquireText(op *history.Op) string {
	if op.Status != history.OK {
		return ended(op, "requests "+name(op.Name), "fails to acquire "+name(op.Name))
	}
	lock := name(op.Name)
	if op.Text == held.Shared {
		lock += " as a reader"
	}
	if op.Token == 0 {
		return "acquires " + lock + " (no token)"
	}
	return fmt.Sprintf("acquires %s (token %#x)", lock, op.Token)
}

func writeText(op *history.Op) string {
	what := fmt.Sprintf("%s = %d", counterName(op.Name), op.Value)
	if op.Token != 0 {
		what += fmt.Sprintf(" with token %#x", op.Token)
	}
	switch {
	case op.Status == history.Fail:
		return "tries to write " + what + ": rejected" + because(op)
	case op.Version == 0:
		return ended(op, "tries to write "+what, "")
	}
	return ended(op, fmt.Sprintf("writes %s (version %d)", what, op.Version), "")
}

func wireText(op *history.Op) string {
	if op.Name == history.Handshake {
		return handshakeText(op)
	}
	asks := "sends " + name(op.Name)
	if op.Path != "" {
		asks += " " + name(string(op.Path))
	}
	if op.Watches {
		asks += " with a watch"
	}
	if op.Return != 0 && op.Status != history.Unknown {
		asks += fmt.Sprintf(": %s (zxid %s)", op.Code, op.Zxid)
	}
	return ended(op, asks, asks)
}

// Unanswered ends the sentence of a pending request. The history of a panic may end just before the answer.
const Unanswered = "; no answer is recorded"

// ended adds to what a client did how it came out.
func ended(op *history.Op, done, failed string) string {
	switch op.Status {
	case history.OK:
		return done
	case history.Fail:
		return failed + because(op)
	case history.Unknown:
		return done + "; outcome unknown" + because(op)
	}
	return done + Unanswered
}

func because(op *history.Op) string {
	if op.Error == "" {
		return ""
	}
	// The built-in client's errors repeat the call and its outcome, which the sentence already has.
	cause := strings.TrimPrefix(op.Error, fmt.Sprintf("client: %s %q: ", op.Name, op.Path))
	if op.Status == history.Unknown {
		cause = strings.TrimSuffix(cause, "; the outcome is unknown")
	}
	return " (" + output.Abridge(cause) + ")"
}

// subject returns who acts in a fact, and the subject of its sentence.
func subject(f *history.Fact) (actor.Actor, string) {
	switch {
	case f.Kind == history.FaultOn || f.Kind == history.FaultOff:
		return actor.Actor{Kind: actor.Faults}, "fault"
	case f.Kind == history.SessionClosing || f.Kind == history.SessionExpired:
		return actor.Actor{Kind: actor.Service}, "the servers"
	case isOfService(f):
		return serviceSubject(f)
	case f.Server > 0:
		return actor.ServerNumber(f.Server), actor.ServerNumber(f.Server).String()
	case f.Client == 0 && (f.Kind == history.TestFailed || f.Kind == history.Blocked || f.Kind == history.Spinning):
		return actor.Actor{}, "a client"
	case f.Kind == factkind.ReadyAgain || f.Kind == factkind.ReadyLate || f.Kind == factkind.NotReadyAgain:
		return actor.Actor{Kind: actor.Service}, "the system"
	case f.Client != 0 || actor.IsOfProcess(f):
		return actor.Process(f.Client), ClientName(f.Client)
	}
	return actor.Actor{Kind: actor.Faults}, "the simulator"
}

func (w wording) plainFactText(f *history.Fact) string {
	if f.Kind == history.ServiceActed && f.Service != nil {
		return serviceText(f)
	}
	switch f.Kind {
	case factkind.ThreadDelayed:
		return "delays a thread"
	case factkind.ReplyLost, factkind.WriteRepeated, factkind.NotResumed:
		return lostReplyText(f)
	case history.NodeCreated:
		return "creates " + name(string(f.Path)) + coordinates(f)
	case history.NodeDeleted:
		return "deletes " + name(string(f.Path)) + coordinates(f)
	case history.ClientStarted:
		return "starts"
	case history.ClientStopped:
		return noted("stops", string(f.Cause))
	case history.VersionStarted:
		return "begins to run its version"
	case factkind.RestAwaited:
		return "stops waiting for the programs to come to rest"
	case factkind.Retired:
		return "is removed, because its new instance has taken over"
	case history.ClientDone:
		return "finishes its program"
	case history.Ready:
		return "finds the system ready: the workload and the faults begin, and the plan's times count from here"
	case history.BackoffBegan:
		return "keeps connections that lost data silent until TCP retransmits; new ones work"
	case history.BackoffEnded:
		return "has no connection left that waits for TCP to retransmit"
	case history.Healed:
		return "ends all faults"
	case history.CoreHealed:
		return "ends all faults on servers " + f.Note + "; the other servers stay faulty"
	}
	if text := cmp.Or(diskText(f), guestText(f), w.serverText(f)); text != "" {
		return text
	}
	return noted(string(f.Kind), f.Note) + coordinates(f)
}

func noted(text, note string) string {
	if note == "" {
		return text
	}
	return text + ": " + output.Abridge(note)
}

func coordinates(f *history.Fact) string {
	s := ""
	if f.Zxid != 0 {
		s += " zxid " + f.Zxid.String()
	}
	if f.Hash != 0 {
		s += fmt.Sprintf(" tree %016x", f.Hash)
	}
	if f.Session != 0 {
		s += " session " + f.Session.String()
	}
	return s
}

// staleBeliefText continues the sentence of a write that was made under a lock whose session or lease had ended.
func (w wording) staleBeliefText(op *history.Op) string {
	if op.Kind != history.EffectWrite {
		return ""
	}
	pos, at := place(op)
	stale := held.Last(w.index.Locks(), func(h *held.Hold) bool {
		return h.Client == op.Client && h.From < pos && pos < h.Until && w.index.LostBy(h, at)
	})
	if stale == nil {
		return ""
	}
	return ", still believing that it holds " + name(stale.Name)
}

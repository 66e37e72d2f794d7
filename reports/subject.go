package reports

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
	"github.com/zoobreak/zoobreak/reports/internal/chain"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// The subject of a violation is the job, value or item that went wrong. This file finds its id, and offers the lines of output and
// the events of a service that name it. Package cause follows it through ZooKeeper, and package chain through decoded calls.

// findSubject returns the id of the subject, or "". Of several values that went wrong it is the first.
func (n *narrator) findSubject(f outcome.Finding) string {
	if len(n.transactions) > 0 { // a cycle is about no single value
		return ""
	}
	var ids []string
	for i := range n.log.Ops {
		if op := &n.log.Ops[i]; n.evidence[op.Call] {
			ids = append(ids, valueOf(op))
		}
	}
	for _, x := range n.proof {
		ids = append(ids, cause.ItemOf(x))
	}
	if i := slices.IndexFunc(ids, func(id string) bool { return len(id) >= cause.ShortestID }); i >= 0 {
		return ids[i]
	}
	return n.firstStored(chain.Mentions(n.complaint(f)))
}

// valueOf returns the value that an operation of a workload writes, or the job that it declares done.
func valueOf(op *history.Op) (value string) {
	if opname.Is(op, opname.Done) && op.Args.Decode(&value) == nil {
		return value
	}
	return opname.Written(op)
}

// complaint returns what the user's own check or program has said about the violation.
func (n *narrator) complaint(f outcome.Finding) string {
	if f.Property != nil {
		return f.Property.Message
	}
	for _, x := range slices.Backward(n.proof) {
		if x.Guest != nil && x.Guest.Failure != nil && !isHang(x) {
			return n.said(x)
		}
	}
	return ""
}

// firstStored returns the first word that a few writes have, or "". One that many have names nothing in particular.
func (n *narrator) firstStored(words []string) string {
	const common = 12
	for _, word := range words {
		writes := 0
		for _, c := range n.calls {
			if c.Effect == protocol.Writes && !c.Failed && c.From.Process != 0 && cause.HasWord(c.Request.Text, word) {
				writes++
			}
		}
		for _, t := range n.index.Transactions() {
			if slices.ContainsFunc(t.Changes, func(x *history.Fact) bool { return cause.HasWord(string(x.Path), word) }) {
				writes++
			}
		}
		if 0 < writes && writes <= common {
			return word
		}
	}
	return ""
}

// How many mentions of each kind are part of a subject's course.
const (
	lastMentions     = 2
	troubledMentions = 2
)

// mentions returns the last lines of output that name the subject, the first of those that report trouble, and the last events
// of a custom service on its keys. A line that only repeats the complaint of the evidence is none of them.
func (n *narrator) mentions() []event {
	if n.subject == "" {
		return nil
	}
	names := func(e *output.Entry) bool {
		isEcho := n.topic == aboutProgram && n.endOfStory().Sub(e.Notes[0].CallAt) < long && !e.IsRoutine()
		return !isEcho && cause.HasWord(e.Message(), n.subject)
	}
	troubles := n.ownLines(func(e *output.Entry) bool { return !e.IsRoutine() && names(e) })
	var served []event
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.Service != nil && f.Seq <= n.to && !repeats(f) && cause.HasWord(string(f.Path), n.subject) {
			served = append(served, n.factEvent(f, course))
		}
	}
	lines := slices.Concat(troubles[:min(len(troubles), troubledMentions)], tail(n.ownLines(names), lastMentions))
	return append(withRank(course, lines), tail(served, 2*lastMentions)...)
}

// aroundSubject completes the course of the subject with what befell the process that handled it last, and puts aside the other
// operations of a workload. The tenth lost value went the way of the first.
func (n *narrator) aroundSubject(events []event) []event {
	if n.subject == "" {
		return events
	}
	var last *event
	for i := range events {
		switch e := &events[i]; {
		case e.op != nil && n.isOtherValue(e.op):
			e.rank, e.Contradiction = max(e.rank, aside), false
		case e.rank == course && e.process() != 0 && cause.HasWord(e.Text+" "+e.Remark, n.subject) && (last == nil || e.At > last.At):
			last = e
		}
	}
	if last == nil {
		return events
	}
	return merged(events, n.afterHandling(last.process(), last.At))
}

// isOtherValue reports whether an operation is one more of several writes that are lost.
func (n *narrator) isOtherValue(op *history.Op) bool {
	if value := valueOf(op); !n.evidence[op.Call] || value == "" || value == n.subject {
		return false
	}
	return n.hasFinalRead()
}

func (n *narrator) hasFinalRead() bool {
	return slices.ContainsFunc(n.log.Ops, func(op history.Op) bool { return n.evidence[op.Call] && opname.Is(&op, opname.FinalRead) })
}

// process returns the one that made a request or a call, or printed a line. It is 0 for any other event.
func (e *event) process() int {
	switch {
	case e.op != nil:
		return e.op.Client
	case e.call != nil:
		return e.call.From.Process
	}
	return 0
}

// afterHandling returns what may have kept a process from going on with the subject after an instant: the first fault that hit it,
// its first complaint, and a wait that never ended.
func (n *narrator) afterHandling(process int, at clock.Instant) (events []event) {
	soon := func(t clock.Instant) bool { return at <= t && t.Sub(at) <= held.Reaction }
	for _, f := range n.index.Faults() {
		if f.Hits(process) && f.On.Seq <= n.to && (soon(f.On.At) || f.On.At < at && at <= f.End()) {
			events = append(events, n.factEvent(f.On, course))
			break
		}
	}
	complaints := n.ownLines(func(e *output.Entry) bool {
		return e.Notes[0].Client == process && soon(e.Notes[0].CallAt) && !e.IsRoutine()
	})
	events = append(events, withRank(decisive, complaints[:min(len(complaints), 1)])...)
	if a := n.log.Annotations; a != nil && !n.isStall() { // a stall has its sleeps from package cause
		for i := range a.Sleeps {
			if s := &a.Sleeps[i]; s.Client == process && !s.Ended && soon(s.From) && s.Until >= n.endOfStory() && n.endOfStory().Sub(s.From) > held.RetryGap {
				return append(events, n.causeEvent(cause.Step{Event: cause.Event{Sleep: s}, Needed: true}))
			}
		}
	}
	return events
}

// isOfSibling reports whether a request is about another thing of the subject's kind, such as the next order.
func isOfSibling(request, subject string) bool {
	return !cause.HasWord(request, subject) && namesSibling(request, subject)
}

// linkRank ranks the call at an index of a chain. The calls that carry the subject, and those that conflict with them, are its
// course. How a check has read the result adds nothing to that.
func (n *narrator) linkRank(index int, l *chain.Link) rank {
	switch {
	case n.subject == "" || l.Of != "" && l.Of != n.subject && !n.hasFinalRead():
	case l.Of != "" && l.Of != n.subject, l.Value == "" && l.Reason != chain.Own && isOfSibling(l.Request.Text, n.subject):
		return aside
	case l.Of == "" && n.hasFinalRead():
		return aside
	case l.Reason == chain.Own && l.From.Process == 0 && n.topic == aboutProgram:
		return context
	case l.Value != "" && l.Reason <= chain.Carries, l.Reason == chain.Conflicts:
		return course
	}
	if index < maxChain {
		return decisive
	}
	return nearby
}

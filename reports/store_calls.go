package reports

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
	"github.com/zoobreak/zoobreak/reports/internal/chain"
)

// Package chain goes back from the evidence, so it misses a call that names nothing of it. This file goes forward from the faults
// and from the key that holds a stuck item.

// withStoreCalls adds those calls to the events of a finding about a user's program.
func (n *narrator) withStoreCalls(events []event) []event {
	if n.topic != aboutProgram {
		return events
	}
	calls := slices.DeleteFunc(slices.Clone(n.calls), func(c *protocol.Call) bool {
		return len(c.Objects) == 0 || c.From.Process == 0 || c.Request.Sent >= n.endOfStory()
	})
	var more []event
	var things []string
	if len(n.cause.Items) > 0 {
		things = slices.Concat(n.cause.Items, n.cause.Nodes)
	}
	if holder := n.holderOfItem(calls); holder != nil {
		more, things = n.consumption(holder, calls), append(things, objectNames(holder)...)
	}
	if faults := n.index.Faults(); len(faults) <= fewFaults {
		if w := n.unfinishedWrite(calls); w != nil && n.subject == "" {
			things = chain.Identifiers(strings.Join(objectNames(w), " "))
			more = append(n.courseOfWrite(w, calls), n.requestsAround(w, things)...)
		}
		more = slices.Concat(more, n.workOfVictims(events), n.reactions(calls), n.mentionOfLostNode(calls))
	}
	if n.isStall() {
		demoteSiblings(events, things)
	}
	return merged(events, withRank(course, slices.DeleteFunc(more, func(e event) bool { return e.pos > n.to })))
}

// isCutOff reports whether a call failed or got no reply, under a fault that may have reached one of its two hosts.
func (n *narrator) isCutOff(c *protocol.Call) bool {
	if c.OneWay || isAnswered(c) {
		return false
	}
	return slices.ContainsFunc(n.index.Faults(), func(f held.Fault) bool {
		reaches := len(f.Hit) == 0 || f.Hits(c.From.Process) || f.Hits(c.To.Process)
		return reaches && f.On.At.Sub(c.Request.Sent) <= held.Reaction && c.Request.Sent.Sub(f.End()) <= held.Reaction
	})
}

func isAnswered(c *protocol.Call) bool {
	return !c.Failed && c.Reply != nil && c.Reply.Arrived != clock.Never
}

// command returns the first word of a request, such as LPUSH, UPDATE or POST.
func command(c *protocol.Call) string {
	word, _, _ := strings.Cut(c.Request.Text, " ")
	return word
}

func objectNames(c *protocol.Call) (names []string) {
	for _, o := range c.Objects {
		names = append(names, o.Name)
	}
	return names
}

func shareObject(a, b *protocol.Call) bool {
	return a.To == b.To && slices.ContainsFunc(a.Objects, func(o protocol.Object) bool { return slices.ContainsFunc(b.Objects, o.Overlaps) })
}

// holderOfItem returns the write that put a stuck item into a key, if no other process is known to have got it since. Otherwise it
// returns nil.
func (n *narrator) holderOfItem(calls []*protocol.Call) *protocol.Call {
	if _, id := n.stuckItem(); id == "" || n.carrier != nil {
		return nil
	}
	return held.Last(calls, func(c *protocol.Call) bool {
		return c.Effect == protocol.Writes && cause.HasWord(c.Request.Text, n.subject)
	})
}

// consumption returns what the consumers of a key did about an item in it: the first write that may have taken it without a reply,
// and the next call that got one. If none has, it returns their last call. A call with the command that put the item is a producer's.
func (n *narrator) consumption(put *protocol.Call, calls []*protocol.Call) (events []event) {
	consumes := func(c *protocol.Call) bool { return shareObject(c, put) && command(c) != command(put) }
	since := put.Request.Arrived
	if take := held.First(calls, func(c *protocol.Call) bool {
		return consumes(c) && c.Effect == protocol.Writes && since <= c.Request.Arrived && c.Request.Arrived != clock.Never && n.isCutOff(c)
	}); take != nil {
		events, since = append(events, n.remarkedCall(take, "may have taken "+name(n.subject))), take.Request.Arrived
	}
	if next := held.First(calls, func(c *protocol.Call) bool { return consumes(c) && isAnswered(c) && c.Request.Sent > since }); next != nil {
		return append(events, n.callEvent(next, false))
	}
	if last := held.Last(calls, consumes); last != nil {
		events = append(events, n.remarkedCall(last, "the last call that consumes "+name(put.Objects[0].Name)))
	}
	return events
}

func (n *narrator) remarkedCall(c *protocol.Call, remark string) event {
	e := n.callEvent(c, false)
	e.Remark = remark
	return e
}

// repeatOf returns the call by which a process made a request again, with success, or nil.
func repeatOf(lost *protocol.Call, calls []*protocol.Call) *protocol.Call {
	return held.First(calls, func(c *protocol.Call) bool {
		return c.Request.Sent > lost.Request.Sent && c.From == lost.From && c.Request.Text == lost.Request.Text && isAnswered(c)
	})
}

// unfinishedWrite returns the first write that a fault cut off, and that may not have taken effect exactly once, or nil. That
// leaves out only one which never arrived and was repeated.
func (n *narrator) unfinishedWrite(calls []*protocol.Call) *protocol.Call {
	return held.First(calls, func(c *protocol.Call) bool {
		return c.Effect == protocol.Writes && n.isCutOff(c) && (c.Request.Arrived != clock.Never || repeatOf(c, calls) == nil)
	})
}

// courseOfWrite returns an unfinished write with its repeat, or else with the last read of what it was to change.
func (n *narrator) courseOfWrite(w *protocol.Call, calls []*protocol.Call) []event {
	if again := repeatOf(w, calls); again != nil {
		return []event{n.callEvent(w, false), n.remarkedCall(again, "repeats it")}
	}
	events := []event{n.remarkedCall(w, "never repeated")}
	if read := held.Last(calls, func(c *protocol.Call) bool {
		return c.Effect == protocol.Reads && c.Request.Sent > w.Request.Sent && isAnswered(c) && shareObject(c, w)
	}); read != nil {
		events = append(events, n.callEvent(read, false))
	}
	return events
}

// requestsAround returns what the process of a call did in ZooKeeper about the same things: its last request before the call, and
// the last of the first few after it.
func (n *narrator) requestsAround(c *protocol.Call, things []string) (events []event) {
	var before, after *history.Op
	for _, op := range n.requestsBetween(0, n.to) {
		switch {
		case op.Client != c.From.Process || !hasAnyWord(string(op.Path), things):
		case op.CallAt < c.Request.Sent:
			before = op
		case after == nil || op.CallAt.Sub(after.ReturnAt) <= held.Prompt && held.IsRead(after):
			after = op
		}
	}
	if before != nil { // its reply may share an instant with the call, and would then follow it
		e := n.logLine(before)
		e.pos, e.At = before.Call, before.CallAt
		events = append(events, e)
	}
	if after != nil {
		events = append(events, n.logLine(after))
	}
	return events
}

func hasAnyWord(text string, words []string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return cause.HasWord(text, w) })
}

// workOfVictims returns, of the calls that lead to the violation, those from the last that a process made just before a fault hit
// it to its first after that, which may still rest on the earlier result. The next write of a rival completes them.
func (n *narrator) workOfVictims(told []event) (events []event) {
	const most = 4
	calls := slices.DeleteFunc(slices.Clone(told), func(e event) bool { return e.call == nil || e.rank > nearby })
	sorting.Stable(calls, func(a, b event) int { return cmp.Compare(a.At, b.At) })
	for _, f := range n.index.Faults() {
		from, to := -1, -1
		for i, e := range calls {
			switch {
			case !f.Hits(e.process()):
			case e.At <= f.On.At && f.On.At.Sub(e.At) <= held.Reaction:
				from, to = i, i
			case from >= 0 && to == from && e.At.Sub(f.End()) <= held.Reaction:
				to = i
			}
		}
		if from < 0 {
			continue
		}
		events = append(append(events, calls[from]), tail(calls[from+1:to+1], most-1)...)
		conflicts := func(e event) bool {
			return e.call.Effect == protocol.Writes && !f.Hits(e.process()) && shareObject(e.call, calls[to].call)
		}
		if i := slices.IndexFunc(calls[to+1:], conflicts); i >= 0 {
			events = append(events, calls[to+1+i])
		}
	}
	return events
}

// reactions returns the first call of each process soon after the last fault that is no part of the run's routine, as that of a
// takeover or a recovery is not.
func (n *narrator) reactions(calls []*protocol.Call) (events []event) {
	const rare, share, most = 4, 5, 2 // at most 4 calls, and a fifth of all
	faults := slices.DeleteFunc(slices.Clone(n.index.Faults()), func(f held.Fault) bool { return f.On.Seq > n.to })
	if len(faults) == 0 {
		return nil
	}
	f, counts, seen := faults[len(faults)-1], map[string]int{}, map[int]bool{}
	for _, c := range calls {
		counts[command(c)]++
	}
	for _, c := range calls {
		isSoon := f.On.At <= c.Request.Sent && c.Request.Sent.Sub(f.End()) <= held.RetryGap
		if count := counts[command(c)]; isSoon && isAnswered(c) && count <= min(rare, len(calls)/share) && !seen[c.From.Process] {
			seen[c.From.Process], events = true, append(events, n.callEvent(c, false))
		}
	}
	return events[:min(len(events), most)]
}

// mentionOfLostNode returns the last reply in which a store still names an ephemeral node, well after its session has expired.
func (n *narrator) mentionOfLostNode(calls []*protocol.Call) []event {
	for _, node := range slices.Backward(n.index.Nodes()) {
		expiry := n.index.Session(node.Session).Expired
		if node.Removal != held.WithSession || expiry == nil || node.Deleted > n.to {
			continue
		}
		isReplaced := slices.ContainsFunc(n.index.Nodes(), func(o *held.Node) bool { return o.Path == node.Path && o.Created > node.Created })
		ids := chain.Identifiers(path.Base(string(node.Path)))
		if c := held.Last(calls, func(c *protocol.Call) bool {
			return !isReplaced && isAnswered(c) && c.Request.Sent.Sub(expiry.At) > held.Reaction && hasAnyWord(c.Reply.Text, ids)
		}); c != nil {
			return []event{n.remarkedCall(c, "names the node of "+n.log.HostName(node.Client)+"'s expired session")}
		}
	}
	return nil
}

// demoteSiblings puts aside the requests and calls that are only about others of the same kind as some things: job7 for job4.
func demoteSiblings(events []event, things []string) {
	for i := range events {
		e := &events[i]
		isRequest := e.call != nil || e.op != nil && e.op.Kind == history.Wire
		if isRequest && e.rank > course && !hasAnyWord(e.Text, things) && slices.ContainsFunc(things, func(t string) bool { return namesSibling(e.Text, t) }) {
			e.rank = max(e.rank, aside)
		}
	}
}

// namesSibling reports whether a text has a name that begins as a thing's does, up to a digit.
func namesSibling(text, thing string) bool {
	digit := strings.IndexFunc(thing, unicode.IsDigit)
	if digit <= 0 {
		return false
	}
	return slices.ContainsFunc(strings.Split(text, thing[:digit])[1:], func(rest string) bool { return strings.IndexFunc(rest, unicode.IsDigit) == 0 })
}

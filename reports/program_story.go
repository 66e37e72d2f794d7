package reports

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
)

// causeRanks has the rank for each cause.Step.Rank. Steps beyond them are left out.
var causeRanks = []rank{decisive, direct, indirect, nearby, further, aside, remote}

// seeksCause reports whether the finding is about a user's program, or about a service that keeps its state in ZooKeeper.
func (n *narrator) seeksCause() bool {
	return n.topic == aboutProgram || n.topic == aboutOwnLock || n.custom && n.index.ZooKeeper && n.topic != aboutObserved
}

// withCauses adds what package cause chooses to the events of a finding about a user's program. A step that they have
// already is told as cause has it, and stays evidence. A property cites the writers of all that it read, which need have no
// part in its failure, so those keep only their rank.
func (n *narrator) withCauses(events []event, property *recorded.Violation) []event {
	for _, s := range n.cause.Steps {
		isOtherOperation := n.topic == aboutWorkload && s.Op != nil && s.Op.Kind == history.Operation && !n.evidence[s.Op.Call]
		if s.Rank >= len(causeRanks) || isOtherOperation {
			continue
		}
		e := n.causeEvent(s)
		events = slices.DeleteFunc(events, func(old event) bool {
			same := n.tellsSame(old, s)
			onlyRead := property != nil && s.Commit != nil && old.pos < n.to
			if same && old.rank < min(e.rank, context) && !onlyRead {
				e.rank, e.Contradiction = old.rank, old.Contradiction
			}
			return same
		})
		events = append(events, e)
	}
	for i := range events {
		n.rankByCause(&events[i])
	}
	n.foldIntoExpiries(events)
	return events
}

// foldIntoExpiries lets the step of an expiry, which names the nodes that it deletes, stand for a server's report of such a
// deletion. The one that breaks the rule stays.
func (n *narrator) foldIntoExpiries(events []event) {
	for _, s := range n.cause.Steps {
		for i, e := range events {
			f := n.factOf(e)
			if f == nil || f.Kind != history.NodeChanged || e.pos == n.to || !slices.Contains(s.LostNodes, string(f.Path)) || f.Session != s.Fact.Session {
				continue
			}
			if j := slices.IndexFunc(events, func(o event) bool { return n.factOf(o) == s.Fact }); j >= 0 && f.Seq > s.Fact.Seq {
				events[j].rank, events[i].rank = min(events[j].rank, max(e.rank, course)), aside
			}
		}
	}
}

// rankByCause ranks a fault by whom it hit, and puts aside the facts that the steps of a cause tell better.
func (n *narrator) rankByCause(e *event) {
	f := n.factOf(*e)
	switch {
	case f == nil || e.Contradiction:
	case slices.Contains(n.cause.Holds, f):
		e.rank, e.Text, e.Stack = surplus, delayText(n.log, f), n.log.Annotations.SiteOf(f.Hosts.Race.Held.Position)
	case f.Kind == history.FaultOn && describesRace(f):
		e.rank, e.endsAt, e.Stack = surplus, 0, n.log.Annotations.SiteOf(f.Hosts.Race.Held.Position)
		if f.Hosts.Race.Rival.Op == "" {
			e.rank = aside
		}
	case f.Kind == history.FaultOn:
		e.rank = rankOfHit(processesOf(f.Hosts), n.cause.Processes)
	case f.Kind == history.SessionClosing && !slices.ContainsFunc(n.cause.Steps, func(s cause.Step) bool { return n.tellsSame(*e, s) }):
		if n.index.Session(f.Session).Expired == nil {
			e.rank = aside
		}
	case f.Kind == history.StackPrinted && n.blames() && !slices.ContainsFunc(n.proof, isHang) && len(culpritCalls(n.log.Annotations, n.cause.Culprit())) > 0:
		e.rank = aside
	}
}

// rankOfHit puts a fault of an involved process before one of the servers, and that before one of another client.
func rankOfHit(hit, involved []int) rank {
	switch {
	case slices.ContainsFunc(hit, func(p int) bool { return slices.Contains(involved, p) }):
		return surplus
	case len(hit) == 0 || hit[0] < 0:
		return context
	}
	return nearby
}

func (n *narrator) violation(f outcome.Finding) cause.Violation {
	v := cause.Violation{Facts: n.proof, Until: n.to, At: n.endOfStory(), Calls: n.peerCalls, Clients: sorting.Keys(n.clients)}
	v.Stalled, v.Named, v.Complaints = n.isStall(), n.opAt(f.Cause), n.loggedFailures()
	v.Hangs, v.Subject = slices.ContainsFunc(n.proof, isHang), n.subject
	for i := range n.log.Ops {
		if op := &n.log.Ops[i]; n.evidence[op.Call] {
			v.Ops = append(v.Ops, op)
		}
	}
	if len(v.Clients) == 0 && !slices.ContainsFunc(n.proof, func(f *history.Fact) bool { return f.Path != "" }) {
		for _, p := range n.index.Processes { // it may be any of them
			v.Clients = append(v.Clients, p.Client)
		}
	}
	for server := 1; server <= len(n.serverRoles) && n.topic != aboutProgram && n.topic != aboutOwnLock; server++ {
		if p := history.ServerAsClient(server); n.isClient(p) { // the evidence is only what its own clients saw
			v.Clients = append(v.Clients, p)
		}
	}
	if p := f.Property; p != nil {
		v.Clients, v.Reads, v.Onset = nil, p.Reads, p.Onset
	}
	return v
}

// tellsSame reports whether an event is a step of a cause, or a server's report of it.
func (n *narrator) tellsSame(e event, s cause.Step) bool {
	f := n.factOf(e)
	switch {
	case e.op != nil || f == nil:
		return e.op != nil && e.op == s.Op
	case s.Commit != nil:
		return f.Zxid == s.Commit.Zxid && (f.Path != "" || f.Kind == history.Applied)
	case s.Fact != nil && s.Fact.Kind == history.SessionExpired:
		return f.Session == s.Fact.Session && (f.Kind == history.SessionExpired || f.Kind == history.SessionClosing)
	}
	return f == s.Fact
}

func (n *narrator) causeEvent(s cause.Step) (e event) {
	switch {
	case s.Sleep != nil:
		after := max(s.Sleep.After, n.positionBeforeInstant(s.Sleep.From))
		e = event{pos: after, between: true, Step: n.words.sleepStep(s.Sleep)}
	case s.Call != nil:
		e = n.peerCallEvent(s.Call)
	case s.Fact != nil:
		e = event{pos: s.Fact.Seq, Step: n.words.factStep(s.Fact)}
		e.Text += lostNodesText(s.LostNodes) + lostWatchesText(s.LostWatches)
	default:
		e = n.requestEvent(s)
	}
	e.rank = causeRanks[s.Rank]
	if s.Needed {
		e.rank = course
	}
	return e
}

// requestEvent places a write where it was committed, and a read before any change that it missed. A request that is
// still under way at the violation stands where it was sent, without its result, which may be of a later state.
func (n *narrator) requestEvent(s cause.Step) event {
	op := s.Op
	e, request := n.logLine(op), n.log.Annotations.Request(op.Call)
	switch {
	case s.Commit != nil:
		e.pos, e.At, e.Text = s.Commit.Seq, s.Commit.At, n.words.committedText(op, s.Commit)
		return e
	case s.LateCommit != nil:
		e.Text = "sends " + askedText(op, request.Parts) + ": it takes effect only after the violation"
	case s.Overtaken:
		e.Text = n.words.action(op)
	case e.pos <= n.to:
		return e
	case request != nil && op.Status != history.Unknown:
		e.Text, e.Refused = "sends "+askedText(op, request.Parts)+": the reply comes only after the violation", false
	default:
		e.Text = n.words.action(op)
	}
	e.pos, e.At = op.Call, op.CallAt
	return e
}

// peerCallEvent places a request after the records of its instant, and a message that a stream delivers before them.
func (n *narrator) peerCallEvent(c *recorded.Call) event {
	e := event{pos: n.positionBeforeInstant(c.Sent + 1), between: true, rank: context, Step: n.words.callStep(c)}
	if c.OneWay {
		e.pos = n.positionBeforeInstant(c.Sent)
	}
	return e
}

// callsOfEvidence returns the last call that a process made for each operation that is evidence, and the first that its
// receiver made meanwhile.
func (n *narrator) callsOfEvidence() (events []event) {
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		if !n.evidence[op.Call] {
			continue
		}
		var made, passedOn *recorded.Call
		for j := range n.peerCalls {
			switch c := &n.peerCalls[j]; {
			case c.Sent < op.CallAt || op.Return != 0 && c.Sent >= op.ReturnAt:
			case c.From == op.Client:
				made, passedOn = c, nil
			case made != nil && passedOn == nil && c.From == made.To && !c.OneWay:
				passedOn = c
			}
		}
		for _, c := range []*recorded.Call{made, passedOn} {
			if c != nil {
				events = append(events, n.peerCallEvent(c))
			}
		}
	}
	return tail(events, 2*maxAnchors)
}

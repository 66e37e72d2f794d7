package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// Custom reports whether the service under test is not ZooKeeper. Its reports then have no sessions, zxids or epochs.
func (f Finding) Custom() bool {
	return f.Outcome != nil && f.Outcome.Processes != nil && !slices.Contains([]string{"", "ZooKeeper"}, f.Outcome.Processes.Service)
}

// factText describes a fact in the words of the service.
func (w wording) factText(f *history.Fact) string {
	switch {
	case w.custom && f.Kind == history.Established && f.Epoch == 0:
		return "becomes the leader"
	case w.custom && f.Kind == history.Established:
		return fmt.Sprintf("becomes the leader in term %d", f.Epoch)
	case f.Kind == history.DeclaredApplied && f.Guest != nil:
		return fmt.Sprintf("has applied index %d, and its state is %s", f.Guest.Index, name(f.Guest.Data))
	case f.Kind == history.FaultOn && f.Fault.Who.Kind == "leader+clients" && f.Hosts != nil && len(processesOf(f.Hosts)) > 1:
		return "begins: " + w.hostList(processesOf(f.Hosts)) + " are cut off from the rest (isolate)"
	case w.stopOf(f) != nil:
		return w.stopText(f)
	case describesRace(f):
		return raceText(w.log, f)
	case f.Kind == history.FaultOn && cutsMessage(f):
		return "begins: " + w.partialText(f)
	case f.Kind == history.FaultOn:
		return "begins: " + clip(w.faultText(w.resolved(f), f.Hosts), 2*maxName) + aimText(f.Fault)
	case f.Kind == history.FaultOff && f.Fault.Is("stop"):
		return "ends"
	case f.Kind == history.FaultOff:
		return "ends: " + name(actor.NamedFault(w.log, w.resolved(w.beginOf(f))).Short())
	case f.Kind == history.SessionExpired || f.Kind == history.SessionClosing:
		return endText(f.Session, w.owner.name(w.log, f.Session), f.Kind == history.SessionExpired)
	case f.Kind == history.Census && w.processes:
		return "lists the connections that are left"
	}
	return w.plainFactText(f) + w.requester(f)
}

// resolved is Resolved, except that a role such as ZooKeeper's leader says more than a number.
func (w wording) resolved(f *history.Fact) *history.Fault {
	if w.custom || f.Fault.Who.Kind == "it" {
		return Resolved(f)
	}
	return f.Fault
}

// beginOf returns the FaultOn that a FaultOff ends, or else the FaultOff itself.
func (w wording) beginOf(off *history.Fact) *history.Fact {
	for _, s := range w.log.FaultSpans() {
		if s.Off == off {
			return s.On
		}
	}
	return off
}

// Resolved returns the fault of a fact with the process that was hit in place of a selector such as "leader".
func Resolved(f *history.Fact) *history.Fault {
	fault := *f.Fault
	switch h := f.Hosts; {
	case h == nil || !slices.Contains([]string{"it", "leader", "follower", "minority"}, fault.Who.Kind):
	case len(h.Servers) == 1 && len(h.Clients) == 0:
		fault.Who = history.Target{Kind: "server", Index: h.Servers[0]}
	case len(h.Servers) == 0 && len(h.Clients) == 1:
		fault.Who = history.Target{Kind: "client", Index: h.Clients[0]}
	}
	return &fault
}

// customText describes what the programs of a custom service record. It returns "" for any other operation.
func customText(op *history.Op) string {
	switch op.Kind {
	case history.Operation:
		call := "calls " + invocation(op)
		if op.Result != "" {
			return ended(op, call+" and gets "+name(string(op.Result)), call+", which fails")
		}
		return ended(op, call, call+", which fails")
	case history.Probe:
		return ended(op, "uses the service", "fails to use the service")
	case history.Observation:
		if op.Text == "" {
			return "checks " + name(op.Name) + ", which holds"
		}
		return "checks " + name(op.Name) + ": " + output.Abridge(op.Text)
	}
	return ""
}

// invocation is an operation of a custom service with its arguments.
func invocation(op *history.Op) string {
	return strings.TrimSpace(operation(op) + " " + name(string(op.Args)))
}

// serverContext returns what the servers of a custom service did up to the last of the evidence: who led when it began,
// and from then on each change of leader, stop and start. The simulator's notes, such as the call site of a crash point,
// and the last words of a server that halts are included from the start of the run.
func (n *narrator) serverContext() (events []event) {
	var leader []event
	ready := n.log.ReadyAt()
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		if f.Seq > n.to || f.Server == 0 || f.At == 0 || f.Service != nil || f.Kind == history.Started && f.At < ready {
			continue
		}
		e := event{pos: f.Seq, rank: context, Step: n.words.factStep(f)}
		switch {
		case f.Kind == history.Established && len(n.serverRoles) == 1: // such as a storage engine, which has nobody to lead
		case f.Kind == history.Established && n.index.ZooKeeper && !n.servers && f.Seq < n.index.FirstFault(): // any ensemble begins so
		case f.Kind == history.Established && f.Seq < n.from:
			leader = []event{e}
		case f.Kind == history.Halted:
			events = append(append(events, e), n.lastLines(f.Server, f.Seq, 1)...)
		case f.Kind == history.Established:
			events = append(events, e)
		case f.Kind == history.Started || f.Kind == history.Stopped:
			if f.Seq < n.from {
				e.rank = background
			}
			events = append(events, e)
		}
	}
	for i := range n.log.Ops {
		if op := &n.log.Ops[i]; op.Source == history.FromSimulator && op.Call < n.to && !n.isNoise(op) {
			events = append(events, n.logLine(op))
		}
	}
	if n.clients[0] && n.topic != aboutWorkload || n.topic == aboutProgram { // a client has seen something wrong, and only the servers know why
		for server := 1; server <= len(n.serverRoles); server++ {
			events = append(events, n.lastLines(server, n.to, 1)...)
		}
	}
	return append(leader, events...)
}

// observed reports whether a client of a custom service has itself found what is wrong. That one event says nothing of
// how it came about.
func (n *narrator) observed() bool { return n.hasEvidence(history.Observation) }

// hasEvidence reports whether the service is a custom one, and an operation of the kind is evidence.
func (n *narrator) hasEvidence(kind history.Kind) bool {
	return n.custom && slices.ContainsFunc(n.log.Ops, func(op history.Op) bool { return op.Kind == kind && n.evidence[op.Call] })
}

// causesFirst moves the beginning of each fault before the stops and starts of its instant. The history has it after
// them, because only then is it known whom the fault hit.
func (n *narrator) causesFirst(events []event) {
	follows := func(e, fault event) bool {
		f := n.factAt(e.pos)
		if f == nil || e.At != fault.At || e.op != nil || e.Contradiction {
			return false
		}
		return f.Disk != nil || n.custom && (f.Kind == history.Started || f.Kind == history.Stopped)
	}
	for i := range events {
		for j := i; j > 0 && events[j].Fault && events[j].Nth > 0 && follows(events[j-1], events[j]); j-- {
			events[j-1], events[j] = events[j], events[j-1]
		}
	}
}

// lastLines returns the last lines that a server logged before a position.
func (n *narrator) lastLines(server int, before uint64, most int) (events []event) {
	for i := range n.log.Ops {
		if op := &n.log.Ops[i]; op.Kind == history.Note && op.Client == history.ServerAsClient(server) && op.Call < before && !n.isNoise(op) {
			events = append(tail(events, most-1), n.logLine(op))
		}
	}
	return events
}

func (n *narrator) logLine(op *history.Op) event {
	pos, at := place(op)
	return event{pos: pos, rank: context, op: op, Step: opStep(op, at, n.words.opText(op))}
}

// withoutRepeats keeps only the last two of the events that read alike: a server in a crash loop would fill the timeline.
func withoutRepeats(events []event) (kept []event) {
	alike := map[string]int{}
	for _, e := range slices.Backward(events) {
		if alike[e.Sentence()]++; alike[e.Sentence()] <= 2 {
			kept = append(kept, e)
		}
	}
	return kept
}

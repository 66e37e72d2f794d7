package reports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// followsTraffic reports whether the timeline is about real processes, whose calls are decoded from a capture.
func (n *narrator) followsTraffic() bool { return n.processes && n.topic != aboutObserved }

// withTraffic adds the calls of real processes to their other events, and folds those that then explain nothing.
func (n *narrator) withTraffic(events []event) []event {
	calls := n.chainEvents()
	gotThrough := slices.ContainsFunc(calls, func(e event) bool { return e.rank < folded })
	for i := range events {
		switch e := &events[i]; {
		case e.rank < surplus && (e.entry != nil || e.rank == proof):
		case e.entry != nil:
			n.rankLine(e, gotThrough)
		case e.op != nil && n.isUnrelated(e.op):
			e.rank = folded
		}
	}
	if n.custom {
		events = n.condensed(events)
	}
	return merged(events, n.earlierFailures(), calls, n.afterCarrier(), n.failedRequests(), n.clientTraffic(), n.diskBeforeStops(), n.missingReconnects())
}

// chiefLines is how many lines of output have the rank major.
const chiefLines = 4

// rankLine ranks a line of a real process. Any fault makes programs complain of their connections, which explains nothing if
// some call got through that led to the violation.
func (n *narrator) rankLine(e *event, gotThrough bool) {
	i := slices.IndexFunc(n.notable, func(p *output.Pick) bool { return p.Template() == e.entry.Template() })
	isNotable := i >= 0 && (n.notable[i].Unusual || n.unusual == nil)
	isCited := n.clients[e.op.Client] || slices.ContainsFunc(n.proof, func(f *history.Fact) bool { return f.Client == e.op.Client })
	lastWords := slices.ContainsFunc(n.log.Facts, func(f history.Fact) bool { return isCrash(&f) && f.Client == e.op.Client && f.At == e.At })
	concerned := n.topic == aboutProgram && isCited || lastWords
	switch {
	case isNotable && n.notable[i].OfConnection() && gotThrough && !concerned && !n.isOutage():
		e.rank = folded
	case isNotable && (i < chiefLines && !n.isOfLibrary(e.entry) || lastWords):
		e.rank = major
	case n.custom && !concerned && (!isNotable || e.entry.IsRoutine()), n.custom && !isNotable && e.At < n.log.ReadyAt():
		e.rank = folded
	}
	if !concerned && e.rank != folded {
		e.Block = strings.Join(e.entry.Gist(), "\n")
	}
}

// isUnrelated reports whether an operation that is no evidence explains nothing.
func (n *narrator) isUnrelated(op *history.Op) bool {
	if op.Kind == history.Note {
		return strings.TrimSpace(op.Name) == "" || op.CallAt < n.log.ReadyAt()
	}
	return op.Kind == history.Operation && (n.topic == aboutWorkload && op.Status != history.OK && !slices.Contains(n.explaining, op) || n.isOutage())
}

// earlierFailures returns the first crash of each process before the violation, which may be its consequence.
func (n *narrator) earlierFailures() (events []event) {
	seen := map[int]bool{}
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		if !isCrash(f) || f.Seq > n.to || seen[f.Client] {
			continue
		}
		seen[f.Client] = true
		events = append(events, n.factEvent(f, decisive))
	}
	return events
}

// condensed leaves out the stops that faults cause, and tells a restart in one step for all hosts.
func (n *narrator) condensed(events []event) (kept []event) {
	starts := map[clock.Instant][]int{}
	for _, e := range events {
		switch f := n.factOf(e); {
		case f != nil && f.Kind == history.ConnectionsListed && len(f.Guest.Connections) == 0:
			e.rank = folded
		case f == nil || e.rank == proof:
		case isKill(f):
			continue
		case isStart(f):
			starts[f.At] = append(starts[f.At], processOf(f))
			if len(starts[f.At]) > 1 {
				continue
			}
		}
		kept = append(kept, e)
	}
	for i, e := range kept {
		if f := n.factOf(e); f != nil && isStart(f) && len(starts[f.At]) > 1 {
			kept[i].Who, kept[i].Text = n.words.hostList(starts[f.At]), "start"
		}
	}
	return kept
}

// factOf returns the fact that an event tells, or nil.
func (n *narrator) factOf(e event) *history.Fact {
	if e.between {
		return nil
	}
	return n.factAt(e.pos)
}

func (n *narrator) factAt(position uint64) *history.Fact {
	i, found := slices.BinarySearchFunc(n.log.Facts, position, func(f history.Fact, pos uint64) int { return cmp.Compare(f.Seq, pos) })
	if !found {
		return nil
	}
	return &n.log.Facts[i]
}

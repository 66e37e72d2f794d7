package reports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

const (
	// maxProcessSteps bounds the timeline of real processes, with all kinds of step. maxUnfolded bounds its long form.
	maxProcessSteps = 25
	maxUnfolded     = 150
	// chiefLines is how many lines of output rank with the faults.
	chiefLines = 4
)

// LongStory is Story with the steps that were less likely to matter. It is nil unless the finding is of real processes.
func LongStory(f Finding) []Step {
	if f.Outcome.History == nil {
		return nil
	}
	n := newNarrator(f)
	if !n.choosesByCause() {
		return nil
	}
	events := n.processEvents(f)
	short := n.shortStory(events)
	rest := slices.DeleteFunc(events, func(e event) bool { return slices.Contains(short, e) })
	long := append(short, n.mostTelling(rest, maxUnfolded-len(short))...)
	for i, e := range long {
		if e.call != nil {
			long[i].Block = strings.TrimSpace(strings.Join(append(hexLines(e.call), e.Block), "\n"))
		}
	}
	return timeline{events: n.finished(n.mostTelling(long, maxUnfolded))}.steps()
}

func (n *narrator) choosesByCause() bool { return n.processes && n.topic != aboutObserved }

func (n *narrator) shortStory(events []event) []event {
	return n.mostTelling(slices.DeleteFunc(slices.Clone(events), func(e event) bool { return e.folded }), maxProcessSteps)
}

// processEvents returns all events that a timeline of real processes can have.
func (n *narrator) processEvents(f Finding) []event {
	n.readTraffic(f)
	events, calls := n.candidates(f), n.chainEvents()
	began := clock.Never
	for _, e := range calls {
		if !e.folded {
			began = min(began, e.At)
		}
	}
	for _, e := range n.failedRequests() {
		if i := slices.IndexFunc(calls, func(c event) bool { return c.call == e.call }); i >= 0 {
			calls[i].folded = calls[i].folded && e.folded
		} else {
			calls = append(calls, e)
		}
	}
	events = n.withOutput(append(events, n.earlierFailures()...))
	for i := range events {
		n.rate(&events[i], began)
	}
	if n.custom {
		events = n.condensed(events)
	}
	return slices.Concat(events, calls, n.clientTraffic(calls), n.diskBeforeStops(), n.missingReconnects())
}

// rate weighs a line of output or an operation that is no evidence. Began is the time of the first call that led to the
// violation, or clock.Never.
func (n *narrator) rate(e *event, began clock.Instant) {
	if e.Contradiction || e.Remark == causeMark {
		e.weight = evidence
		return
	}
	if e.entry == nil {
		e.folded = e.folded || e.op != nil && n.isUnrelated(e.op)
		return
	}
	rank := slices.IndexFunc(n.notable, func(p *output.Pick) bool { return p.Template() == e.entry.Template() })
	concerned := n.topic == aboutProgram && (n.clients[e.op.Client] || slices.ContainsFunc(n.proof, func(f *history.Fact) bool { return f.Client == e.op.Client }))
	lastWords := slices.ContainsFunc(n.log.Facts, func(f history.Fact) bool { return isCrash(&f) && f.Client == e.op.Client && f.At == e.At })
	concerned = concerned || lastWords
	switch {
	case rank >= 0 && (n.notable[rank].Unusual || !n.compared):
		// Any fault makes programs complain of their connections. That explains nothing of a call that got through.
		e.folded = n.notable[rank].OfConnection && began != clock.Never && !concerned && !n.isOutage()
		if rank < chiefLines || lastWords {
			e.weight = faultStart
		} else if n.custom && !concerned && e.entry.IsRoutine() {
			e.folded = true
		}
	case n.custom && (!concerned || e.At < n.log.ReadyAt()):
		e.folded = true
	}
	if !concerned && !e.folded {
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
		if !n.evidence[f.Seq] {
			events = append(events, event{pos: f.Seq, weight: sessionEnd, Step: n.words.factStep(f)})
		}
	}
	return events
}

// condensed tells a fault in one step with its end and the stops that it causes, and a restart in one step for all hosts.
func (n *narrator) condensed(events []event) (kept []event) {
	ends, starts := map[uint64]clock.Instant{}, map[clock.Instant][]int{}
	for _, s := range n.log.FaultSpans() {
		ends[s.On.Seq] = s.End()
	}
	for _, e := range events {
		switch f := n.factOf(e); {
		case f != nil && f.Kind == history.ConnectionsListed && len(f.Guest.Connections) == 0:
			e.folded = true
		case f == nil || e.weight == evidence:
		case f.Kind == history.FaultOff || isKill(f):
			continue
		case f.Kind == history.FaultOn && f.At < ends[f.Seq] && ends[f.Seq] != clock.Never:
			e.Text, e.endsAt = e.Text+", until "+ends[f.Seq].String(), 0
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
	i, found := slices.BinarySearchFunc(n.log.Facts, e.pos, func(f history.Fact, pos uint64) int { return cmp.Compare(f.Seq, pos) })
	if !found || e.between {
		return nil
	}
	return &n.log.Facts[i]
}

package reports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/traffic/protocol"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// maxSteps is what a person reads without losing the thread.
const maxSteps = 18

// Step is one event of a story. Who and Text make a sentence.
type Step struct {
	Pos           uint64 // its place in the order of what the history recorded
	At            clock.Instant
	Who           string // "client A", "server 2", "the servers", "fault"
	Text          string
	Fault         bool
	Contradiction bool
	Nth           int    // which fault, or which contradicting event, counted from 1; 0 for the end of a fault
	To            string // what a client acted on: "servers" or "resource db"; empty for what concerns no other
	Refused       bool

	Remark string // that the step is the cause; or why a line of output is shown, and how often it repeats
	Block  string // lines that are shown below the step as they are, such as a stack

	Between bool // it is none of Events, and follows the one at Pos

	Actor, Target actor.Actor // Who and To as typed values
}

// opStep returns the step in which a process does something as part of an operation.
func opStep(op *history.Op, at clock.Instant, text string) Step {
	s := processStep(op.Client, at, text)
	s.Target, s.Refused = target(op), op.Status == history.Fail
	s.To = s.Target.String()
	if isSimulatorNote(op) {
		s.Who = "the simulator"
	}
	return s
}

// processStep returns a step of the process that history.Op.Client names.
func processStep(client int, at clock.Instant, text string) Step {
	return Step{At: at, Who: ClientName(client), Actor: actor.Process(client), Text: text}
}

// factStep returns the step of a fact.
func (n *narrator) factStep(f *history.Fact) Step {
	s := Step{At: f.At, Text: n.factText(f)}
	s.Actor, s.Who = subject(f)
	s.Fault = f.Kind == history.FaultOn || f.Kind == history.FaultOff
	if f.Kind == history.FaultOn {
		s.Nth, s.Block = 1, n.blockedLinks(f)
	}
	if f.Guest != nil && f.Guest.Failure != nil && f.Guest.Failure.Test != nil {
		s.Block = strings.ReplaceAll(strings.Join(f.Guest.Failure.Test.Report, "\n"), "\t", "    ")
	}
	return s
}

// Sentence is the step without its instant.
func (s Step) Sentence() string { return s.Who + " " + s.Text }

// Story selects what a reader needs in order to see the contradiction: the evidence, and
// around it the faults, the sessions, and what the clients concerned did from the grant
// they rely on. It is in the order of events.
func Story(f Finding) []Step {
	steps, _ := story(f)
	return steps
}

// story is Story, with the number of events that found no room.
func story(f Finding) (steps []Step, leftOut int) {
	if f.Outcome.History == nil {
		return nil, 0
	}
	n := newNarrator(f)
	if n.choosesByCause() {
		events := n.processEvents(f)
		kept := n.shortStory(events)
		return n.steps(kept), len(events) - len(kept)
	}
	events := n.candidates(f)
	kept := n.mostTelling(events, n.room(events))
	return n.steps(n.withOutput(kept)), len(events) - len(kept)
}

// candidates returns the events of the history that a timeline can have.
func (n *narrator) candidates(f Finding) []event {
	n.readOutput(f.OnlyWithFaults)
	events := slices.Concat(n.withoutInstantEnds(n.faults()), n.facts(), n.ops())
	if f.violatesNothing() && len(n.evidence) == 0 {
		events = append(events, n.elections()...)
	}
	if events = append(events, n.context(events)...); n.stepwise {
		events = n.serverSteps()
	}
	if f.Finding.Cause != 0 {
		events = n.withCause(events, f.Finding.Cause)
	}
	return n.foldRepeats(events)
}

// elections returns the events in which a client begins or ceases to lead.
func (n *narrator) elections() (events []event) {
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.Kind == history.DeclaredLeader || f.Kind == history.DeclaredNotLeader {
			events = append(events, event{pos: f.Seq, weight: grant, Step: n.factStep(f)})
		}
	}
	return events
}

// steps returns the timeline of the events that were chosen.
func (n *narrator) steps(events []event) (steps []Step) {
	markStaleBelief(events)
	causesFirst(events)
	for _, e := range events {
		e.Pos, e.Between = e.pos, e.between
		steps = append(steps, n.named(e.Step))
	}
	number(steps)
	return steps
}

// event is a step that may be told.
type event struct {
	Step
	pos     uint64 // in the order of recorded events
	lastPos uint64 // of the last repeat that it stands for, if any
	between bool   // it has no position of its own, and follows the event at pos
	weight  int    // how much the story loses without it
	folded  bool   // only LongStory has it

	call  *protocol.Call // that it tells, if any
	entry *output.Entry  // likewise

	client int // whom it concerns, and how, for markStaleBelief
	op     *history.Op
	closes bool // the client's session ends here

	leaseEnd  clock.Instant // of a lease that is granted here
	lifecycle bool          // a server of a custom service stops or starts here
}

// The weights. Evidence and what endangers it come first, background last.
const (
	background = iota
	inner      // a call that a recipe made for an answer which is evidence
	distantFault
	failedAttempt
	read
	release
	effect
	grant
	refusal
	context // what a guest did last
	faultEnd
	faultStart
	sessionEnd
	evidence
)

// mostTelling keeps so many events of most weight, the nearest to the evidence first
// among equals, in the order in which they happened.
func (n *narrator) mostTelling(events []event, room int) []event {
	distance := func(e event) uint64 { return min(n.distance(e.pos), n.distance(max(e.pos, e.lastPos))) }
	events = slices.Clone(events)
	slices.SortStableFunc(events, func(a, b event) int {
		return cmp.Or(cmp.Compare(b.weight, a.weight), cmp.Compare(distance(a), distance(b)), cmp.Compare(a.pos, b.pos))
	})
	events = events[:min(len(events), room)]
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Or(comparePositions(a, b), cmp.Compare(a.At, b.At)) })
	return events
}

func comparePositions(a, b event) int {
	switch {
	case a.pos != b.pos || a.between == b.between:
		return cmp.Compare(a.pos, b.pos)
	case a.between:
		return 1
	}
	return -1
}

// room is how many events a timeline has. That of a custom service grows with its faults and its servers' events, so
// that these do not crowd out what the clients did.
func (n *narrator) room(events []event) int {
	const clientSteps = 6
	switch {
	case n.stepwise:
		return maxServerSteps
	case n.guest || n.planned:
		return maxGuestSteps
	case n.custom:
		major := slices.DeleteFunc(slices.Clone(events), func(e event) bool { return e.weight < context && !e.lifecycle })
		return min(max(maxSteps, len(major)+clientSteps), maxGuestSteps)
	}
	return maxSteps
}

// markStaleBelief notes of a write that its client wrongly believed that it held a lock: the lock was granted and not
// released, and the client's session or lease has ended since.
func markStaleBelief(events []event) {
	held, lost, leased := map[int]string{}, map[int]bool{}, map[int]clock.Instant{}
	for i := range events {
		e := &events[i]
		if end, ok := leased[e.client]; ok && end <= e.At {
			lost[e.client] = true
		}
		switch {
		case e.leaseEnd > 0:
			leased[e.client], lost[e.client] = e.leaseEnd, false
		case e.closes:
			lost[e.client] = true
		case e.op == nil:
		case e.op.Kind == history.Acquire && e.op.Status == history.OK:
			held[e.client], lost[e.client] = e.op.Name, false
		case e.op.Kind == history.Release || e.op.Kind == history.Lost:
			delete(held, e.client)
		case e.op.Kind == history.EffectWrite && held[e.client] != "" && lost[e.client]:
			e.Text += ", still believing that it holds " + name(held[e.client])
		}
	}
}

// number counts the faults that begin and the contradicting events.
func number(steps []Step) {
	faults, contradictions := 0, 0
	for i := range steps {
		switch s := &steps[i]; {
		case s.Contradiction:
			contradictions++
			s.Nth = contradictions
		case s.Fault && s.Nth > 0:
			faults++
			s.Nth = faults
		}
	}
}

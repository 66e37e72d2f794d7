package reports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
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

	// Site is where a Go program did it, or sleeps: "inbox.go:24 consume". Stack identifies all its calls in the
	// annotations of the history. Both are zero unless the site is certain.
	Site  string
	Stack recorded.StackID

	Chief   bool // it is one of the steps that Brief shows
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
func (w wording) factStep(f *history.Fact) Step {
	s := Step{At: f.At, Text: w.factText(f), Stack: w.log.Annotations.SiteOf(f.Seq)}
	s.Actor, s.Who = subject(f)
	s.Fault = f.Kind == history.FaultOn || f.Kind == history.FaultOff
	if f.Kind == history.FaultOn {
		s.Nth, s.Block = 1, w.blockedLinks(f)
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
func Story(f Finding) []Step { return tell(f).steps() }

// timeline is the events that were chosen for a story, in order.
type timeline struct {
	events  []event
	leftOut int // how many found no room
}

func tell(f Finding) timeline {
	_, shown := f.Outcome.Find(f.Finding.Signature)
	if otherRun := f.Of > 0 && f.Reproduced == 0 && !shown; otherRun || f.Outcome.History == nil { // its evidence would be other events
		return timeline{}
	}
	n := newNarrator(f)
	if n.choosesByCause() {
		events := n.processEvents(f)
		kept := n.shortStory(events)
		return timeline{f.markExcused(n.finished(kept)), len(events) - len(kept)}
	}
	events := n.candidates(f)
	kept := n.mostTelling(events, n.room(events))
	return timeline{f.markExcused(n.finished(n.withOutput(kept))), len(events) - len(kept)}
}

func (t timeline) steps() (steps []Step) {
	for _, e := range t.events {
		steps = append(steps, e.Step)
	}
	for _, i := range t.chief(briefSteps) {
		steps[i].Chief = true
	}
	number(steps)
	return steps
}

// markExcused keeps the evidence of a run without a finding from being shown as a violation.
func (f Finding) markExcused(events []event) []event {
	for i := range events {
		if e := &events[i]; e.Contradiction && f.Outcome.Verdict == outcome.Pass && f.violatesNothing() {
			e.Contradiction, e.Remark = false, "excused"
		}
	}
	return events
}

// finished completes the steps of the events that were chosen.
func (n *narrator) finished(events []event) []event {
	causesFirst(events)
	for i := range events {
		e := &events[i]
		if e.op != nil {
			e.Stack = n.log.Annotations.SiteOf(e.op.Call)
			e.Text += n.words.staleBeliefText(e.op)
		}
		e.Pos, e.Between, e.Site = e.pos, e.between, siteText(n.log.Annotations, e.Stack)
		e.Step = n.words.named(e.Step)
	}
	return events
}

// candidates returns the events of the history that a timeline can have.
func (n *narrator) candidates(f Finding) []event {
	n.readOutput(f.OnlyWithFaults)
	events := slices.Concat(n.withoutInstantEnds(n.faults()), n.facts(), n.ops())
	if f.violatesNothing() && len(n.evidence) == 0 {
		events = append(events, n.elections()...)
	}
	if events = append(events, n.context(events)...); n.topic == aboutObserved {
		events = n.serverSteps()
	}
	if n.topic == aboutProgram || n.topic == aboutOwnLock {
		events = n.withCauses(events, f.Finding.Property)
	}
	if f.Finding.Cause != 0 {
		events = n.withCause(events, f.Finding.Cause)
	}
	return n.foldRepeats(n.withoutBookkeeping(events))
}

// elections returns the events in which a client begins or ceases to lead.
func (n *narrator) elections() (events []event) {
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.Kind == history.DeclaredLeader || f.Kind == history.DeclaredNotLeader {
			events = append(events, event{pos: f.Seq, weight: grant, Step: n.words.factStep(f)})
		}
	}
	return events
}

// event is a step that may be told.
type event struct {
	Step
	pos     uint64 // in the order of recorded events
	lastPos uint64 // of the last repeat that it stands for, if any
	between bool   // it has no position of its own, and follows the event at pos
	weight  int    // how much the story loses without it
	rank    int    // among those of its weight, from 0: see cause.Step
	aside   bool   // Brief leaves it out
	folded  bool   // only LongStory has it

	call  *protocol.Call // that it tells, if any
	entry *output.Entry  // likewise

	op *history.Op // likewise

	endsAt    clock.Instant // of a fault that begins here, unless the text says so
	sleeps    bool          // a goroutine falls asleep here
	suspect   bool          // see cause.Step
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
		return cmp.Or(compareWeights(a, b), cmp.Compare(distance(a), distance(b)), cmp.Compare(a.pos, b.pos))
	})
	events = events[:min(len(events), room)]
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Or(comparePositions(a, b), cmp.Compare(a.At, b.At)) })
	return events
}

func compareWeights(a, b event) int { return cmp.Or(b.weight-a.weight, a.rank-b.rank) }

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
	case n.topic == aboutObserved:
		return maxServerSteps
	case n.topic != aboutRecipe:
		return maxGuestSteps
	case n.custom:
		major := slices.DeleteFunc(slices.Clone(events), func(e event) bool { return e.weight < context && !e.lifecycle })
		return min(max(maxSteps, len(major)+clientSteps), maxGuestSteps)
	}
	return maxSteps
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

package reports

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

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

	Chief   bool // it is one of the steps of the Screen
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
	if f.Kind == history.Returned && w.processes {
		s.Text = "exits"
	}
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
func Story(f Finding) []Step {
	t := tell(f)
	steps := t.steps()
	for _, r := range t.screen(f).Steps {
		steps[r.Number-1].Chief = true
	}
	return steps
}

// timeline is the events that were chosen for a story, in order.
type timeline struct {
	events  []event
	leftOut int  // how many found no room
	blames  bool // see narrator.blames
	cause   cause.Cause
	subject string // see narrator.findSubject

	unconnected string // see narrator.neverConnected
}

func tell(f Finding) timeline {
	_, shown := f.Outcome.Find(f.Finding.Signature)
	if otherRun := f.Of > 0 && f.Reproduced == 0 && !shown; otherRun || f.Outcome.History == nil { // its evidence would be other events
		return timeline{}
	}
	n := newNarrator(f)
	all := n.ranked(n.offers(f))
	kept := cut(all, n.length(), remote)
	return timeline{f.markExcused(n.finished(kept)), len(all) - len(kept), n.blames(), n.cause, n.subject, n.neverConnected(f)}
}

func (t timeline) steps() (steps []Step) {
	for _, e := range t.events {
		steps = append(steps, e.Step)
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
	n.causesFirst(events)
	names := shortNames(n.log)
	for i := range events {
		e := &events[i]
		if e.op != nil {
			e.Stack = n.log.Annotations.SiteOf(e.op.Call)
			e.Text += n.words.staleBeliefText(e.op)
			e.declares = e.op.Kind == history.Acquire && n.index.ZooKeeper
		}
		e.Pos, e.Between, e.Site = e.pos, e.between, siteText(n.log.Annotations, e.Stack)
		if e.op != nil {
			e.Site += libraryText(n.log.Annotations, e.op)
		}
		if f := n.factOf(*e); f != nil {
			e.diskLoss, e.declares = f.Disk != nil, f.Kind.Declares() || f.Guest != nil && f.Guest.Statement != nil
			e.overdue, e.expiry = isDeadline(f), f.Kind == history.SessionExpired || f.Kind == history.SessionClosing
		}
		e.Step = n.words.named(e.Step)
		e.Text = names.Replace(e.Text)
	}
	return events
}

// investigate reads what several sources need: the output, the traffic, and the cause that the history shows. A process that should have
// moved what is stuck becomes one that the finding is about.
func (n *narrator) investigate(f Finding) {
	n.readOutput(f.OnlyWithFaults)
	if n.followsTraffic() {
		n.readTraffic(f)
		n.carrier = n.lastCarrier()
	}
	n.subject = n.findSubject(f.Finding)
	if n.carrier != nil {
		n.clients = map[int]bool{n.carrier.From.Process: true}
	}
	if n.seeksCause() {
		n.cause = cause.Choose(n.index, n.violation(f.Finding))
	}
	if first := n.cause.Culprit(); n.carrier != nil && first.Request == nil && !first.Sign.IsStrong() {
		n.cause.Leads = slices.Insert(n.cause.Leads, 0, cause.Lead{Process: n.carrier.From.Process, Stack: stackOfCall(n.log, n.carrier)})
	}
	if p := n.cause.Culprit().Process; p != 0 && n.isStall() && len(n.clients) > 0 {
		n.clients[p] = true
	}
}

// offers returns all events that a timeline can have, each with its rank.
func (n *narrator) offers(f Finding) []event {
	n.investigate(f)
	events := merged(n.faults(), n.facts(), n.ops(), n.context())
	switch {
	case n.topic == aboutObserved:
		events = n.serverSteps()
	case n.seeksCause():
		events = n.withCauses(events, f.Finding.Property)
	}
	events = merged(events, n.namedCause(f.Finding.Cause), n.mentions(), n.stallLines(), n.lastNews(), n.failureLines(), n.delays(), n.lostReplies())
	events = n.withOutput(n.foldRepeats(n.withoutBookkeeping(events)))
	if n.followsTraffic() {
		events = n.withTraffic(events)
	}
	events = n.withStoreCalls(events)
	events = n.withUnprintedCrash(n.aroundSubject(events), f)
	return n.markLoss(n.withDataFaultsFirst(merged(events, n.turningPoints(events))), f)
}

// event is a step that a source offers.
type event struct {
	Step
	rank     rank
	offered  int // its place among the offers, which orders the events of one position and instant
	standing int // its place in the order of ranks

	pos       uint64        // in the order of recorded events
	lastPos   uint64        // of the last repeat that it stands for, if any
	between   bool          // it has no position of its own, and follows the event at pos
	endsAt    clock.Instant // of a fault that begins here, unless the text says so
	overdue   bool          // it only says that the failure has lasted
	expiry    bool          // the servers end a session
	diskLoss  bool
	declares  bool // a program says what it believes
	blameless bool // it only completes the story, and its line is not the one to look at

	// What it tells, if that is no fact.
	op    *history.Op
	call  *protocol.Call
	entry *output.Entry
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

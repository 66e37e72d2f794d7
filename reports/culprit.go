package reports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
)

// Line returns the line of the user's module to look at first, with the file's path from the root of the module.
// That is the likeliest cause of a stall, or else where the rule is broken. The file is empty if no such step has a call site.
func (f Finding) Line() (file string, line int) {
	if !f.hasSites() {
		return "", 0
	}
	calls := tell(f).pointer(f.Outcome.History.Annotations)
	if len(calls) == 0 {
		return "", 0
	}
	return calls[0].File, calls[0].Number
}

// hasSites is false for a panic, which has its own stack.
func (f Finding) hasSites() bool {
	if f.Outcome == nil || f.Outcome.History == nil || len(f.Finding.Stack) > 0 {
		return false
	}
	a := f.Outcome.History.Annotations
	return a != nil && len(a.Stacks) > 0
}

// OffendingCall returns the whole stack around Finding.Line, innermost first: the frames of libraries, and then all of the user's.
func (f Finding) OffendingCall() []recorded.Line { return f.stackAround(timeline.pointer) }

// NearestCall is OffendingCall, or without one the last call before the violation. It tells findings apart, and blames no line.
func (f Finding) NearestCall() []recorded.Line { return f.stackAround(timeline.firstCalls) }

func (f Finding) stackAround(choose func(timeline, *recorded.Annotations) []recorded.Line) []recorded.Line {
	if !f.hasSites() {
		return nil
	}
	a, t := f.Outcome.History.Annotations, tell(f)
	calls := choose(t, a)
	if len(calls) == 0 {
		return nil
	}
	requests := []*history.Op{t.cause.Culprit().Request}
	if !t.blames {
		requests = nil
	}
	for _, e := range slices.Backward(t.events) {
		requests = append(requests, e.op)
	}
	for _, op := range requests {
		if op == nil {
			continue
		}
		if own := a.Stack(a.SiteOf(op.Call)); len(own) > 0 && (own[0] == calls[0] || op == t.cause.Culprit().Request && slices.Contains(own, calls[0])) {
			return slices.Concat(a.LibraryOf(op.Call), own)
		}
	}
	return calls
}

// pointer returns the line to look at first, and its callers. Its step belongs to the story of what went wrong: the history blames it,
// or it breaks the rule, or it names the subject.
func (t timeline) pointer(a *recorded.Annotations) []recorded.Line {
	if leads := t.blamed(a); len(leads) > 0 {
		return culpritCalls(a, leads[0])
	}
	steps := []*event{t.last(func(e *event) bool { return e.Remark == causeMark }), t.breaker()}
	if !t.blames { // a stall comes from a step that is missing, so one that names the subject is mostly innocent
		steps = append(steps, t.last(t.namesSubject))
	}
	for _, e := range steps {
		if e != nil && len(a.Stack(e.Stack)) > 0 && (e.op == nil || e.op.Kind != history.Release) { // a release only ends an overlap
			return a.Stack(e.Stack)
		}
	}
	return nil
}

// blamed returns the leads of a stall that have both evidence and a line.
func (t timeline) blamed(a *recorded.Annotations) []cause.Lead {
	return slices.DeleteFunc(slices.Clone(t.cause.Leads), func(l cause.Lead) bool {
		return !t.blames || !l.Sign.IsEvidence() || len(culpritCalls(a, l)) == 0
	})
}

// last returns the last event that satisfies is, or nil.
func (t timeline) last(is func(*event) bool) *event {
	for i := range slices.Backward(t.events) {
		if is(&t.events[i]) {
			return &t.events[i]
		}
	}
	return nil
}

func (t timeline) namesSubject(e *event) bool {
	return e.rank <= course && !e.blameless && !e.declares && cause.HasWord(e.Text, t.subject)
}

// breaker returns the step that breaks the rule, or nil. A declaration only reports what its program has concluded, so the request
// on which that rests takes its place.
func (t timeline) breaker() *event {
	broken := t.last(func(e *event) bool { return e.Contradiction })
	if broken == nil || !broken.declares {
		return broken
	}
	return t.last(func(e *event) bool {
		isRequest := e.op != nil && e.op.Kind != history.Note && !e.declares && e.Stack != 0
		return isRequest && e.Actor == broken.Actor && e.At <= broken.At && broken.At.Sub(e.At) <= held.Prompt
	})
}

// firstCalls returns a line near the violation, and its callers. It is that of a stall's culprit, or else of the step that breaks
// the rule, or else of the last step of a good rank.
func (t timeline) firstCalls(a *recorded.Annotations) []recorded.Line {
	var broken, latest []recorded.Line
	best, culprit := folded, t.cause.Culprit()
	for _, e := range t.events {
		calls := a.Stack(e.Stack)
		if e.Contradiction {
			broken = calls
		}
		isBystander := e.blameless || t.blames && culprit.Process != 0 && e.Actor != actor.Process(culprit.Process)
		if len(calls) > 0 && e.rank <= best && !isBystander {
			latest, best = calls, max(e.rank, indirect)
		}
	}
	switch blamed := culpritCalls(a, culprit); {
	case len(blamed) > 0 && (t.blames || len(broken) == 0):
		return blamed
	case len(broken) > 0:
		return broken
	}
	return latest
}

// lead names the lines that may be to blame for a stall, whose last step has none, each with its callers and the reason. It is
// empty for any other finding.
// The known defect of a library comes before them.
func (t timeline) lead(f Finding) string { return f.defectLines() + t.leadText(f, false) }

// briefLead has fewer callers, and the reason of the first line only. It blames no line for the defect of a library.
func (t timeline) briefLead(f Finding) string { return cmp.Or(f.defectLines(), t.leadText(f, true)) }

func (f Finding) defectLines() string {
	d, known := defects.Find(f.Finding.Defect)
	if !known {
		return ""
	}
	return d.Blame() + "\n" + d.Effect + "\n" + d.Advice() + "\n"
}

func (t timeline) leadText(f Finding, brief bool) string {
	var b strings.Builder
	log, opening := f.Outcome.History, "Look first at "
	if end := t.cause.Unconnected; end != nil && t.blames {
		b.WriteString(opening + "why " + log.HostName(end.Client) + " ended at " + end.At.String() + ", before it had connected.\n")
		opening = "Then at "
	}
	b.WriteString(t.unconnected)
	var shown []recorded.Line
	if !t.blames {
		return b.String()
	}
	for _, l := range t.blamed(log.Annotations) {
		calls := culpritCalls(log.Annotations, l)
		if slices.Contains(shown, calls[0]) {
			continue
		}
		if brief && len(shown) > 0 {
			b.WriteString(opening + callsText(calls[:min(len(calls), briefCalls-1)]) + ".\n")
			shown = append(shown, calls[0])
			continue
		}
		if brief {
			calls = calls[:min(len(calls), briefCalls)]
		}
		b.WriteString(opening + callsText(calls))
		if l.Process != 0 {
			b.WriteString(", in " + log.HostName(l.Process))
		}
		b.WriteString(".\n" + indented(f.shortened(reasonText(log, l)), 2))
		if l.Request != nil && log.Annotations.LibraryOf(l.Request.Call) != nil {
			b.WriteString("  It was sent by " + callsText(tellingCalls(log.Annotations.LibraryOf(l.Request.Call))) + ".\n")
		}
		shown, opening = append(shown, calls[0]), "Then at "
	}
	return b.String()
}

// culpritCalls prefers the line of a request to that of a sleep: where a program waits is mostly right, and what it did about the
// request was not. A wait counts if the same function decided on it and it is no mere pause, or if it is all that is known and no idle one.
func culpritCalls(a *recorded.Annotations, c cause.Lead) []recorded.Line {
	var waits []recorded.Line
	if c.Wait != nil {
		waits = waitingCalls(a, c.Wait.Stack)
	}
	request := c.Request
	switch {
	case request != nil:
	case len(waits) == 0 || c.Sign == cause.Blocked:
		return tellingCalls(a.Stack(c.Stack))
	case c.Sign == cause.Ended || !isIdle(a, waits):
		return waits
	case c.Last == nil:
		return nil
	default:
		request = c.Last
	}
	calls := withoutHelpers(a, request)
	if len(calls) == 0 || len(waits) > 0 && !c.Wait.Ended && !strings.HasSuffix(c.Wait.In, ".sleep") && sameFunction(waits[0], calls[0]) {
		return waits
	}
	return calls
}

// isIdle reports whether a wait is in an event loop, or in the outermost function, where a goroutine ends up with nothing to do.
func isIdle(a *recorded.Annotations, waits []recorded.Line) bool {
	return len(waits) == 1 || dispatches(a, waits[0])
}

func sameFunction(a, b recorded.Line) bool { return a.File == b.File && a.Function == b.Function }

// waitingCalls skips the helpers that only wait. It begins with the innermost call in a function that has also made a request
// or a declaration, since that function decided to wait.
func waitingCalls(a *recorded.Annotations, sleep recorded.StackID) []recorded.Line {
	calls := tellingCalls(a.Stack(sleep))
	for i, l := range calls {
		inFunction := func(o recorded.Line) bool { return sameFunction(o, l) }
		if slices.ContainsFunc(a.Sites, func(s recorded.Site) bool { return slices.ContainsFunc(a.Stack(s.Stack), inFunction) }) {
			return calls[i:]
		}
	}
	return calls
}

// withoutHelpers skips the innermost calls that only wrap a request: a function that is named after it, or that several others call.
func withoutHelpers(a *recorded.Annotations, request *history.Op) []recorded.Line {
	const deepest = 2
	calls, skipped := tellingCalls(a.Stack(a.SiteOf(request.Call))), 0
	for i := 0; i < deepest && i+1 < len(calls); i++ {
		helper, user := calls[i], calls[i+1]
		if dispatches(a, user) || isTest(user) && !isTest(helper) {
			break
		}
		method := helper.Function[strings.LastIndex(helper.Function, ".")+1:]
		isShared := anyCall(a, func(caller, callee recorded.Line) bool {
			return sameFunction(callee, helper) && !sameFunction(caller, user)
		})
		if !isShared && !strings.Contains(strings.ToLower(request.Name), strings.ToLower(method)) {
			break
		}
		skipped++
	}
	return calls[skipped:]
}

// dispatches reports whether the function of a line calls several functions from one of its lines, as an event loop does.
func dispatches(a *recorded.Annotations, l recorded.Line) bool {
	called := map[int]string{}
	return anyCall(a, func(caller, callee recorded.Line) bool {
		if !sameFunction(caller, l) {
			return false
		}
		other, seen := called[caller.Number]
		called[caller.Number] = callee.Function
		return seen && other != callee.Function
	})
}

// anyCall reports whether some call in the stacks of a run satisfies is.
func anyCall(a *recorded.Annotations, is func(caller, callee recorded.Line) bool) bool {
	for _, stack := range a.Stacks {
		calls := tellingCalls(stack)
		for i := 1; i < len(calls); i++ {
			if is(calls[i], calls[i-1]) {
				return true
			}
		}
	}
	return false
}

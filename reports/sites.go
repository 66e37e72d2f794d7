package reports

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/traffic/protocol"
)

// siteText returns "client.go:60 create < lock.go:24 Lock". The innermost call is often in a helper that many places share.
// If its caller is such a helper too, the next one is named.
func siteText(a *recorded.Annotations, id recorded.StackID) string {
	calls := tellingCalls(a.Stack(id))
	sharesHelpers := func(stack []recorded.Line) bool {
		other := tellingCalls(stack)
		return len(other) > 2 && other[1] == calls[1] && other[2].Function != calls[2].Function
	}
	switch {
	case len(calls) == 0:
		return ""
	case len(calls) == 1:
		return lineText(calls[0])
	case len(calls) > 2 && calls[0].File == calls[1].File && calls[1].File != calls[2].File && slices.ContainsFunc(a.Stacks, sharesHelpers):
		return lineText(calls[0]) + " < " + lineText(calls[2])
	}
	return lineText(calls[0]) + " < " + lineText(calls[1])
}

// tellingCalls leaves out the test that runs the program, and a helper, such as a retry loop, that calls a function's own closure.
func tellingCalls(stack []recorded.Line) (calls []recorded.Line) {
	isTest := func(l recorded.Line) bool { return strings.HasSuffix(l.File, "_test.go") }
	isNamed := func(l recorded.Line) bool {
		return slices.ContainsFunc(calls, func(c recorded.Line) bool { return c.Function == l.Function })
	}
	for i, l := range stack {
		isHarness := i > 0 && isTest(l) && (!isTest(stack[0]) || i == len(stack)-1)
		if !isHarness && !slices.ContainsFunc(stack[i:], isNamed) {
			calls = append(calls, l)
		}
	}
	return calls
}

func lineText(l recorded.Line) string {
	return fmt.Sprintf("%s:%d %s", name(path.Base(l.File)), l.Number, name(l.Function))
}

// stackOfCall returns the call site of a Go client's call in a capture, or 0.
func stackOfCall(log *history.Log, c *protocol.Call) recorded.StackID {
	for _, made := range cmp.Or(log.Annotations, &recorded.Annotations{}).Calls {
		if made.From == c.From.Process && made.Sent == c.Request.Sent && made.Request == c.Request.Text {
			return made.Stack
		}
	}
	return 0
}

// Line returns the line of the user's module to look at first, with the file's path from the root of the module.
// That is where the rule is broken, or else the likeliest cause of a stall. The file is empty if no step has a call site.
func (f Finding) Line() (file string, line int) {
	if f.Outcome == nil || f.Outcome.History == nil || f.Outcome.History.Annotations == nil {
		return "", 0
	}
	a := f.Outcome.History.Annotations
	if len(a.Stacks) == 0 || len(f.Finding.Stack) > 0 { // a panic has its own stack
		return "", 0
	}
	l, _ := tell(f).firstLine(a)
	return l.File, l.Number
}

// firstLine returns the line of the step that breaks the rule, or else of the culprit, or else of the last step of a good rank.
func (t timeline) firstLine(a *recorded.Annotations) (_ recorded.Line, found bool) {
	var stack recorded.StackID
	best := folded
	for _, e := range t.events {
		if len(a.Stack(e.Stack)) > 0 && e.rank <= best {
			stack, best = e.Stack, max(e.rank, indirect)
		}
	}
	switch last := lastContradiction(t.events); {
	case last >= 0 && len(a.Stack(t.events[last].Stack)) > 0:
		stack = t.events[last].Stack
	case t.culprit != nil && t.culprit.Sleep != nil:
		return waitingLine(a, t.culprit.Sleep.Stack), true
	case t.culprit != nil:
		stack = a.SiteOf(t.culprit.Op.Call)
	case stack == 0:
		return recorded.Line{}, false
	}
	return a.Stack(stack)[0], true
}

// waitingLine skips the helpers that only wait. It returns the innermost call in a function that has also made a request
// or a declaration, since that function decided to wait.
func waitingLine(a *recorded.Annotations, sleep recorded.StackID) recorded.Line {
	calls := tellingCalls(a.Stack(sleep))
	for _, l := range calls {
		inFunction := func(o recorded.Line) bool { return o.File == l.File && o.Function == l.Function }
		if slices.ContainsFunc(a.Sites, func(s recorded.Site) bool { return slices.ContainsFunc(a.Stack(s.Stack), inFunction) }) {
			return l
		}
	}
	return calls[0]
}

// lastContradiction returns the index of the step that breaks the rule, or -1.
func lastContradiction(events []event) int {
	for i, e := range slices.Backward(events) {
		if e.Contradiction {
			return i
		}
	}
	return -1
}

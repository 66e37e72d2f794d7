package reports

import (
	"cmp"
	"fmt"
	"math"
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
// That is where the rule is broken, or else where the chief process sleeps. The file is empty if no step has a call site.
func (f Finding) Line() (file string, line int) {
	if f.Outcome == nil || f.Outcome.History == nil || f.Outcome.History.Annotations == nil {
		return "", 0
	}
	a := f.Outcome.History.Annotations
	if len(a.Stacks) == 0 || len(f.Finding.Stack) > 0 { // a panic has its own stack
		return "", 0
	}
	events := tell(f).events
	best, last := event{rank: math.MaxInt}, lastContradiction(events)
	for i, e := range events {
		if a.Stack(e.Stack) == nil {
			continue
		}
		if i == last {
			best = e
			break
		}
		if e.sleeps && (!best.sleeps || e.rank < best.rank) || !best.sleeps && e.weight >= best.weight {
			best = e
		}
	}
	if stack := a.Stack(best.Stack); len(stack) > 0 {
		return stack[0].File, stack[0].Number
	}
	return "", 0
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

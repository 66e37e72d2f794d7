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
func siteText(stack []recorded.Line) string {
	if len(stack) == 0 {
		return ""
	}
	if caller, found := tellingCaller(stack); found {
		return lineText(stack[0]) + " < " + lineText(caller)
	}
	return lineText(stack[0])
}

func lineText(l recorded.Line) string {
	return fmt.Sprintf("%s:%d %s", name(path.Base(l.File)), l.Number, name(l.Function))
}

// tellingCaller returns the first caller in another file of the program, or else the next one in the same file. The test
// that runs the program says nothing, and neither does a helper, such as a retry loop, that calls a function's own closure.
func tellingCaller(stack []recorded.Line) (caller recorded.Line, found bool) {
	first := stack[0]
	for i, l := range stack {
		inner := func(o recorded.Line) bool {
			return slices.ContainsFunc(stack[:i], func(in recorded.Line) bool { return in.Function == o.Function })
		}
		isHarness := strings.HasSuffix(l.File, "_test.go") && (!strings.HasSuffix(first.File, "_test.go") || i == len(stack)-1)
		switch {
		case i == 0 || isHarness || slices.ContainsFunc(stack[i:], inner):
		case l.File != first.File:
			return l, true
		case !found:
			caller, found = l, true
		}
	}
	return caller, found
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

package reports

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
)

// siteText returns "client.go:60 create < lock.go:24 Lock".
func siteText(a *recorded.Annotations, id recorded.StackID) string {
	return callsText(siteCalls(a, id))
}

// briefSiteText returns "client.go:60 create < lock.go:24".
func briefSiteText(a *recorded.Annotations, id recorded.StackID) string {
	calls := siteCalls(a, id)
	if len(calls) < 2 {
		return callsText(calls)
	}
	return lineText(calls[0]) + " < " + placeText(calls[1])
}

// siteCalls returns up to two calls, because the innermost is often in a helper that many places share. If its caller is such
// a helper too, the next one is taken.
func siteCalls(a *recorded.Annotations, id recorded.StackID) []recorded.Line {
	calls := tellingCalls(a.Stack(id))
	sharesHelpers := func(stack []recorded.Line) bool {
		other := tellingCalls(stack)
		return len(other) > 2 && other[1] == calls[1] && other[2].Function != calls[2].Function
	}
	if len(calls) > 2 && calls[0].File == calls[1].File && calls[1].File != calls[2].File && slices.ContainsFunc(a.Stacks, sharesHelpers) {
		return []recorded.Line{calls[0], calls[2]}
	}
	return calls[:min(len(calls), 2)]
}

// libraryText returns " > queue.py:350 LockingQueue._take" for a request that a test has made through a recipe. The test's own
// line then says little.
func libraryText(a *recorded.Annotations, request *history.Op) string {
	own, library := a.Stack(a.SiteOf(request.Call)), a.LibraryOf(request.Call)
	if len(own) == 0 || len(library) == 0 || !frames.IsTestFile(own[0].File) {
		return ""
	}
	return " > " + lineText(library[0])
}

// callsText names some calls, the innermost first.
func callsText(calls []recorded.Line) string {
	const deepest = 6
	var names []string
	for _, call := range calls[:min(len(calls), deepest)] {
		names = append(names, lineText(call))
	}
	return strings.Join(names, " < ")
}

// tellingCalls leaves out the test that runs the program, and a helper, such as a retry loop, that calls a function's own closure.
func tellingCalls(stack []recorded.Line) (calls []recorded.Line) {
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

func isTest(l recorded.Line) bool { return strings.HasSuffix(l.File, "_test.go") }

func lineText(l recorded.Line) string { return placeText(l) + " " + name(l.Function) }

func placeText(l recorded.Line) string {
	file := path.Base(l.File)
	if file == "__init__.py" || file == "__main__.py" { // every package has these
		file = path.Join(path.Base(path.Dir(l.File)), file)
	}
	return fmt.Sprintf("%s:%d", name(file), l.Number)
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

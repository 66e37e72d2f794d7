package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/histories/recorded"
)

// How many ways through libraries a report lists.
const (
	briefLibraryCalls = 4
	maxLibraryCalls   = 10
)

// libraryCalls says through which frames of libraries the requests of a timeline were sent. The user's line is often the same
// for all of them, such as the start of a recipe. Each way is listed once, for the step that matters most.
func (t timeline) libraryCalls(f Finding, most int) string {
	if !f.hasSites() {
		return ""
	}
	var ways [][]recorded.Line
	lines := make([]string, len(t.events))
	for _, i := range t.chief(len(t.events)) {
		op := t.events[i].op
		if op == nil || len(ways) == most {
			continue
		}
		calls := tellingCalls(f.Outcome.History.Annotations.LibraryOf(op.Call))
		listed := func(way []recorded.Line) bool { return slices.EqualFunc(way, calls, sameFunction) }
		if len(calls) > 0 && !slices.ContainsFunc(ways, listed) {
			ways, lines[i] = append(ways, calls), fmt.Sprintf("Step %d (%s) was sent by %s.\n", i+1, name(op.Name), callsText(calls))
		}
	}
	return strings.Join(lines, "")
}

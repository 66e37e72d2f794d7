package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// How many ways through libraries a report lists.
const (
	briefLibraryCalls = 2
	maxLibraryCalls   = 10
)

// libraryCalls says through which frames of libraries the requests of some steps were sent. The user's line is often the same
// for all of them, such as the start of a recipe. Each way is listed once, for the step that matters most, unless
// it is among those that the report has told already.
func (t timeline) libraryCalls(f Finding, shown []Row, most int, told ...[]recorded.Line) string {
	if !f.hasSites() {
		return ""
	}
	var ways [][]recorded.Line
	lines := make([]string, len(t.events))
	for _, i := range t.chief(len(t.events)) {
		if !slices.ContainsFunc(shown, func(r Row) bool { return r.Number == i+1 }) {
			continue
		}
		calls, how := t.events[i].libraryCalls(f.Outcome.History.Annotations)
		listed := func(way []recorded.Line) bool { return slices.EqualFunc(way, calls, sameFunction) }
		if len(calls) > 0 && len(ways) < most && !slices.ContainsFunc(slices.Concat(told, ways), listed) {
			ways, lines[i] = append(ways, calls), fmt.Sprintf("Step %d %s %s.\n", i+1, how, callsText(calls))
		}
	}
	return strings.Join(lines, "")
}

// briefLeadsWay returns the frames of a library that briefLead shows, or nil.
func (t timeline) briefLeadsWay(f Finding) []recorded.Line {
	if !f.hasSites() || f.defectLines() != "" {
		return nil
	}
	a := f.Outcome.History.Annotations
	if leads := t.blamed(a); len(leads) > 0 && leads[0].Request != nil {
		return tellingCalls(a.LibraryOf(leads[0].Request.Call))
	}
	return nil
}

// libraryCalls returns the frames that sent a request, or that called the listener which made a declaration.
func (e *event) libraryCalls(a *recorded.Annotations) (calls []recorded.Line, how string) {
	switch {
	case e.op != nil && e.op.Kind == history.Wire:
		return tellingCalls(slices.Concat(a.LibraryOf(e.op.Call), inJars(a, a.Stack(e.Stack)))), "(" + name(e.op.Name) + ") was sent by"
	case e.op != nil || e.between || e.Fault:
		return nil, ""
	}
	return tellingCalls(a.LibraryOf(e.pos)), "is in a listener, called by"
}

// inJars returns the innermost of the user's frames that are in a jar under test, if a step cannot show them all. The two that it
// shows may be in the jar's own wrapper of ZooKeeper's client.
func inJars(a *recorded.Annotations, own []recorded.Line) []recorded.Line {
	const shownInStep = 2
	lacksSource := func(l recorded.Line) bool {
		return slices.ContainsFunc(a.Sources, func(x recorded.Excerpt) bool { return x.Around == l && len(x.Text) == 0 })
	}
	n := 0
	for n < len(own) && !strings.HasSuffix(own[n].File, ".go") && lacksSource(own[n]) {
		n++
	}
	if n <= shownInStep {
		return nil
	}
	return own[:n]
}

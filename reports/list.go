package reports

import (
	"fmt"
	"io"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
)

// List writes the bugs of a hunt in their order, each with its lines and its commands. The reader has just seen the first one in
// full, so that has only its heading. A single bug needs no list.
func List(w io.Writer, bugs []Finding) error {
	if len(bugs) < 2 {
		return nil
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%d distinct bugs, the most harmful first:\n1. %s (shown above)\n", len(bugs), oneLine(bugs[0].Label()))
	for i, f := range bugs[1:] {
		b.WriteString(abbreviated(fmt.Sprintf("%d. %s\n%s", i+2, f.Heading(), indented(f.whereToLook(), 2))))
		writeNotes(&b, f)
		writeCommands(&b, f)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// whereToLook stands for a timeline, whose steps would have the lines.
func (f Finding) whereToLook() string {
	if lead := tell(f).briefLead(f); lead != "" {
		return lead
	}
	calls := f.OffendingCall()
	for _, site := range f.Finding.Stack {
		calls = append(calls, recorded.Line{Function: site.Function, File: site.File, Number: site.Line})
	}
	if at := f.Finding.Assertion; at != nil {
		calls = []recorded.Line{*at}
	}
	if len(calls) == 0 {
		return abridged(f.Finding.Detail, briefBlock) // such as a traceback
	}
	return "At " + callsText(calls[:min(len(calls), briefCalls)]) + ".\n"
}

package judge

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// ReviewVariables sets aside the findings that the user's package variables may explain, because guests in one process share them.
// HasProcesses says that clients as processes can decide instead. Without them, only what has survived a kill is a cause:
// any other sharing is the test's own choice.
func ReviewVariables(out *outcome.Outcome, c Controls, hasProcesses bool) {
	if c.AlwaysReset.Digest == out.Digest && out.Digest != "" && showsAll(c.AlwaysReset, out) {
		return
	}
	names := strings.Join(out.Memory.Variables, ", ")
	l := history.Limit{
		Kind:   history.SharedState,
		Cause:  fmt.Sprintf("a restart in one process does not reset the package variable %s", names),
		Remedy: "keep that state in a value that the program's function creates, or reset it at the start of that function",
	}
	mayBeSplit := hasProcesses && !out.Memory.IsShared()
	if mayBeSplit {
		l.Cause = fmt.Sprintf("all clients in one process share the package variable %s", names)
	}
	known := len(out.Doubts)
	setAside(out, func(f outcome.Finding) []history.Limit {
		if !mayBeSplit && (c.ResetAtKills == nil || shows(c.ResetAtKills, f)) {
			return nil
		}
		return []history.Limit{l}
	})
	if len(out.Doubts) > known {
		out.Limits = append(out.Limits, l)
		out.Settle(0)
	}
}

func shows(control *outcome.Outcome, f outcome.Finding) bool {
	_, found := control.Find(f.Signature)
	return found
}

func showsAll(control, out *outcome.Outcome) bool {
	for _, f := range out.Findings() {
		if !shows(control, f) {
			return false
		}
	}
	return true
}

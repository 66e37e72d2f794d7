package runchecks

import (
	"slices"
	"strings"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/traceback"
)

// Aborted is the check of a run that could not go on.
func Aborted(log *history.Log) outcome.Check {
	switch a := log.End.Abort; a.Kind {
	case history.BusyLoop:
		return guestchecks.Loops().Check(log)
	case history.NeedsTierB:
		return outcome.Check{Name: TierCheck, Verdict: outcome.Unknown, Findings: []outcome.Finding{}, Reason: a.Message}
	case history.SetupFailed:
		return outcome.Check{Name: string(a.Kind), Verdict: outcome.Unknown, Findings: []outcome.Finding{}, Reason: a.Message}
	case history.LimitReached:
		return outcome.Check{Name: limitCheck, Verdict: outcome.Unknown, Findings: []outcome.Finding{}, Reason: a.Message}
	default:
		return Failure(a)
	}
}

// TierCheck names the undecided check of a run that only tier B could have finished.
const TierCheck = "tier"

// limitCheck names the undecided check of a run that a limit of the simulator has ended.
const limitCheck = "simulator"

// RunChecker names the check of a run that could not go on.
const RunChecker = "run"

// EndsRun reports whether a finding has aborted its run, so that the rules about a whole history were not checked.
func EndsRun(checker, rule string) bool { return checker == RunChecker || rule == guestchecks.BusyLoop }

// TestChecker names the check of a Go test's own assertions.
const TestChecker = "test"

// Failure is the check of a run that a bug or a misuse has ended.
func Failure(a *history.Abort) outcome.Check {
	class := outcome.Bug
	if a.Kind == history.TimeStuck {
		class = outcome.Misuse
	}
	f := outcome.Finding{Checker: RunChecker, Rule: string(a.Kind), Class: class, Message: a.Message,
		Quote: "The internal assertions of the servers always hold."}
	switch a.Kind {
	case history.TimeStuck:
		f.Quote = "A guest blocks only on channels, timers and the simulated network (on the deterministic runtime also on mutexes), and backs off between retries."
	case history.GuestPanicked:
		f.Quote = "A program under test does not panic."
		f.Message, f.Stack = traceback.Parse(a.Message)
	}
	first, _, _ := strings.Cut(a.Message, "\n")
	f.Signature = f.Rule + ": " + Shape(first)
	if _, value, found := strings.Cut(first, " panicked: "); found && a.Kind == history.GuestPanicked {
		f.Signature, f.Formerly = finer(f.Rule+": "+Shape(value), panicPart(f.Stack)), f.Signature
	}
	c := outcome.Check{Name: RunChecker, Examined: 1, Findings: []outcome.Finding{f}}
	c.Settle()
	return c
}

// panicPart names the function in which a panic began. One bug then has one signature, whichever process meets it.
func panicPart(stack []history.Site) string {
	i := slices.IndexFunc(stack, func(s history.Site) bool { return s.Origin == history.InTest || s.Origin == history.InLibrary })
	if i < 0 {
		return ""
	}
	return "in " + stack[i].Name()
}

// Shape is a message without its numbers, so that equal failures have equal signatures.
func Shape(s string) string {
	out := make([]rune, 0, len(s))
	for _, r := range s {
		if r >= '0' && r <= '9' {
			r = '#'
		}
		if r == '#' && len(out) > 0 && out[len(out)-1] == '#' {
			continue
		}
		out = append(out, r)
	}
	return string(out)
}

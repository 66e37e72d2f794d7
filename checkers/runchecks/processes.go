package runchecks

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// ProcessChecker names the check of how real processes end, and of what they declare about themselves.
const ProcessChecker = "processes"

func processRule(kind history.FailureKind, class outcome.Class, severity checkers.Severity, quote string) checkers.Rule {
	return checkers.Rule{ID: string(kind), Checker: ProcessChecker, Class: class, Severity: severity, Threat: "fault while a process runs", Quote: quote}
}

var processRules = []checkers.Rule{
	processRule(history.Crashed, outcome.Bug, checkers.Progress, "A process neither crashes nor fails. When it is told to stop, it may end with any code."),
	processRule(history.Hung, outcome.Bug, checkers.Progress, "A process ends after SIGTERM, or by itself if it must finish."),
	processRule(history.DeclaredFailure, outcome.Bug, checkers.Safety, "A process never declares a failure."),
	processRule(history.BadDeclaration, outcome.Misuse, checkers.Safety, "A line that begins with \"zoobreak:\" is a declaration."),
	processRule(history.AlwaysFailed, outcome.Bug, checkers.Safety, "The condition of an \"always\" assertion is true each time."),
	processRule(history.UnreachableReached, outcome.Bug, checkers.Safety, "No process reaches an \"unreachable\" assertion."),
	lostReplyRule,
}

// Processes checks the real processes of a run.
func Processes(rules engine.Rules, needs Dependencies, roles Roles) checkers.Checker {
	if !rules.RecoveryIsEstimated {
		needs = nil
	}
	return checkers.New(ProcessChecker, processRules, func(e *checkers.Evidence, r *checkers.Result) {
		r.Examined(1) // the absence of a failure is the evidence
		for i := range e.Facts {
			switch f := &e.Facts[i]; f.Kind {
			case history.FaultOn:
				r.Threat(processRules[0].Threat, 1)
			case history.AssertionUnreadable:
				r.Undecided(fmt.Sprintf("%s wrote an assertion that cannot be read, and may have failed (%s): %s", r.HostName(f.Client), f.Guest.Error, f.Guest.Data))
			case history.ProcessFailed:
				if !Tolerated(e.Log, f) && !needs.reportEarlyExit(e, r, f, roles) {
					reportFailure(e, r, f, roles)
				}
			}
		}
	})
}

// GoExits is Processes for guests that are Go functions. It examines nothing in a run in which none has called os.Exit.
func GoExits(roles Roles) checkers.Checker {
	return checkers.New(ProcessChecker, processRules[:1], func(e *checkers.Evidence, r *checkers.Result) {
		for i := range e.Facts {
			if f := &e.Facts[i]; f.Kind == history.ProcessFailed {
				r.Examined(1)
				reportFailure(e, r, f, roles)
			}
		}
	})
}

func reportFailure(e *checkers.Evidence, r *checkers.Result, f *history.Fact, roles Roles) {
	x, who := f.Guest.Failure, r.HostName(f.Client)
	shape, text := shapeWithoutIDs(x.Message), x.Message
	switch {
	case x.KeepsExiting:
		shape, text = roles.crashShape("the server does not stay up", f), who+" does not stay up: "+x.Message
	case x.Unfinished && x.Test != nil:
		shape, text = "the test "+x.Test.Name+" does not finish", who+" is still running the test "+x.Test.Name+": "+x.Message
	case x.Unfinished:
		shape, text = strings.TrimSuffix("it does not finish, in "+x.Place, ", in "), who+" is still running: "+x.Message
	case x.Test != nil:
		shape, text = failedTestShape(x.Test), strings.TrimSuffix(who+" fails the test "+x.Test.Name+": "+x.Test.Message, ": ")
	case x.Kind == history.Crashed:
		shape = roles.crashShape(strings.TrimSuffix(cmp.Or(x.Exception, x.Exit)+" in "+x.Place, " in "), f)
		text = strings.TrimSuffix(who+" ends with "+x.Exit+": "+explanation(x.Reason, x.Error, x.Message), ": ")
	case x.Kind == history.Hung:
		shape, text = strings.TrimSuffix("it does not end after SIGTERM, in "+x.Place, ", in "), who+" is still running: "+x.Message
	case x.Assertion != "":
		shape, text = x.Assertion, who+" "+x.AssertionText()
	case x.Kind == history.DeclaredFailure:
		text = who + " declares a failure: " + x.Message
	case x.Kind == history.BadDeclaration:
		shape, _, _ = strings.Cut(shape, `": `)
		text = who + " prints " + x.Message
	}
	if reportLostReply(e, r, f, text) {
		return
	}
	shape = finer(shape, callerPart(x))
	rule := processRules[slices.IndexFunc(processRules, func(r checkers.Rule) bool { return r.ID == string(x.Kind) })]
	evidence := []uint64{f.Seq}
	if x.Kind != history.Hung && x.Test == nil && !x.KeepsExiting { // whose last lines are stacks, or a summary
		evidence = append(lastLine(e, f), f.Seq)
	}
	r.Find(rule.ID, shape, rule.Class, evidence, "at %s %s", f.At, text)
	if shape == shapeWithoutIDs(x.Message) { // engine 5 kept the letters of hexadecimal ids
		r.Formerly(Shape(x.Message))
	}
	switch {
	case x.Deadlock:
		r.Headline("Deadlock in " + x.Caller)
	case x.Test != nil && !x.Unfinished:
		r.Headline("Test failed")
	case explanation(x.Error) != "" && roles[f.Client] != "":
		r.Headline(fmt.Sprintf("%s crashed: %.120s", roles[f.Client], explanation(x.Reason, x.Error)))
	case x.Kind == history.DeclaredFailure && x.Assertion == "":
		r.Headline(fmt.Sprintf("%.120s", x.Message))
	}
}

// explanation returns the first line that may say why a process has ended. SLF4J's notices about loggers never do,
// but are the last output of a program that has no logger.
func explanation(lines ...string) string {
	for _, line := range lines {
		if line != "" && !strings.HasPrefix(line, "SLF4J") {
			return line
		}
	}
	return ""
}

// callerPart names the user's function in the signature of a crash or a hang. That of a test has its name instead.
func callerPart(x *history.ProcessFailure) string {
	switch {
	case x.Deadlock:
		return "deadlock in " + x.Caller
	case x.Caller == "" || x.Test != nil || x.KeepsExiting:
		return ""
	}
	return "in " + x.Caller
}

// lastLine returns the position of the line with the error of a failure, or else of the line that the process printed last.
func lastLine(e *checkers.Evidence, f *history.Fact) (last []uint64) {
	for i := len(e.Ops) - 1; i >= 0; i-- {
		op := &e.Ops[i]
		switch {
		case op.Kind != history.Note || op.Source == history.FromSimulator || op.Client != f.Client || op.Call > f.Seq:
		case strings.Contains(op.Name, cmp.Or(f.Guest.Failure.Reason, f.Guest.Failure.Error)):
			return []uint64{op.Call}
		case last == nil:
			last = []uint64{op.Call}
		}
	}
	return last
}

// ClientAssertions counts the assertions that clients evaluated. A run that has one is not vacuous, even without operations.
func ClientAssertions(log *history.Log) (n int) {
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == history.AssertionEvaluated && f.Client > 0 {
			n++
		}
	}
	return n
}

package runchecks

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// BackgroundCrash is the id of the rule about threads and child processes.
const BackgroundCrash = "background-crash"

var backgroundRule = checkers.Rule{
	ID: BackgroundCrash, Checker: BackgroundCrash, Class: outcome.Bug, Severity: checkers.Progress, Threat: processRules[0].Threat,
	Quote: "No uncaught exception ends a thread, and no worker process crashes.",
}

// Background reports the crashes below the main processes. It examines nothing if there are none.
func Background(roles Roles) checkers.Checker {
	return checkers.New(backgroundRule.Checker, []checkers.Rule{backgroundRule}, func(e *checkers.Evidence, r *checkers.Result) {
		if e.Log.End == nil {
			return
		}
		for _, c := range e.Log.End.BackgroundCrashes {
			x, host := c.Failure, r.HostName(c.Client)
			part := "thread"
			if c.Command != "" {
				part = "child process"
			}
			r.Examined(1)
			r.Find(BackgroundCrash, roles.backgroundShape(c), outcome.Bug, backgroundEvidence(e.Log, c), "%s", backgroundMessage(e.Log, c))
			r.Headline(fmt.Sprintf("A %s of %s crashed: %.120s", part, cmp.Or(roles[c.Client], host), cmp.Or(x.Exception, x.Exit)))
		}
	})
}

func backgroundMessage(log *history.Log, c recorded.BackgroundCrash) string {
	text := "an uncaught exception ends a thread of " + log.HostName(c.Client)
	if c.Command != "" {
		text = fmt.Sprintf("a child process of %s (%s) ends with %s", log.HostName(c.Client), c.Command, c.Failure.Exit)
	}
	return strings.TrimSuffix(fmt.Sprintf("at %s %s: %s", c.At, text, c.Failure.Message), ": ")
}

// BackgroundCrashOf returns the crash that a finding of Background reports.
func BackgroundCrashOf(log *history.Log, f outcome.Finding) (recorded.BackgroundCrash, bool) {
	for _, c := range log.End.BackgroundCrashes {
		if f.Rule == BackgroundCrash && slices.Equal(f.Evidence, backgroundEvidence(log, c)) && strings.Contains(f.Signature, Roles(nil).backgroundShape(c)) {
			return c, true
		}
	}
	return recorded.BackgroundCrash{}, false
}

// Provoked describes a crash that the simulator may have caused.
func Provoked(log *history.Log, c recorded.ProvokedCrash) outcome.Finding {
	rule, message := backgroundRule, backgroundMessage(log, c.BackgroundCrash)
	if c.Main {
		rule = processRules[0]
		message = strings.TrimSuffix(fmt.Sprintf("at %s %s ends with %s: %s", c.At, log.HostName(c.Client), c.Failure.Exit, c.Failure.Message), ": ")
	}
	return outcome.Finding{
		Checker: rule.Checker, Rule: rule.ID, Class: rule.Class, Quote: rule.Quote, Message: message,
		Signature: rule.ID + ": " + Roles(nil).backgroundShape(c.BackgroundCrash), Evidence: backgroundEvidence(log, c.BackgroundCrash),
	}
}

// backgroundShape has one shape for all the ways in which a function can fail to reach a server.
func (roles Roles) backgroundShape(c recorded.BackgroundCrash) string {
	x := c.Failure
	if x.Exception != "" && missesServer.MatchString(x.Message) && !statesViolation.MatchString(x.Message) {
		x.Exception = "a network error"
	}
	shape := strings.TrimSuffix(cmp.Or(x.Exception, x.Exit)+" in "+cmp.Or(x.Place, c.Command), " in ")
	return finer(shape, roles.part(c.Client))
}

// backgroundEvidence returns the line with the error. If the history lacks it, the last event before the crash ends the timeline.
func backgroundEvidence(log *history.Log, c recorded.BackgroundCrash) []uint64 {
	message := c.Failure.Message
	for _, op := range slices.Backward(log.Ops) {
		if op.Kind == history.Note && op.Client == c.Client && op.CallAt <= c.At && message != "" && strings.Contains(op.Name, message) {
			return []uint64{op.Call}
		}
	}
	for _, f := range slices.Backward(log.Facts) {
		if f.At <= c.At {
			return []uint64{f.Seq}
		}
	}
	return nil
}

package judge

import (
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// The rows about a failure that follows what the simulator has done to that very process.

var causes = map[recorded.Circumstance]string{
	recorded.ToldToStop:  "the request to stop",
	recorded.Redeployed:  "a graceful restart",
	recorded.Interrupted: "interrupting the test at the end of the run",
	recorded.DiskFailed:  "an injected disk error",
	recorded.CallRefused: "a system call that is not simulated",
	recorded.Restarting:  "the order in which the servers started",
}

// namesStop matches the last words of a program that takes a request to stop for an error. The last clause must say no more than that.
var namesStop = regexp.MustCompile(`(?i)(^|[:=\]] ?"?|\d )((got|caught|received|stopped|exiting|on|by|signal),? )*` +
	`(sigterm|terminated|terminating|signal \d+|interrupt(ed)?|context canceled|server closed|shut(ting)? ?down|stopping)` +
	`(,? (signal|received|exiting|stopping|shutting down))*\W*$`)

// isOnlyCode matches the error of an exit that has no message.
var isOnlyCode = regexp.MustCompile(`^(SystemExit(: -?\d+)?)?$`)

// toldToStop lets a program end with any code, or by an interrupt. An assertion that it fails then is its final check.
func (j *judge) toldToStop(e *entry) decision {
	x := e.failure
	if x == nil || x.after != recorded.ToldToStop && x.after != recorded.Interrupted {
		return decision{}
	}
	if x.isAssertion() && (x.ofTest || !x.wasInterrupted()) {
		return decision{}
	}
	return whileStopping(e)
}

// redeployed is toldToStop for a graceful restart. A final check counts only at the end of a run, when the work is complete.
func (j *judge) redeployed(e *entry) decision {
	switch x := e.failure; {
	case x == nil || x.after != recorded.Redeployed:
		return decision{}
	case x.isAssertion(), e.Rule == string(history.DeclaredFailure):
		return harmless
	}
	return whileStopping(e)
}

// whileStopping excuses an exit code or an interrupt of a program that was told to stop, and doubts any other failure.
func whileStopping(e *entry) decision {
	x := e.failure
	switch own := x.chain[0]; {
	case x.isAssertion(), own.IsMistake(), x.isViolent():
	case own.Type == "" || own.Type == "SystemExit":
		if isOnlyCode.MatchString(own.Text) || namesStop.MatchString(own.Text) {
			return harmless
		}
	case own.IsInterrupt():
		return harmless
	case e.Rule == runchecks.BackgroundCrash && (x.wasInterrupted() || x.raisesConnectionError()): // its client was closed under it
		return harmless
	}
	return doubt(e, causes[x.after])
}

// teardown covers an invariant that a test breaks after its body has ended on request. That may be a fixture which deletes
// its nodes, or the shutdown of the code under test.
func (j *judge) teardown(e *entry) decision {
	if e.Rule != string(recorded.Always) || e.Property == nil || e.Property.Transaction == nil || j.run.Expected.has(e.Finding) {
		return decision{}
	}
	t := e.Property.Transaction
	tearsDown := func(f history.Fact) bool {
		return f.Kind == factkind.TestTearsDown && f.Client == t.Author && f.At < t.At
	}
	return doubt(e, "the teardown of the test").onlyIf(slices.ContainsFunc(j.Facts, tearsDown))
}

// provokedBy lets a process fail fast.
func provokedBy(c recorded.Circumstance) func(*judge, *entry) decision {
	return func(_ *judge, e *entry) decision { return harmless.onlyIf(e.failure != nil && e.failure.after == c) }
}

// failedBefore covers the teardown or the final check of a program that an earlier failure has kept from doing all its work.
func (j *judge) failedBefore(e *entry) decision {
	x := e.failure
	if x == nil || x.invariant {
		return decision{}
	}
	same := func(process int) bool { return process == x.process || process == 0 || x.process == 0 }
	hasQuit := slices.ContainsFunc(j.quitters, func(q quitter) bool { return same(q.process) && q.at <= x.endedAt })
	for _, first := range j.entries {
		if first.failure == nil || first.optional || first.ruling == "" || !same(first.process) || first.at > x.at && !x.further {
			continue
		}
		gaveUp := first.warning.Kind == warnings.GaveUp
		if x.further && first.ruling == recorded.Stands || gaveUp && (hasQuit || x.after != "" || x.at >= j.StoppedAt()) {
			return doubt(e, "an earlier failure of the program")
		}
	}
	return decision{}
}

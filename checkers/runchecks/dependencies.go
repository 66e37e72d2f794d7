package runchecks

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// Dependencies has, for the number of each server, the servers that it depends on.
type Dependencies map[int][]int

// reportEarlyExit reports a failure as a limitation if it is an exit for want of a dependency, and says whether it has.
// The supervisor has recorded that with the failure. For older plans it is estimated from d.
func (d Dependencies) reportEarlyExit(e *checkers.Evidence, r *checkers.Result, f *history.Fact, roles Roles) bool {
	x, dependency, how := f.Guest.Failure, d.unavailableAtStart(e.Log, f), ""
	if isEarlyExit(e.Log, f) {
		dependency, how = x.Away.Server, " ("+absenceText(e.Log, x.Away)+")"
	}
	if dependency == 0 {
		return false
	}
	if e.Log.End == nil || roles.outageOf(e.Log, history.ServerAsClient(dependency)).fact == nil {
		how += "; it recovers later"
	}
	shape := finer("a server exits at its start while a dependency is down", roles.part(f.Client))
	r.Find(string(history.Crashed), shape, outcome.Limitation, append(lastLine(e, f), f.Seq),
		"at %s %s ends with %s during its start, while %s, on which it depends, is unavailable%s: %s",
		f.At, r.HostName(f.Client), x.Exit, r.HostName(history.ServerAsClient(dependency)), how,
		cmp.Or(x.Reason, x.Error, x.Message, "it prints no error"))
	r.Headline("Server cannot start without its dependency")
	return true
}

func isEarlyExit(log *history.Log, f *history.Fact) bool {
	return f.Kind == history.ProcessFailed && f.Guest.Failure.Away != nil && f.Guest.Failure.Away.AtStart && cameBack(log, f)
}

func absenceText(log *history.Log, a *recorded.Absence) string {
	if a == nil {
		return "a fault had hit it"
	}
	return supervisor.Describe(a, log.HostName(history.ServerAsClient(a.Server)))
}

// cameBack reports whether a server that has failed was ready in the end, or was excused from that.
// If it has run out of retries, that limit is the finding, and not the exits that its policy has handled.
func cameBack(log *history.Log, failed *history.Fact) bool {
	return !slices.ContainsFunc(log.Facts, func(f history.Fact) bool {
		return f.Kind == factkind.NotReadyAgain && f.Client == failed.Client && !f.Guest.OutOfRetries
	})
}

// Tolerated reports whether a fact is an exit after which the restart that the user asked for has helped. That is no finding.
func Tolerated(log *history.Log, f *history.Fact) bool {
	return f.Kind == history.ProcessFailed && f.Guest.Failure.ByPolicy && cameBack(log, f)
}

// RestartNotes returns a warning for each such exit.
func (roles Roles) RestartNotes(log *history.Log) (all []history.Warning) {
	for i := range log.Facts {
		f := &log.Facts[i]
		if !Tolerated(log, f) {
			continue
		}
		x, rule, restart := f.Guest.Failure, string(history.Crashed), "its restart policy starts it again"
		if supervisor.IsLostSession(x.Away) {
			restart = "is started again"
		}
		w := history.Warning{
			Kind: history.OptionalRuleBroken, Rule: rule, Subject: finer(rule+": "+x.Exit, roles.part(f.Client)),
			Message: fmt.Sprintf("at %s %s ends with %s (%s), and %s: %s",
				f.At, log.HostName(f.Client), x.Exit, absenceText(log, x.Away), restart, cmp.Or(x.Reason, x.Error, x.Message, "it prints no error")),
			Remedy: `if it must not rely on a restart, write "checks: all" in the file`,
		}
		if d, named := defects.OfCrash(log, f); named {
			w = d.Warning(rule, w.Message)
		}
		all = append(all, w)
	}
	return all
}

package runchecks

import (
	"regexp"
	"slices"
	"strings"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Accepting a cause accepts what follows from it, so a wrong link could hide a bug. A finding is linked only if the loss of a
// server is enough to explain it. That is never so for a rule of safety.

// waitRules are broken by a correct program that waits for a lost server.
var waitRules = []string{
	guestchecks.LockGranted, guestchecks.LeaderElected, guestchecks.Stuck, "barrier-opens", "item-processed", "eventually", "within", string(history.Hung),
}

var (
	// missesServer matches the errors of a program that cannot use a server.
	missesServer = regexp.MustCompile(`(?i)connect|refused|unreachable|unavailable|timed? ?out|deadline|broken pipe|\bEOF\b|` +
		`resol(ve|ution)|no such host|unknownhost|not known|ECONN|ENOTFOUND|EAI_AGAIN|bad gateway`)
	// statesViolation matches the errors with which a program's own check of safety ends it.
	statesViolation = regexp.MustCompile(`(?i)assert|invariant`)
)

// incident is what a finding says of one process: that it crashed or hung, or is not ready.
type incident struct {
	finding *outcome.Finding
	process int // as in history.Op.Client; 0 if the finding is about no single one
	at      clock.Instant
	fact    *history.Fact           // nil for a crash below the main process
	crash   *history.ProcessFailure // nil unless it is one
}

func (roles Roles) incidentOf(log *history.Log, f *outcome.Finding) incident {
	for _, c := range log.End.BackgroundCrashes {
		if f.Signature == BackgroundCrash+": "+roles.backgroundShape(c) {
			x := c.Failure
			crash := &history.ProcessFailure{Kind: history.Crashed, Exit: x.Exit, Exception: x.Exception, Place: x.Place, Message: x.Message}
			return incident{finding: f, process: c.Client, at: c.At, crash: crash}
		}
	}
	for i := range log.Facts {
		switch x := &log.Facts[i]; {
		case !slices.Contains(f.Evidence, x.Seq):
		case f.Rule == string(history.Crashed) && isCrash(x):
			return incident{finding: f, process: x.Client, at: x.At, fact: x, crash: x.Guest.Failure}
		case f.Rule == recoversRule.ID && (x.Kind == factkind.NotReadyAgain || x.Kind == factkind.ReadyLate):
			return incident{finding: f, process: x.Client, at: x.At, fact: x}
		}
	}
	return incident{finding: f}
}

// FailedProcess returns the process whose crash or lack of readiness a finding reports, as in history.Op.Client, or 0.
func (roles Roles) FailedProcess(log *history.Log, f *outcome.Finding) int {
	return roles.incidentOf(log, f).process
}

// linker links the findings of one run.
type linker struct {
	roles     Roles
	log       *history.Log
	outages   []outage
	incidents []incident // one for each finding
}

// LinkCauses sets Follows in each finding that the loss of a server explains. A cause follows nothing itself.
func (roles Roles) LinkCauses(log *history.Log, checks []outcome.Check) {
	l := linker{roles: roles, log: log, outages: roles.outages(log)}
	for _, c := range checks {
		for i := range c.Findings {
			l.incidents = append(l.incidents, roles.incidentOf(log, &c.Findings[i]))
		}
	}
	for _, o := range l.outages {
		cause := l.findingOf(o)
		if cause == nil {
			continue
		}
		origin := cause.Follows
		if origin.Rule == "" {
			origin = recorded.Origin{Rule: cause.Rule, Signature: cause.Signature, Class: string(cause.Class)}
		}
		for _, x := range l.incidents {
			if x.finding.Follows.Rule == "" && x.finding.Signature != origin.Signature && l.explains(o, x) {
				l.link(x.finding, origin)
			}
		}
	}
}

// link puts a finding under an origin, with all that has followed from it.
func (l *linker) link(f *outcome.Finding, origin recorded.Origin) {
	for _, x := range l.incidents {
		if x.finding == f || x.finding.Follows.Signature == f.Signature {
			x.finding.Follows = origin
		}
	}
}

// findingOf returns the finding that reports an outage, or nil.
func (l *linker) findingOf(o outage) *outcome.Finding {
	for _, x := range l.incidents {
		if x.fact == nil || x.finding.Class != outcome.Bug {
			continue
		}
		if x.fact == o.fact || isCrash(x.fact) && isCrash(o.fact) && l.roles.sameCrash(x.fact, o.fact) {
			return x.finding
		}
	}
	return nil
}

func (l *linker) explains(o outage, x incident) bool {
	switch {
	case x.crash != nil:
		return l.deprives(o, x.process) && l.crashFollows(o, x)
	case x.fact != nil && x.fact.Kind == factkind.ReadyLate:
		return false
	case x.process != 0:
		return x.process == o.process || l.deprives(o, x.process)
	case x.finding.Rule == recoversRule.ID:
		return l.failsProbe(o, x)
	case slices.Contains(waitRules, x.finding.Rule):
		return slices.ContainsFunc(l.cited(x.finding), func(process int) bool { return l.deprives(o, process) })
	}
	return false
}

// deprives reports whether an outage takes a role from a process of another.
func (l *linker) deprives(o outage, process int) bool {
	return l.roles[process] != l.roles[o.process] && l.losesRole(o) && Uses(l.log, process, o.process)
}

// losesRole reports whether the role has no majority left. A system that does not survive the loss of fewer has a second bug.
func (l *linker) losesRole(o outage) bool {
	margin := 0
	for process := -1; l.roles[process] != ""; process-- {
		switch {
		case l.roles[process] != l.roles[o.process]:
		case slices.ContainsFunc(l.outages, func(other outage) bool { return other.process == process }):
			margin--
		default:
			margin++
		}
	}
	return margin <= 0
}

// crashFollows is false for a crash that came first, and for one whose error is not about a missing server.
func (l *linker) crashFollows(o outage, x incident) bool {
	f := x.crash
	text := f.Exception + " " + f.Error + " " + f.Message
	switch {
	case x.finding.Class == outcome.Limitation: // it exits at its start for want of a dependency
		return f.Away == nil || f.Away.Server == -o.process
	case x.at < o.since || f.Test != nil || statesViolation.MatchString(text):
		return false
	}
	return missesServer.MatchString(text) || f.Error == "" && f.Away != nil && f.Away.Server == -o.process
}

// failsProbe reports whether an outage explains that the probe, or the readiness check of the whole system, never succeeds.
func (l *linker) failsProbe(o outage, x incident) bool {
	overdueBefore := func(f history.Fact) bool { return f.Kind == history.RecoveryOverdue && f.At < o.since }
	if slices.ContainsFunc(l.log.Facts, overdueBefore) {
		return false
	}
	if x.fact != nil {
		return l.losesRole(o)
	}
	for _, op := range slices.Backward(l.log.Ops) {
		if op.Kind == history.Probe && op.Status != history.Pending {
			return op.Status != history.OK && (l.losesRole(o) || strings.Contains(op.Error, l.log.HostName(o.process)))
		}
	}
	return l.losesRole(o)
}

// cited returns the processes whose events are the evidence of a finding.
func (l *linker) cited(f *outcome.Finding) (processes []int) {
	for i := range l.log.Ops {
		if op := &l.log.Ops[i]; slices.Contains(f.Evidence, op.Call) {
			processes = append(processes, op.Client)
		}
	}
	for i := range l.log.Facts {
		if x := &l.log.Facts[i]; slices.Contains(f.Evidence, x.Seq) {
			processes = append(processes, x.Client)
		}
	}
	return processes
}

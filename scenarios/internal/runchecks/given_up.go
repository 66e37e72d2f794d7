package runchecks

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
	"github.com/zoobreak/zoobreak/internal/histories/optional"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// AllowGivingUp turns into warnings the failures of programs since the longest of the outages began, and the findings that may follow
// from those or from an exit. A program that stays alive must work again, and a violation of safety follows from no exit.
func AllowGivingUp(log *history.Log, out *outcome.Outcome, outages []fault.Clause) {
	if len(outages) == 0 {
		return
	}
	g := findGivingUp(log, outages)
	if len(g.quitters) == 0 {
		return
	}
	checks := out.Checks[:0]
	for _, c := range out.Checks {
		c.Findings = slices.DeleteFunc(c.Findings, func(f outcome.Finding) bool {
			explained := g.explains(f)
			if explained {
				out.Warn(g.warning(f))
			}
			return explained
		})
		if c.Verdict != outcome.Fail || len(c.Findings) > 0 {
			checks = append(checks, c)
		}
	}
	out.Checks = checks
	if len(optional.GivenUp(out)) == 0 {
		g.warnOfExit(out)
	}
}

// warnOfExit tells of a client that has ended during the outage without an error, and has so broken no rule.
func (g givingUp) warnOfExit(out *outcome.Outcome) {
	for i := range g.log.Facts {
		f := &g.log.Facts[i]
		if f.Kind != history.Returned || f.Seq < g.outage.On.Seq || f.At >= g.outage.End() {
			continue
		}
		if connected, _ := g.requestsOf(f.Client); connected {
			message := fmt.Sprintf("%s ended at %s, in an outage of %s, so its recovery was not tested", g.log.HostName(f.Client), f.At, g.outage.On.Fault.For)
			out.Warn(history.Warning{Kind: optional.GaveUp, Message: message, Remedy: "if the program must outlast such an outage, let it retry"})
			return
		}
	}
}

// givingUp is an outage, and the processes that have given up since it began.
type givingUp struct {
	log      *history.Log
	outage   history.FaultSpan
	quitters []int // as in history.Op.Client; 0 is any process
}

func findGivingUp(log *history.Log, outages []fault.Clause) givingUp {
	g, spans := givingUp{log: log}, log.FaultSpans()
	longest := slices.MaxFunc(outages, func(a, b fault.Clause) int { return cmp.Compare(a.For, b.For) })
	i := slices.IndexFunc(spans, func(s history.FaultSpan) bool {
		return s.On.Fault.For == longest.For && s.On.Fault.Is(string(longest.Kind))
	})
	if i < 0 || log.End == nil {
		return g
	}
	g.outage = spans[i]
	healed := false // from then on, programs are told to stop
	for i := range log.Facts {
		f := &log.Facts[i]
		healed = healed || f.Kind == history.Healed
		if f.Seq < g.outage.On.Seq {
			continue
		}
		if g.isOwnFailure(f) || f.Kind == history.Returned && !healed && g.leavesWork(f) {
			g.quitters = append(g.quitters, f.Client)
		}
	}
	for _, c := range log.End.BackgroundCrashes {
		if c.At >= g.outage.On.At {
			g.quitters = append(g.quitters, c.Client)
		}
	}
	if a := log.End.Abort; a != nil && a.Kind == history.GuestPanicked {
		g.quitters = append(g.quitters, 0)
	}
	return g
}

func (g givingUp) isOwnFailure(f *history.Fact) bool {
	if f.Kind != history.ProcessFailed {
		return f.Kind == history.TestFailed
	}
	kind := f.Guest.Failure.Kind
	return kind == history.Crashed || kind == history.DeclaredFailure || isAssertion(kind) && g.hasLasted(f.At)
}

func isAssertion(kind history.FailureKind) bool {
	return kind == history.AlwaysFailed || kind == history.UnreachableReached
}

// usualOutage is about as long as the outages of other runs get.
const usualOutage = 10 * time.Second

// hasLasted reports whether the outage is still on at an instant, and is longer by then than usual. An assertion that fails
// then may only say that a call succeeds within its retries. One that fails afterwards shows what the outage has left behind.
func (g givingUp) hasLasted(at clock.Instant) bool {
	return g.outage.On.At.Add(usualOutage) <= at && at <= g.outage.End()
}

// leavesWork reports whether an exit may be due to the outage. A client often learns only afterwards that its call has failed,
// and its clean-up may then read and delete. A process that never used the network cannot have noticed the outage.
func (g givingUp) leavesWork(exit *history.Fact) bool {
	connected, later := g.requestsOf(exit.Client)
	writes := func(name string) bool {
		return strings.HasPrefix(name, "create") || name == "setData" || name == "multi"
	}
	if exit.At > g.outage.End() {
		return connected && !slices.ContainsFunc(later, writes)
	}
	dials := func(f history.Fact) bool { return f.Kind == history.Dialed && f.Client == exit.Client }
	return connected || slices.ContainsFunc(g.log.Facts, dials)
}

// requestsOf reports whether a process has used ZooKeeper, and returns the names of its requests that succeeded after the outage.
func (g givingUp) requestsOf(process int) (connected bool, later []string) {
	for i := range g.log.Ops {
		op := &g.log.Ops[i]
		if op.Kind != history.Wire || op.Client != process {
			continue
		}
		connected = true
		if op.Status == history.OK && op.CallAt > g.outage.End() {
			later = append(later, op.Name)
		}
	}
	return connected, later
}

// ofOneProcess are the rules of progress that a process must keep whatever the others do.
var ofOneProcess = []string{
	guestchecks.Recovers, guestchecks.Rests, guestchecks.BusyLoop,
	guestchecks.ViewConverges, guestchecks.RegisteredOnce, guestchecks.LeaderNotified, "holder-notified",
}

// ofSafety are the rules of safety that no list of rules has.
var ofSafety = []string{"always", "property-panic", string(history.BadDeclaration), string(history.AssertionFailed)}

func (g givingUp) explains(f outcome.Finding) bool {
	aboutSafety := func(r checkers.Rule) bool { return r.ID == f.Rule && r.Severity != checkers.Progress }
	processes, latest := g.evidenceOf(f)
	switch {
	case isAssertion(history.FailureKind(f.Rule)):
		return g.hasLasted(latest)
	case slices.Contains(ofSafety, f.Rule), slices.ContainsFunc(slices.Concat(guestchecks.Rules(), checkers.Rules()), aboutSafety):
		return false
	case f.Checker == ProcessChecker, f.Checker == testChecker, f.Checker == BackgroundCrash:
		return len(processes) == 0 || latest >= g.outage.On.At
	case slices.Contains(ofOneProcess, f.Rule):
		return g.includesAny(processes)
	case f.Rule == "item-processed":
		consumers := g.consumers()
		return len(consumers) == 0 || g.includesAny(consumers)
	}
	return true
}

func (g givingUp) includesAny(processes []int) bool {
	return slices.ContainsFunc(g.quitters, func(quitter int) bool { return quitter == 0 || slices.Contains(processes, quitter) })
}

// evidenceOf returns the processes whose events a finding cites, and the instant of the last one.
func (g givingUp) evidenceOf(f outcome.Finding) (processes []int, latest clock.Instant) {
	for i := range g.log.Ops {
		if op := &g.log.Ops[i]; slices.Contains(f.Evidence, op.Call) {
			processes, latest = append(processes, op.Client), max(latest, op.CallAt)
		}
	}
	for i := range g.log.Facts {
		if x := &g.log.Facts[i]; slices.Contains(f.Evidence, x.Seq) {
			processes, latest = append(processes, x.Client), max(latest, x.At)
		}
	}
	return processes, latest
}

func (g givingUp) consumers() (all []int) {
	for i := range g.log.Facts {
		if f := &g.log.Facts[i]; f.Kind == factkind.DeclaredProcessed && !slices.Contains(all, f.Client) {
			all = append(all, f.Client)
		}
	}
	return all
}

func (g givingUp) warning(f outcome.Finding) history.Warning {
	who := "a program"
	if g.quitters[0] != 0 {
		who = g.log.HostName(g.quitters[0])
	}
	return history.Warning{
		Kind: optional.GaveUp, Rule: f.Rule, Subject: f.Signature,
		Message: fmt.Sprintf("%s gave up in an outage of %s, so %s is no finding: %s", who, g.outage.On.Fault.For, f.Rule, f.Message),
		Remedy:  "if the program must outlast such an outage, let it retry; a custom fault of that length makes this a finding",
	}
}

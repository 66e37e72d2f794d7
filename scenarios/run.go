package scenarios

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/sim/divergence"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// Engine is the version of what turns a plan into a run: the simulator, and for guests the runtime of tier B.
// Findings record it; those without one are of engine 1. Since engine 5, a plan runs by the rules of the engine that drew it.
const Engine = engine.Latest

// Options says how to run, and what to keep. None of it changes what happens.
type Options struct {
	Observer

	History bool   // keep plan and history in the outcome
	Trace   bool   // keep a line for every event, and below it what guests log until the next
	Until   uint64 // stop after this event; 0: run to the end
	// CrashPoints counts the crash points that guest servers reach, for a sweep.
	CrashPoints bool
	// Asked, if set, takes the names of the bugs whose switches the servers came to. With another bug the run would be the same.
	Asked map[string]bool
	// Look, if set, keeps samples of the events in a window, instead of a trace, and stops
	// where it ends.
	Look  *divergence.Window
	Guest guest.Options // for scenarios with guests; Key and Schedule are the plan's
	// KnownLoops are the signatures of busy loops that other runs had. These are reported without the usual patience.
	KnownLoops []string
	// CrossCheck adds the cross-checks, as every command and zootest do. Their models then search every run that fails,
	// and one in so many of the others. 0 leaves them out.
	CrossCheck uint64
	// Ended, if set, is called when the run is over and checking begins; Checked, before the cross-checks begin.
	Ended, Checked func()
	// Second, if set, gets the history and the outcome of a run that reached its end, before the verdict is
	// settled. It may add checks, but Recheck does not repeat them: checkers belong in the Scenario.
	Second func(s *Scenario, p *Plan, log *history.Log, out *outcome.Outcome)
	// Judged, if set, gets the outcome before the guests are wound down, which can fail
	// for reasons of theirs and must not cost the result.
	Judged func(*outcome.Outcome)

	Debugging trap.Debugging // of real processes
	// Snapshots is for package worker. If it is set, a plan with a Root may skip its start-up.
	Snapshots *tape.Cache
	// Shared is the time of the plan until which other runs are expected to be like this one. It may get a snapshot there too.
	Shared time.Duration

	// ReviveKilled makes this a control run, which shows whether killed in-process guests hold up the others through
	// memory that they share: see guest.Bubble.ReviveKilled. Unlike the other options it changes what happens.
	ReviveKilled bool
	// EraseData makes this a control run too. It ends by erasing the servers, and warns if a ready workload does not notice.
	EraseData bool
	// Resets makes it a control run that resets the variables of Scenario.GoMemory.
	Resets Resets
	// Hasty shortens long waits after the faults. A program that is only slow may then fail, so the verdict must not be reported.
	Hasty bool
	// Variation makes this a control run for a question of an earlier one.
	Variation Variation
	// Open, if set, gets what the run leaves open, before Judged is called. The caller then makes the control runs.
	Open *judge.OpenPoints
}

// Resets says when a control run resets the package variables of Go guests.
type Resets = runner.Resets

// The values of Resets.
const ResetAtKills, ResetAlways = runner.ResetAtKills, runner.ResetAlways

// Run runs a plan and judges what it saw. Clean reports whether this process may run
// another: guests that cannot be wound down stay in it.
//
// It makes one run. Only if that leaves points about real processes open, and the caller does not take them, does it make their control runs.
func Run(s *Scenario, p *Plan, o Options) (out *outcome.Outcome, clean bool) {
	if o.Open == nil {
		return runAndAnswer(s, p, o)
	}
	if s.HasInProcessGuests() { // a pool isolates their runs if one affects the next, so only state within a run is a mistake
		s.properties().Forget()
	}
	b := s.bind(o.Variation.apply(s.withSessionLimits(p)))
	v := b.newView()
	return b.run(o, b.prepareArchives(), v)
}

func (b *binding) run(o Options, archives deployment.Archives, v *view.View) (out *outcome.Outcome, clean bool) {
	p := b.plan
	options := runner.Options{
		History: o.History, Trace: o.Trace, CrashPoints: o.CrashPoints, ReviveKilled: o.ReviveKilled, Until: o.Until, Look: o.Look,
		Guest: o.Guest, KnownLoops: o.KnownLoops, Debugging: o.Debugging, Snapshots: o.Snapshots, Shared: o.Shared, Archives: archives,
		Observing: b.observing(o.Observer), EraseData: o.EraseData, NewService: func(a runner.Access) runner.Service { return b.newService(o, a) },
	}
	options.KeepRunning, options.Repeats = p.KeepRunning || o.Variation.Repeats > 0, o.Variation.Repeats
	options.Hasty, options.Memory, options.Resets = o.Hasty, b.scenario.GoMemory, o.Resets
	options.Judged = func(out *outcome.Outcome) {
		b.scenario.closeLedger(out) // the runner adds the warnings that depend on the verdict
		o.Open.Cache = suspectCache(v, p, o, out)
		if len(out.Findings()) > 0 || o.EraseData {
			o.Open.Logged = nil
		}
		if o.Variation.Checkout != nil && out.Plan != nil {
			out.Plan = withUsedPath(p, v).JSON()
		}
		if o.Judged != nil {
			o.Judged(out)
		}
	}
	if o.CrossCheck > 0 && b.repeats() {
		options.Repeat = func() string {
			again, _ := Run(b.scenario, p, Options{})
			return again.Digest
		}
	}
	plan := b.planForRunner()
	if date := v.Date(); !date.IsZero() { // snapshots have the plan's date
		plan.Date, options.Snapshots = date, nil
	}
	return runner.Run(b.forRunner(v), plan, options)
}

// repeatOneIn is how many runs of the general scenarios there are for each that is run twice. The plan's timing seed picks them.
const repeatOneIn = 32

// repeats reports whether a plan is run twice. A change that only depends on the order of a map breaks no other rule.
func (b *binding) repeats() bool {
	return len(b.scenario.Workloads) > 0 && !b.scenario.HasGuests() && b.plan.Noise[0].Key%repeatOneIn == 1
}

// judge checks the history of a run, and completes its outcome.
func (set *CheckerSet) judge(log *history.Log, out *outcome.Outcome, o Options) {
	s, p := set.scenario, set.plan
	out.Beyond, out.Processes = p.Beyond, set.processes()
	notify(o.Ended)
	run := set.check(log, out)
	s.noteCheckersFiles(log)
	notify(o.Checked)
	if log.End.Complete() && o.CrossCheck > 0 {
		set.CrossCheck(log, out, o.CrossCheck)
	}
	if o.Open != nil {
		*o.Open = set.openPointsOf(log, o.Variation)
	}
	if log.End.Complete() && o.Second != nil {
		o.Second(s, p, log, out)
	}
	if monitor := o.Monitor; monitor != nil && (log.End.Complete() || log.End.Abort != nil && log.End.Setup == nil) {
		monitor(out, log)
	}
	set.settle(log, out, run)
	set.requireProperties(out)
	s.closeLedger(out)
	if o.History {
		out.Plan = p.JSON()
	}
}

func notify(f func()) {
	if f != nil {
		f()
	}
}

// Recheck judges the history of a saved run of the plan again, without running anything. The saved outcome must have
// its History. The result is that of Run with Options.CrossCheck set to 1.
func Recheck(s *Scenario, p *Plan, saved *outcome.Outcome) *outcome.Outcome {
	return s.bind(p).recheck(saved)
}

func (b *binding) recheck(saved *outcome.Outcome) *outcome.Outcome {
	out, log := judge.Reopen(saved), *saved.History
	if log.End == nil {
		log.End = runchecks.EarlyEnd(saved)
	}
	set := b.checkers()
	run := set.check(&log, &out)
	if log.End.Complete() {
		set.CrossCheck(&log, &out, 1)
	}
	set.settle(&log, &out, run)
	judge.Recall(&out, saved)
	b.requireProperties(&out)
	b.scenario.closeLedger(&out)
	return &out
}

// NeedsTierB says why tier A could not finish a run. It returns "" if that is not what happened.
func NeedsTierB(o *outcome.Outcome) (why string) {
	if i := slices.IndexFunc(o.Checks, func(c outcome.Check) bool { return c.Name == runchecks.TierCheck }); i >= 0 {
		return o.Checks[i].Reason
	}
	return ""
}

// Shape is a message without its numbers, so that equal failures have equal signatures.
func Shape(s string) string { return runchecks.Shape(s) }

package runner

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/divergence"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// Options are those of scenarios.Options that are about running, and not about checking.
type Options struct {
	History, Trace, CrashPoints, ReviveKilled bool
	EraseData, KeepRunning, Hasty             bool
	Until                                     uint64
	Look                                      *divergence.Window
	Guest                                     guest.Options
	KnownLoops                                []string
	Judged                                    func(*outcome.Outcome)
	Debugging                                 trap.Debugging
	Snapshots                                 *tape.Cache
	Shared                                    time.Duration
	Observing                                 Observing
	Repeats                                   int // see scenarios.Variation

	Memory Memory // nil: nothing is watched
	Resets Resets
	// NewService is called once for each world, before it has machines.
	NewService func(Access) Service
	// Archives are those of the scenario's Java programs.
	Archives deployment.Archives
	// Repeat, if set, runs the plan again and returns its digest, which must be that of this run.
	Repeat func() string
	// RealTime is nil in virtual time. With it, Decided may be set, and reports whether the run can end after its faults.
	RealTime RealTime
	Decided  func(*history.Log) bool

	tape        *tape.Session
	forecasts   *trap.Forecasts     // nil with in-process guests, whose runs cannot be repeated in one process
	failedAlone *history.SetupError // see deployment.Options
}

// Run runs a plan, and has its service judge it. Clean reports whether this process may run another.
func Run(s *resolved.Scenario, p *resolved.Plan, o Options) (out *outcome.Outcome, clean bool) {
	if o.History {
		o.Guest.Lines = max(o.Guest.Lines, reportedLines)
	}
	if s.Kinds.HasInProcess() {
		return runInBubble(s, p, o)
	}
	if o.usesCaches(p) {
		o.forecasts = new(trap.Forecasts)
	}
	return runSessions(s, p, o)
}

// runSessions starts a run in one way after the other, until one has an outcome. After a wrong forecast it begins again
// without forecasts, and the snapshot stays in use.
func runSessions(s *resolved.Scenario, p *resolved.Plan, o Options) (out *outcome.Outcome, clean bool) {
	hasForecasts := o.forecasts != nil && !o.forecasts.Wrong
	for o.tape = range o.sessions(s, p) {
		w, err := runWorld(s, p, o)
		if hasForecasts && o.forecasts.Wrong {
			w.discard()
			break
		}
		if out, clean = w.conclude(err); out != nil {
			return out, clean
		}
	}
	if hasForecasts && o.forecasts.Wrong {
		return runSessions(s, p, o)
	}
	return nil, clean
}

// reportedLines is how many lines of each guest are kept of a run whose history is asked for.
const reportedLines = 20_000

// runWorld builds a world without in-process guests, and runs its phases. If the probe turns out to need clients, it starts
// again without waiting for the probe.
func runWorld(s *resolved.Scenario, p *resolved.Plan, o Options) (w *world, err error) {
	var alone deployment.ProbeFailsAlone
	stopsEarly := o.Until > 0 || o.Look != nil || o.Debugging.StopAt > 0
	if stopsEarly && p.Rules.FromReady && s.Startup.ProbeServes { // events are numbered in the world that counts, so find that first
		w = build(s, p, Options{NewService: o.NewService, Archives: o.Archives, CrashPoints: o.CrashPoints}, nil)
		errors.As(w.try(w.start), &alone)
	} else {
		w = build(s, p, o, nil)
		if err := w.run(w.phases()); !errors.As(err, &alone) {
			return w, err
		}
	}
	w.tearDownGuests()
	o.failedAlone = alone.Setup
	if o.failedAlone != nil && o.Debugging.Print != nil {
		const text = "[simulator] it does not succeed without clients, so the run starts again with them"
		o.Debugging.Print(history.OutputLine{At: w.now(), Process: "probe", Text: text})
	}
	w = build(s, p, o, nil)
	return w, w.run(w.phases())
}

// conclude judges a world whose phases have ended with err, and tears it down. There is no outcome if the run must be
// repeated without its snapshot.
func (w *world) conclude(err error) (out *outcome.Outcome, clean bool) {
	if w.tape.Failed() {
		return nil, w.discard()
	}
	o := w.options
	out = w.finish(w.deployment.CheckEverReady(cmp.Or(w.guestError(), err)))
	if o.Judged != nil {
		o.Judged(out)
	}
	if o.Debugging.Stopped != nil && w.sim.Kernel.Cause() == kernel.Limit {
		o.Debugging.Stopped(w.deployment.Hosts(w.secrets.Mask()))
	}
	return out, w.tearDownGuests()
}

// finish judges the run. Err is why it could not go on, if so.
func (w *world) finish(err error) (out *outcome.Outcome) {
	w.finished = true
	w.deployment.Mute()
	w.recordLoop(err)
	w.deployment.RecordMishaps()
	log := w.log.Sorted()
	log.End = w.end(err)
	log.Inputs, log.LookedAt = w.deployment.Inputs(), w.scenario.View.SeenFiles()
	w.hideFolderNames(log)
	w.learnVariables()
	w.secrets = w.deployment.Secrets()
	unmasked := *log
	maskMessages(w.secrets.Mask(), log)
	out = w.judge(log)
	w.deployment.WarnOfLikelyMistakes(log, out)
	w.addAliases(out, &unmasked)
	inEveryRun := w.secrets.Mask() // a signature must not depend on whether source is quoted, or a replay would not match it
	if w.programs != nil {
		w.programs.stop()
	}
	if w.options.History {
		log.Disk, log.Exchanges, log.HalfOpen = w.sim.DiskEvents(), w.exchanges.notable(log), w.sim.HalfOpen()
		log.Checkout = w.scenario.View.Checkout()
		if w.bubble != nil {
			w.bubble.Annotate(log)
		}
		w.deployment.AddCallSites(log)
		judge.LocateSecondStart(out, log)
		w.secrets = w.secrets.With(loginsInSources(log))
		out.History = log
		if len(out.Findings())+len(out.Doubts) > 0 {
			log.Files, log.Traffic = w.deployment.OutputFiles(), w.deployment.Traffic(log, out.Findings(), w.secrets.Mask())
		}
	}
	w.showRealPaths(out)
	out.Records, out.Trace = w.trace, traceLines(w.trace)
	out.CrashPoints = w.crashPointsReached()
	if w.sampler != nil {
		out.Samples = w.sampler.Samples()
	}
	trap.MaskTrace(w.secrets.Mask())
	out.Masked = w.maskedArguments()
	return maskOutcome(inEveryRun, w.secrets.Mask(), out)
}

// watch keeps what is asked for of the events.
func (w *world) watch(o Options) {
	w.sim.Kernel.StopAfter(o.Until)
	w.sim.Kernel.StopBefore(o.Debugging.StopAt)
	switch {
	case o.Look != nil:
		w.sim.Kernel.StopAfter(o.Look.To)
		w.sampler = divergence.Watch(w.sim.Kernel, *o.Look)
	case o.Trace:
		w.sim.Kernel.Trace(w.record)
		for _, r := range w.runtimes {
			r.Echo(w.recordLogLine)
		}
	}
}

// judge describes the run, and has the service check its history.
func (w *world) judge(log *history.Log) *outcome.Outcome {
	out := newOutcome(w.scenario, w.plan)
	out.Digest, out.Events, out.VirtualNS = w.digest(), w.sim.Kernel.Events(), int64(w.now())
	for _, h := range w.delays {
		out.ThreadPoints = out.ThreadPoints.Add(h.Reached)
	}
	out.Aimed, out.Orders = w.aimedPairs(log), w.orders() // that completes the names in the ledger
	out.Faults, out.Start.Leader = w.sim.Ledger().Counts(), w.firstLeader
	out.Memory = w.changedMemory()
	w.deployment.Describe(log, out)
	w.service.Judge(log, out)
	if report := w.options.Observing.Report; report != nil {
		report(w.observation(log, out))
	}
	return out
}

func (w *world) digest() string { return fmt.Sprintf("%016x", w.sim.Kernel.Digest()) }

func newOutcome(s *resolved.Scenario, p *resolved.Plan) *outcome.Outcome {
	return &outcome.Outcome{Scenario: s.Name, Seed: p.Seed, Exact: s.Kinds.Exact(), Tier: s.Kinds.Tier(), Checks: []outcome.Check{}, Faults: []outcome.FaultCount{}}
}

// failed is the outcome of a run that ended with nothing but this.
func failed(s *resolved.Scenario, p *resolved.Plan, c outcome.Check) *outcome.Outcome {
	out := newOutcome(s, p)
	out.Checks = append(out.Checks, c)
	judge.Settle(out, judge.Needs{})
	return out
}

// maxWarningsOfKind bounds the warnings of a run whose program words each error differently.
const maxWarningsOfKind = 20

// warn adds a warning, unless the run has one about the same problem.
func (w *world) warn(x history.Warning) {
	ofKind := slices.DeleteFunc(slices.Clone(w.warnings), func(old history.Warning) bool { return old.Kind != x.Kind })
	if len(ofKind) < maxWarningsOfKind && !slices.ContainsFunc(ofKind, x.Same) {
		w.warnings = append(w.warnings, x)
	}
}

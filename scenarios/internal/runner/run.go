package runner

import (
	"cmp"
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/internal/host/trap/tape"
	"github.com/zoobreak/zoobreak/internal/lib/invariant"
	"github.com/zoobreak/zoobreak/sim/divergence"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/kernel"
)

// Options are those of scenarios.Options that are about running, and not about checking.
type Options struct {
	History, Trace, CrashPoints, ReviveKilled bool
	EraseData                                 bool
	Until                                     uint64
	Look                                      *divergence.Window
	Guest                                     guest.Options
	KnownLoops                                []string
	Judged                                    func(*outcome.Outcome)
	Debugging                                 trap.Debugging
	Snapshots                                 *tape.Cache
	Shared                                    time.Duration

	// Archives are those of the scenario's Java programs.
	Archives Archives
	// Repeat, if set, runs the plan again and returns its digest, which must be that of this run.
	Repeat func() string

	tape        *tape.Session
	failedAlone *history.SetupError // see readiness
}

// Run runs a plan, and has its service judge it. Clean reports whether this process may run another.
func Run(s *Scenario, p *Plan, o Options) (out *outcome.Outcome, clean bool) {
	if o.History {
		o.Guest.Lines = max(o.Guest.Lines, reportedLines)
	}
	if s.Kinds.HasInProcess() {
		return runInBubble(s, p, o)
	}
	for o.tape = range o.sessions(s, p) {
		w, err := startWorld(s, p, o)
		if out, clean = w.proceed(err, o); out != nil {
			break
		}
	}
	return out, clean
}

// reportedLines is how many lines of each guest are kept of a run whose history is asked for.
const reportedLines = 20_000

// proceed is the run of a world that has started, on one screen. Err is why the start has failed, if it has.
// There is no outcome if the run must be repeated without its snapshot.
func (w *world) proceed(err error, o Options) (out *outcome.Outcome, clean bool) {
	if err == nil {
		err = w.begin()
	}
	if w.tape.Failed() {
		return nil, w.discard()
	}
	if err == nil {
		err = w.awaitScaledFaults()
	}
	w.faultsOver = true
	if err == nil {
		err = w.awaitRetransmissions()
	}
	if err == nil && !w.Kernel.Stopped() && o.EraseData {
		err = w.eraseData()
		w.Kernel.Stop() // no rule holds for such a run
	}
	if err == nil && !w.Kernel.Stopped() {
		w.followSessions()
		if o.ReviveKilled && w.bubble != nil { // late enough that the run has failed to recover by itself
			w.bubble.ReviveKilled(w.Kernel.Now().Add(min(w.scenario.Settle/4, 10*time.Second)))
		}
		err = w.settle()
	}
	if observer, ok := w.service.Hooks.(serverObserver); ok && err == nil && !w.Kernel.Stopped() {
		err = observer.Audit()
	}
	if err == nil && !w.Kernel.Stopped() {
		err = w.checkClaims()
	}
	if err == nil && !w.Kernel.Stopped() {
		err = w.cleanUpServers()
	}
	if w.tape.Failed() {
		return nil, w.discard()
	}
	if err == nil && o.Repeat != nil && !w.Kernel.Stopped() && o.Repeat() != w.digest() {
		err = invariant.Violation{Sentence: "two runs of one plan have the same events"}
	}
	out = w.finish(w.checkEverReady(cmp.Or(w.guestError(), err)), o)
	if o.Judged != nil {
		o.Judged(out)
	}
	if o.Debugging.Stopped != nil && w.Kernel.Cause() == kernel.Limit {
		o.Debugging.Stopped(w.hosts())
	}
	return out, w.tearDownGuests()
}

// finish judges the run. Err is why it could not go on, if so.
func (w *world) finish(err error, o Options) (out *outcome.Outcome) {
	w.finished = true
	w.recordLoop(err)
	w.recordMishaps()
	log := w.Log.Sorted()
	log.End = w.end(err)
	w.maskMessages(log)
	out = w.judge(log)
	w.warnOfLikelyMistakes(log, out)
	if w.programs != nil {
		w.programs.stop()
	}
	if o.History {
		log.Disk, log.Exchanges, log.HalfOpen = w.DiskEvents(), w.exchanges.notable(log), w.HalfOpen()
		log.Inputs = w.inputs()
		out.History = log
		if len(out.Findings())+len(out.Doubts) > 0 {
			log.Files, log.Traffic = w.outputFiles(), w.traffic(log, out.Findings())
		}
	}
	w.showRealPaths(out)
	out.Records, out.Trace = w.trace, traceLines(w.trace)
	out.CrashPoints = w.crashPointsReached()
	if w.sampler != nil {
		out.Samples = w.sampler.Samples()
	}
	return w.maskOutcome(out)
}

// WarmUp is how long the servers run before the first client: programs are started when
// the service is up, and many take "no server" at their first call for an answer.
const WarmUp = 500 * time.Millisecond

// phase begins a part of the run and lets virtual time pass. An assertion of the servers
// that does not hold ends the run as an error; any other panic is a bug of ours and is not
// caught.
func (w *world) phase(begin func(), d time.Duration) (err error) {
	defer func() {
		switch v := recover().(type) {
		case nil:
		case invariant.Violation:
			err = v
		default:
			panic(v)
		}
	}()
	begin()
	return w.Kernel.Run(w.Kernel.Now().Add(d))
}

// watch keeps what is asked for of the events.
func (w *world) watch(o Options) {
	w.Kernel.StopAfter(o.Until)
	w.Kernel.StopBefore(o.Debugging.StopAt)
	switch {
	case o.Look != nil:
		w.Kernel.StopAfter(o.Look.To)
		w.sampler = divergence.Watch(w.Kernel, *o.Look)
	case o.Trace:
		w.Kernel.Trace(w.record)
		for _, r := range w.runtimes {
			r.echo(w.recordLogLine)
		}
	}
}

// judge describes the run, and has the service check its history.
func (w *world) judge(log *history.Log) *outcome.Outcome {
	out := newOutcome(w.scenario, w.plan)
	out.Digest, out.Events, out.VirtualNS = w.digest(), w.Kernel.Events(), int64(w.Kernel.Now())
	out.Faults, out.Calls, out.Endings, out.Declared = w.Ledger().Counts(), w.trappedCalls(), w.endings(), w.declared()
	out.Aimed = w.aimedPairs(log)
	w.describeStart(log, out)
	w.service.Judge(log, out)
	return out
}

func (w *world) digest() string { return fmt.Sprintf("%016x", w.Kernel.Digest()) }

func newOutcome(s *Scenario, p *Plan) *outcome.Outcome {
	return &outcome.Outcome{Scenario: s.Name, Seed: p.Seed, Exact: s.Kinds.Exact(), Tier: s.Kinds.Tier(), Checks: []outcome.Check{}, Faults: []outcome.FaultCount{}}
}

// failed is the outcome of a run that ended with nothing but this.
func failed(s *Scenario, p *Plan, c outcome.Check) *outcome.Outcome {
	out := newOutcome(s, p)
	out.Checks = append(out.Checks, c)
	out.Settle(0)
	return out
}

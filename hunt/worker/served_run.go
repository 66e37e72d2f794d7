package worker

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/codecov"
	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/hunt/internal/recovery"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

// servedRun is one run in a worker, with what it collects for its answer.
type servedRun struct {
	request  request
	scenario *scenarios.Scenario
	plan     *scenarios.Plan
	answers  *json.Encoder
	monitor  Monitor
	kept     *workerState

	observed patterns.Observation
	open     judge.OpenPoints
	evidence *history.Log // nil unless the run is complete
	cost     trial.Cost
	judging  stopwatch
	asked    map[string]bool
	between  codecov.Hits
}

// run answers as soon as the run is judged, which is before its guests are wound down. It reports whether they all ended.
func (r *servedRun) run() (clean bool) {
	write, end := writer(r.answers, serversHaveDisks(r.scenario))
	defer end()
	if r.request.Keep.Has(trial.Asked) {
		r.asked = map[string]bool{}
	}
	if r.request.Keep.Has(trial.Code) {
		r.between = r.kept.counters.Take()
	}
	options, answered := r.options(), false
	options.Judged = func(out *outcome.Outcome) {
		answered = true
		write(r.answer(out))
	}
	out, clean := scenarios.Run(r.scenario, r.plan, options)
	if !answered {
		write(r.answer(out))
	}
	return clean
}

var resets = map[trial.Mode]scenarios.Resets{trial.ResetAtKills: scenarios.ResetAtKills, trial.ResetAlways: scenarios.ResetAlways}

func (r *servedRun) options() scenarios.Options {
	q := r.request
	o := scenarios.Options{
		History:      q.Keep.Has(trial.History) || q.Keep.Has(trial.HistoryOfFailure),
		Trace:        q.Keep.Has(trial.Trace),
		CrashPoints:  q.Keep.Has(trial.CrashPoints),
		Until:        q.Until,
		Look:         q.Look,
		Asked:        r.asked,
		CrossCheck:   crossCheck(q.Keep),
		KnownLoops:   q.Loops,
		ReviveKilled: q.Mode == trial.ReviveKilled,
		EraseData:    q.Mode == trial.EraseData,
		Hasty:        q.Mode == trial.Hasty,
		Resets:       resets[q.Mode],
		Variation:    q.Variation,
		Open:         &r.open,
		Ended:        func() { r.judging.lap() },
		Checked:      func() { r.cost.Checks = r.judging.lap() },
		Second:       r.keepEvidence,
	}
	o.Guest.CallSites = q.Keep.Has(trial.CallSites)
	o.Monitor = r.monitor.judge
	if failures := r.scenario.GoFailures; failures != nil {
		o.Monitor = func(out *outcome.Outcome, log *history.Log) {
			Monitor(func() *outcome.Finding { return failures(log) }).judge(out, log)
		}
	}
	o.Debugging.Sites = q.Keep.Has(trial.ProcessSites)
	if r.scenario.HasGuests() {
		o.Report = func(seen patterns.Observation) { r.observed = seen }
		o.Fully = q.Keep.Has(trial.FullObservation)
	}
	if q.Keep.Has(trial.Output) {
		o.Debugging.Print = func(l history.OutputLine) { r.answers.Encode(answer{Printed: &l}) }
	}
	if !q.Fresh {
		o.Snapshots, o.Shared = &r.kept.snapshots, q.Shared
	}
	return o
}

func (r *servedRun) keepEvidence(_ *scenarios.Scenario, _ *scenarios.Plan, log *history.Log, _ *outcome.Outcome) {
	r.evidence = log
	r.cost.Records, r.cost.Second = len(log.Ops)+len(log.Facts)+len(log.Frames), r.judging.lap()
}

func (r *servedRun) answer(out *outcome.Outcome) answer {
	q := r.request
	out.Settings = r.scenario.StoredSettings()
	a := answer{Inputs: r.kept.inputs.addInputs(r.evidence)}
	a.Answer = trial.Answer{Outcome: out, Hardest: card.Hardest(r.evidence, out), Asked: sorting.Keys(r.asked)}
	a.Open = r.open
	a.Snapshot, a.Startups = r.kept.snapshots.TakeUse(), r.kept.snapshots.Startups()
	if r.evidence != nil {
		r.addEvidence(&a)
	}
	mayFail := len(out.Findings()) > 0 || len(r.open.Logged) > 0 // a control run can turn a logged error into a finding
	if mayFail && (q.Keep.Has(trial.Sample) || q.Keep.Has(trial.Clues)) && r.scenario.HasGuests() {
		a.Clues = shrink.ReadCluesOfAnyRun(r.plan.Faults, cmp.Or(r.evidence, out.History), out)
	}
	if a.Clues != nil {
		a.Clues.Mishaps = r.observed.Mishaps
		a.Clues.NameWrites(r.observed.Timetable)
	}
	if q.Keep.Has(trial.Timetable) {
		a.Timetable = r.observed.Timetable
	}
	if q.Keep.Has(trial.Code) {
		a.Code, a.Between = r.kept.counters.Take(), r.between
	}
	if !mayFail {
		a.DropIfPassed(q.Keep)
	}
	if q.Keep.Has(trial.Observation) || q.Keep.Has(trial.FullObservation) {
		a.Observed = r.observed
		a.Unshared = scenarios.WhyUnshared(r.scenario, r.plan)
	}
	return a
}

func (r *servedRun) addEvidence(a *answer) {
	a.Outages = recovery.Of(r.evidence, time.Duration(r.plan.Session))
	a.Strikes, a.Cost = coverage.Strikes(r.evidence), r.cost
	a.KilledGuests = a.Outcome.Verdict == outcome.Fail && killsGuests(r.scenario, r.evidence)
	if r.request.Keep.Has(trial.States) {
		a.States = coverage.Of(r.evidence)
	}
}

// killsGuests reports whether a run has ended an incarnation of a client, or of a server that is a Go function.
func killsGuests(s *scenarios.Scenario, log *history.Log) bool {
	servers := s.Service != nil && slices.ContainsFunc(s.Service.Roles, func(r scenarios.Role) bool { return r.Run != nil })
	return s.HasInProcessGuests() && slices.ContainsFunc(log.Facts, func(f history.Fact) bool {
		return f.Kind == history.ClientStopped || servers && f.Kind == history.Stopped
	})
}

package runner

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/silence"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/aim"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// Observing says what a run observes for the plans of other runs.
type Observing struct {
	// Report, if set, gets the observation when the run has been judged.
	Report func(patterns.Observation)

	// Unguarded sends requests through the gate, which joins the parts of one that is written in pieces.
	Unguarded bool
	// Steps follows those of the clients, which a plan that aims at steps does anyway.
	Steps      bool
	StepsUntil time.Duration // later ones are not reported
	// WarmUp measures when the clients have warmed up.
	WarmUp bool
	// Writes finds those of an existing test whose replies can be lost.
	Writes bool
	// Resumed finds what the programs have taken up again after the faults.
	Resumed bool
	// Triggers are counted, those of a server from ServersFrom on.
	Triggers    []aim.Trigger
	ServersFrom time.Duration
	// ActivityStep, if set, asks for the activity of the clients, in steps of that length.
	ActivityStep time.Duration
}

// watchesWrites reports whether the run reads the stacks of an existing test from its start, which rules out a snapshot.
func (o Options) watchesWrites(p *resolved.Plan) bool {
	return o.Observing.Writes || slices.ContainsFunc(p.Faults, lostreply.IsFault)
}

func (w *world) countsTriggers() bool { return len(w.options.Observing.Triggers) > 0 }

func (w *world) observation(log *history.Log, out *outcome.Outcome) patterns.Observation {
	o := patterns.Observation{
		Complete: log.End.Complete(), Failed: len(out.Findings()) > 0,
		CannotStartTwice: slices.ContainsFunc(out.Warnings, judge.CannotStartTwice),
		Conditions:       declared.HasProperty(out.Recipes, recorded.Eventually),
		Holders:          out.Recipes != nil && out.Recipes.Acquisitions+out.Recipes.Terms > 0,
		// Attempts, like deadlines, are judged only while no fault is felt.
		Deadlines: declared.HasProperty(out.Recipes, recorded.Within) || declared.HasProperty(out.Recipes, recorded.Attempt),
	}
	if requests := cmp.Or(w.requests, w.unaimed); o.Failed && requests != nil {
		o.Mishaps = requests.Mishaps(w.sim.ArmedAt())
	}
	if !o.Complete {
		return o
	}
	w.observeHabits(log, &o)
	o.Finishes, o.Dialed = silence.Finishes(log), w.deployment.DialedProcesses()
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == history.Returned {
			o.Exits = append(o.Exits, clock.Span(f.At.Sub(w.sim.ArmedAt())))
		} else if f.Kind == history.Dialed && f.Client < 0 && !slices.Contains(o.ZooKeeperUsers, -f.Client) { // a server records no other dial
			o.ZooKeeperUsers = append(o.ZooKeeperUsers, -f.Client)
		} else if g := f.Guest; g != nil && g.Statement != nil && g.Statement.DuringFaults {
			o.LongestLimit = max(o.LongestLimit, clock.Span(g.Statement.Limit))
		}
	}
	if w.requests != nil {
		o.Classes = w.requests.Classes.Summaries(w.sim.ArmedAt())
		o.Timetable = w.requests.Timetable(w.sim.ArmedAt())
		o.Warm, o.StartOnly = w.warmAt, o.Timetable.Before(w.warmAt)
	}
	w.observeSteps(&o, log)
	if step := w.options.Observing.ActivityStep; step > 0 {
		o.Activity, o.Lives = w.activity(log, step), w.lives(log)
	}
	if w.options.Observing.Writes {
		o.WatchedWrites, o.Writes = true, w.deployment.WriteTargets()
	}
	if w.requests != nil && w.options.Observing.Unguarded {
		o.Uses = w.requests.UsesAfter(w.sim.ArmedAt().Add(time.Duration(patterns.Started)))
	}
	if w.gate != nil && w.options.Observing.Unguarded {
		o.Unguarded = w.gate.Unguarded()
	}
	for _, t := range w.options.Observing.Triggers {
		times := w.sim.TriggerCount(t.Event, t.Server)
		if t.Event == fault.OnEstablished && w.firstLeader > 0 { // it was elected before the counting began
			times++
		}
		o.Triggers = append(o.Triggers, aim.Count{Trigger: t, Times: times})
	}
	return o
}

// lives describes each client to the patterns that restart it.
func (w *world) lives(log *history.Log) []patterns.Life {
	x, all := held.Of(log), make([]patterns.Life, w.plan.Clients)
	for i := range all {
		for _, op := range x.Requests(i+1, 0, held.Endless) {
			if held.IsHandshake(op) && op.Detail != nil {
				all[i].Session = max(all[i].Session, clock.Span(time.Duration(op.Detail.TimeoutMillis)*time.Millisecond))
			}
		}
		if end := x.Process(i + 1).Returned; end != nil {
			all[i].End = clock.Span(end.At.Sub(w.sim.ArmedAt()))
		}
	}
	return all
}

package trial

import (
	"encoding/json"
	"time"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/codecov"
	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/hunt/internal/recovery"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// Result is all that a trial gives. Several trials may get the same one, so nobody changes its outcome.
// Its JSON is what a worker answers.
type Result struct {
	Answer
	Planning `json:"planning,omitzero"`
	// Open is what the run leaves to control runs.
	Open judge.OpenPoints `json:"questions,omitzero"`
	// FailedControls are the control runs of a run of a seed that have findings to report. The seed judges their plans too.
	FailedControls []FailedControl `json:"-"`
	// KilledGuests says that a failing run has ended an incarnation of a Go function.
	KilledGuests bool `json:"killed_guests,omitempty"`
	// Snapshot and Startups depend on what the worker has run before. The latter are those of which it has snapshots now.
	Snapshot tape.Use   `json:"snapshot,omitzero"`
	Startups []tape.Key `json:"startups,omitempty"`

	// Sent says that a worker was given the request, Reused that it had run something before, and Lost that it ended without
	// an answer. Unstarted adds that it has exited by itself before any worker had answered.
	Sent, Reused, Lost, Unstarted bool `json:"-"`
}

// FailedControl is a control run with a finding of its own.
type FailedControl struct {
	Plan    *scenarios.Plan
	Finding outcome.Finding
}

// DropIfPassed drops what a trial keeps only of a failure, if the run has none.
func (x *Result) DropIfPassed(keep Evidence) {
	out := x.Outcome
	if len(out.Findings()) > 0 {
		return
	}
	x.Clues = nil
	if keep.Has(HistoryOfFailure) && !keep.Has(History) && len(out.Doubts) == 0 {
		out.Plan, out.History = nil, nil
	}
}

// Planning is what the planner and shrinking learn from a trial.
type Planning struct {
	Observed  patterns.Observation `json:"observed,omitzero"`
	Outline   planner.Outline      `json:"outline,omitzero"`
	Drawn     json.RawMessage      `json:"drawn,omitempty"`
	Timetable caveats.Timetable    `json:"timetable,omitempty"`
	// Unshared says why the plan leaves the start of real processes out of any snapshot.
	Unshared string `json:"unshared,omitempty"`
}

// Answer is what came of a run, and what only its evidence says, which stays in the worker.
type Answer struct {
	Outcome *outcome.Outcome  `json:"outcome,omitempty"`
	Hardest card.Class        `json:"hardest,omitempty"` // that happened in it
	CPU     time.Duration     `json:"cpu_ns,omitempty"`  // processor time that it took
	States  []coverage.State  `json:"states,omitempty"`  // in which it was, where they are asked for
	Strikes []coverage.Strike `json:"strikes,omitempty"`
	Cost    Cost              `json:"cost,omitzero"`
	Outages []recovery.Outage `json:"outages,omitempty"`
	Asked   []string          `json:"asked,omitempty"` // the bugs whose switches the servers came to, where they are asked for

	// Code is what the run executed. Between is what the worker executed before it, since its start or its last verdict.
	Code    codecov.Hits `json:"code,omitempty"`
	Between codecov.Hits `json:"between,omitempty"`

	// Clues guide the shrinking of a hunt's failing run of guests.
	Clues *shrink.Clues `json:"clues,omitempty"`
}

// Cost is the processor time that judging a run took. Invariants are judged while it goes on, and are not in it.
type Cost struct {
	Records int           `json:"records"`   // the length of the history: operations, facts and frames
	Checks  time.Duration `json:"checks_ns"` // the checkers of the scenario
	Second  time.Duration `json:"second_ns"` // the second opinion
}

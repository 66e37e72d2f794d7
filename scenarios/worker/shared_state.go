package worker

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// A restart of an in-process guest does not reset package-level variables. The runtime notices a mutex or a channel that a
// killed incarnation holds. Any other such state, such as a counter, a flag or a registry, is found by the control runs here.

// control is a way to run a plan that answers a question about the test, such as whether package-level state causes a failure.
type control string

const (
	// reviveKilled lets killed incarnations wind down some time after the faults.
	reviveKilled control = "revive-killed"
	// secondRun runs the plan twice in one process, and answers with the second outcome.
	secondRun control = "second-run"
)

// controlRequest is a Request as it travels to a worker.
type controlRequest struct {
	Request
	Control control `json:"control,omitempty"`
	// Snapshots lets the worker make and use them. A run that defines a result has none.
	Snapshots bool `json:"snapshots,omitempty"`
	// Planned carries the private part of the Request.
	Planned planned `json:"planned,omitzero"`
}

// doubtSharedState sets aside the findings of a tier B run that package-level state explains.
func (p *Pool) doubtSharedState(q Request, a Answer, reused bool) error {
	o := a.Outcome
	if o == nil || q.Saved != nil || q.Until != 0 || q.Look != nil || o.Tier != "B" {
		return nil
	}
	// A panic in a reused worker is audited first: a new process may be all that it needs.
	if !reused && slices.ContainsFunc(o.Findings(), isPanic) {
		return p.doubtPanics(q, o)
	}
	if a.killedGuests && slices.ContainsFunc(o.Findings(), isAboutProgress) {
		return p.doubtStalls(q, o)
	}
	return nil
}

func isPanic(f outcome.Finding) bool { return f.Rule == string(history.GuestPanicked) }

func isAboutProgress(f outcome.Finding) bool {
	return f.Rule == "service-recovers" || slices.ContainsFunc(guestchecks.Rules(), func(r checkers.Rule) bool {
		return r.ID == f.Rule && r.Severity == checkers.Progress
	})
}

// killsGuests reports whether a run has ended an incarnation of a client, or of a server that is a Go function.
func killsGuests(s *scenarios.Scenario, log *history.Log) bool {
	servers := s.Service != nil && slices.ContainsFunc(s.Service.Roles, func(r scenarios.Role) bool { return r.Run != nil })
	return s.HasInProcessGuests() && slices.ContainsFunc(log.Facts, func(f history.Fact) bool {
		return f.Kind == history.ClientStopped || servers && f.Kind == history.Stopped
	})
}

// doubtStalls sets aside a lack of progress that ends when the killed incarnations may finish what they were doing.
func (p *Pool) doubtStalls(q Request, o *outcome.Outcome) error {
	same := Request{Scenario: q.Scenario, Seed: q.Seed, Plan: q.Plan, Bugs: q.Bugs, Schedule: q.Schedule, Sample: true}
	a, _, err := p.runControl(same, reviveKilled, true)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(a.Outcome.Limits, func(l history.Limit) bool { return l.Kind == history.HeldByKilled })
	if i >= 0 {
		setAside(o, a.Outcome.Limits[i], func(f outcome.Finding) bool { return isAboutProgress(f) && endsWithout(a.Outcome, f) })
	}
	return nil
}

// doubtPanics sets aside a panic that a program has whenever it starts again in the same process.
func (p *Pool) doubtPanics(q Request, o *outcome.Outcome) error {
	known, err := p.panicsOfSecondStart(q.Scenario)
	for _, k := range known {
		setAside(o, history.Limit{
			Kind: history.SharedState, Stack: k.Stack,
			Cause:  "the program panics whenever it starts a second time in one process, also without faults and with an empty disk",
			Remedy: "guests share package-level variables, which a real restart would reset: register or close it only once, or run the program as a real process",
		}, func(f outcome.Finding) bool { return f.Signature == k.Signature })
	}
	return err
}

// panicsOfSecondStart compares the first and the second run of a plan without faults in one process. If both panic
// alike, that is the program's bug. With several processes the first may panic too, but in a later process than the second.
func (p *Pool) panicsOfSecondStart(scenario string) ([]outcome.Finding, error) {
	p.mu.Lock()
	known, ok := p.secondStarts[scenario]
	p.mu.Unlock()
	if ok {
		return known, nil
	}
	plan, err := p.planOf(Request{Scenario: scenario, Seed: scenarios.Seed{Root: 1}})
	if err != nil || plan == nil {
		return nil, err
	}
	plan.Faults, plan.Lasting = plan.Faults[:0], nil
	q := Request{Scenario: scenario, Plan: plan.Compact(), Sample: true, History: true}
	first, _, err := p.runOnce(q, true)
	if err != nil {
		return nil, err
	}
	second, _, err := p.runControl(q, secondRun, true)
	if err != nil {
		return nil, err
	}
	known = slices.DeleteFunc(second.Outcome.Findings(), func(f outcome.Finding) bool {
		_, both := first.Outcome.Find(f.Signature)
		return !isPanic(f) || both && panicked(first.Outcome) == panicked(second.Outcome)
	})
	p.mu.Lock()
	defer p.mu.Unlock()
	p.secondStarts[scenario] = known
	return known, nil
}

// panicked returns the process whose panic ended a run, or 0 if that is not known.
func panicked(o *outcome.Outcome) int {
	if o.History == nil || o.History.End == nil || o.History.End.Abort == nil {
		return 0
	}
	return o.History.End.Abort.Client
}

// setAside turns the chosen findings into doubts.
func setAside(o *outcome.Outcome, l history.Limit, chosen func(outcome.Finding) bool) {
	if !slices.ContainsFunc(o.Findings(), chosen) {
		return
	}
	o.Limits = append(o.Limits, l)
	o.SetAside(func(f outcome.Finding) []history.Limit {
		if chosen(f) {
			return []history.Limit{l}
		}
		return nil
	})
	o.Settle(0)
}

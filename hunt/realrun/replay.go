package realrun

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/apache"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
)

// Replay is a plan to run, and how.
type Replay struct {
	Scenario *scenarios.Scenario
	Plan     *scenarios.Plan
	// Unshrunk, if set, is for the last of several runs, if none has shown the finding. Shrinking leaves a failure only one
	// chance, which may depend on the simulator's timing.
	Unshrunk *scenarios.Plan
	// Signature is the only finding that counts. Without one, any does.
	Signature string
	Accepted  []string // patterns of findings that do not count
	Runs      int
	Apache    bool
	Debug     Debug
	Print     func(history.OutputLine) // gets the output of the clients; may be nil
	Say       func(line string)        // gets what the user should see at once
}

// Result is what the runs have shown.
type Result struct {
	Runs, Shown int
	// Plan and Outcome are those of the first run that shows the Finding, or nil.
	Plan     *scenarios.Plan
	Outcome  *outcome.Outcome
	Finding  outcome.Finding
	Warnings []history.Warning
}

func (r *Result) warn(all []history.Warning) {
	for _, w := range all {
		if !slices.ContainsFunc(r.Warnings, w.Same) {
			r.Warnings = append(r.Warnings, w)
		}
	}
}

// Admit says why the plan cannot run, if it cannot.
func (x *Replay) Admit() error {
	s := x.Scenario
	if errPlatform != nil {
		return errPlatform
	}
	if err := scenarios.AdmitRealTime(s); err != nil {
		return fmt.Errorf("only programs that are clients of ZooKeeper run in real time, and %s does not: %w", s.Name, err)
	}
	switch c := x.Debug.Client; {
	case c > x.Plan.Clients || slices.Contains(x.Plan.Idle, c):
		return fmt.Errorf("the plan does not run client %d, so no debugger can attach to it", c)
	case c > 0 && x.Apache:
		return errors.New("a debugger needs the built-in servers, because Apache's clock does not stop at a breakpoint")
	case x.Apache:
		if _, _, err := x.apacheServer(); err != nil {
			return err
		}
	}
	return s.Admit(x.Plan)
}

func (x *Replay) admitsUnshrunk() bool {
	return x.Unshrunk != nil && x.withPlan(x.Unshrunk).Admit() == nil
}

func (x *Replay) withPlan(p *scenarios.Plan) *Replay {
	other := *x
	other.Plan = p
	return &other
}

func (x *Replay) apacheServer() (settings apache.Settings, classPath string, err error) {
	if settings, err = scenarios.StandaloneSettings(x.Scenario, x.Plan); err == nil {
		classPath, err = apachezk.ClassPath()
	}
	return settings, classPath, err
}

// Run makes the runs of an admitted plan, one after the other. When it returns, none of their processes or files is left.
func (x *Replay) Run(ctx context.Context) (r Result, err error) {
	s := x.Scenario
	if err := scenarios.StartSources(s); err != nil { // or their start would stall the first run
		return r, err
	}
	if missing := scenarios.MissingProperties(s, x.Plan); missing != "" {
		x.Say(missing)
	}
	plan := x.applicablePlan(*x.Plan)
	for r.Runs < x.Runs {
		if r.Runs > 0 && r.Runs == x.Runs-1 && r.Shown == 0 && x.admitsUnshrunk() {
			x.Say("the last run takes the plan as it was before shrinking")
			plan = x.applicablePlan(*x.Unshrunk)
		}
		out, disturbance, err := x.once(ctx, plan)
		if err != nil {
			return r, err
		}
		r.Runs++
		if disturbance == "" {
			r.warn(out.Warnings)
		}
		f, shows := x.findingIn(out)
		if shows && disturbance == "" {
			r.Shown++
			if r.Outcome == nil {
				r.Plan, r.Outcome, r.Finding = plan, out, f
			}
		}
		x.Say(fmt.Sprintf("run %d of %d %s", r.Runs, x.Runs, x.describe(out, disturbance)))
	}
	return r, nil
}

func (x *Replay) once(ctx context.Context, plan *scenarios.Plan) (out *outcome.Outcome, disturbance string, err error) {
	r := newRun(ctx)
	defer r.close()
	if err := r.open(x.withPlan(plan)); err != nil {
		return nil, "", err
	}
	out = scenarios.RunInRealTime(x.Scenario, plan, x.Signature, r, x.Print)
	if r.err == nil && out.Setup != nil {
		r.err = out.Setup
	}
	return out, r.disturbance, r.err
}

func (x *Replay) findingIn(out *outcome.Outcome) (outcome.Finding, bool) {
	if x.Signature != "" {
		f, shows := out.Find(x.Signature)
		return f, shows && verdict.Reported(x.Accepted, f, true)
	}
	return x.anyFinding(out)
}

func (x *Replay) anyFinding(out *outcome.Outcome) (outcome.Finding, bool) {
	all := slices.DeleteFunc(out.Findings(), func(f outcome.Finding) bool { return !verdict.Reported(x.Accepted, f, false) })
	if len(all) == 0 {
		return outcome.Finding{}, false
	}
	return hunt.Telling(all), true
}

// describe completes a sentence about a run.
func (x *Replay) describe(out *outcome.Outcome, disturbance string) string {
	if disturbance != "" {
		return "does not count, because " + disturbance + "; is this machine overloaded?"
	}
	text := "shows nothing"
	if f, shows := x.findingIn(out); shows {
		text = fmt.Sprintf("shows %q", f.Signature)
	} else if f, shows := x.anyFinding(out); shows {
		text = fmt.Sprintf("shows only %q, which is not the plan's finding", f.Signature)
	} else if len(out.Findings()) > 0 {
		text = "shows only findings that the test accepts"
	} else if out.Verdict == outcome.Unknown {
		text = "is undecided: " + out.Reason
	}
	if len(out.Faults) == 0 {
		return text
	}
	fired := slices.DeleteFunc(slices.Clone(out.Faults), func(c outcome.FaultCount) bool { return c.Fired == 0 })
	return fmt.Sprintf("%s (faults fired: %d of %d)", text, len(fired), len(out.Faults))
}

package regression

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Plan is a saved plan, and what has become of it.
type Plan struct {
	hunt.Kept
	Err   error // why it is Unreadable, if its run is the cause and not its file
	Repro *hunt.Repro
	Pool  *worker.Pool
	Exact *outcome.Outcome // the run of the plan itself
	Note  string           // set if it was judged by its signature: see hunt.Replay
	// Found has the run that counts, which may be a neighbor's, and its finding if it fails.
	Found    hunt.Found
	Decides  bool // it fails, with a finding that the test does not ignore
	Warnings []reports.Warning
}

// Examine runs a plan, and if it passes its neighbors. R is nil if the plan is to be read from the file.
func (t *Test) Examine(ctx context.Context, file string, r *hunt.Repro, when neighbors.When) Plan {
	p := Plan{Kept: hunt.Kept{File: file, State: hunt.Unreadable}, Repro: r}
	var err error
	if r == nil {
		p.Repro, err = hunt.ReproOf(file)
	}
	if err == nil {
		p.Found.Scenario, p.Pool, err = t.Open(p.Repro)
	}
	if err != nil {
		p.Says = err.Error()
		return p
	}
	p.Repro.Signature = scenarios.MaskSignature(p.Found.Scenario, p.Repro.Signature)
	if p.Repro.Signature == "" && t.ExactUnsigned {
		when = min(when, neighbors.IfSaved)
	}
	s, o := p.Found.Scenario, t.neighborOptions(p.Found, filepath.Base(file)+" passes", when)
	o.Exact.History = o.Exact.History || p.Repro.Inputs != nil
	o.Exact.BeforeHunt = o.Exact.BeforeHunt && s.Clients == t.Scenarios[0].Clients // otherwise the plan has a worker of its own
	c, err := p.Repro.Check(ctx, p.Pool, o)
	if err != nil {
		p.Err, p.Says = err, file+": "+err.Error()
		return p
	}
	p.Test, p.State, p.Says, p.Neighbors, p.Exact, p.Note = s.Name, c.State, c.Says, c.Evidence, c.Exact, c.Note
	p.Found, p.Decides = hunt.Seen(s, c.Plan, c.Outcome, c.Finding), c.State == hunt.Fails && t.Expect == ""
	p.Found.Reproduced, p.Found.Of, p.Found.Variants = 1, 1, 1
	t.weighFindings(&p)
	for _, w := range c.Exact.Warnings { // these stand for findings, so a plan that passes must not be silent about them
		if warnings.IsOfProgram(w) || w.Kind == warnings.ToolchainLimit {
			p.Warnings = append(p.Warnings, inSavedPlan(w))
		}
	}
	if p.State != hunt.Fails && t.Expect == "" {
		for _, w := range c.Asides {
			w.Message = "in a neighbor of a saved plan, " + w.Message
			p.Warnings = append(p.Warnings, reports.Warning{Warning: w})
		}
	}
	return p
}

// weighFindings applies the test's expectation to the run of a plan, and warns of the bugs that its acceptances hide.
func (t *Test) weighFindings(p *Plan) {
	for _, f := range p.Found.Outcome.Findings() {
		if t.Expect != "" && t.Expect.Decides(f) && verdict.Reported(t.Patterns(), f, true) && (!p.Decides || !t.Expects(f)) {
			p.State, p.Found.Finding, p.Decides = hunt.Fails, f, true
		}
		if w := verdict.HiddenBug(f); verdict.HidesBug(t.Patterns(), f) && !t.Expects(f) {
			p.Warnings = append(p.Warnings, inSavedPlan(w))
		}
	}
}

// neighborOptions returns the options for one plan. Its lines of progress begin with why.
func (t *Test) neighborOptions(f hunt.Found, why string, when neighbors.When) neighbors.Options {
	o := t.Neighbors
	o.Scenario, o.When, o.Accepted = f.Scenario, min(o.When, when), t.Ignored()
	o.Budget = f.Budget
	if o.Progress == nil {
		o.Progress = func(p neighbors.Progress) { t.Progress(why + "; " + p.String()) }
	}
	return o
}

// tries is how often a saved plan may miss what is expected before another is hunted. In tier A it does now and then, and
// often under the race detector, which shuffles goroutines.
const tries = 8

// runPlans reports whether a plan has ended the test.
func (r *Result) runPlans(ctx context.Context, files []string, seedsFollow bool) (decided bool, err error) {
	when, rounds := neighbors.Always, 1
	if r.Expect != "" && seedsFollow {
		when = neighbors.IfDrifted
	}
	if r.Expect != "" && !r.Scenarios[0].Exact() {
		rounds = tries
	}
	r.Neighbors.Exact.BeforeHunt = seedsFollow && !r.inGo // a Go test runs each plan in a new worker
	for i, file := range slices.Repeat(files, rounds) {
		r.Progress(fmt.Sprintf("saved plan %d of %d", i%len(files)+1, len(files)))
		r.BeforePlan(file)
		p := Plan{Kept: hunt.Kept{File: file, State: hunt.Unreadable}, Err: ctx.Err()}
		if p.Err == nil {
			p = r.Examine(ctx, file, nil, when)
		}
		if p.Decides && r.failsWithoutFaults(p.Found, p.Pool) {
			return true, nil
		}
		if p.Decides {
			p.Found.FindCause(p.Pool)
		}
		decided = r.endsAt(p)
		if decided || i < len(files) {
			r.Plans, r.Warnings = append(r.Plans, p), append(r.Warnings, p.Warnings...)
			err = r.AfterPlan(p)
		}
		if decided || err != nil {
			break
		}
	}
	return decided, err
}

// endsAt reports whether nothing runs after a plan.
func (t *Test) endsAt(p Plan) bool {
	return !t.onlyPlans() && (p.State == hunt.Unreadable || p.Decides && (t.Expect != "" || !t.Settings.KeepGoing))
}

// Strays returns a warning for each plan in a folder that no test runs, because of its file's name.
func Strays(folder string) (all []reports.Warning) {
	plans, _ := hunt.PlansIn(folder) // whoever runs them reports an error
	entries, _ := os.ReadDir(folder)
	for _, e := range entries {
		file := filepath.Join(folder, e.Name())
		if !e.Type().IsRegular() || strings.HasPrefix(e.Name(), ".") || slices.Contains(plans, file) || slices.Contains(plans, folder) {
			continue
		}
		if _, err := hunt.LoadRepro(file); err == nil {
			all = append(all, Warning(warnings.PlanUntested, e.Name(), "no test runs the plan %s, because its name does not end with .json", file))
		}
	}
	return all
}

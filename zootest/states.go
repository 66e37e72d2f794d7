package zootest

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// tellKept tells the command zoobreak what has become of each saved plan, and hunts for nothing but what they showed.
func (h *goTest) tellKept(ctx context.Context, into string) {
	h.t.Helper()
	for _, file := range savedPlans(h.t.Name()) {
		if r, err := hunt.LoadRepro(file); err == nil { // stateOf reports the error
			h.use(h.together)
			h.use(h.formOf(r))
		}
		k, err := h.stateOf(ctx, file)
		if err != nil {
			h.t.Fatalf("zootest: %s: %v", file, err)
		}
		if err := hunt.AppendKept(into, k); err != nil {
			h.t.Fatalf("zootest: %s: %v", hunt.PlansEnv, err)
		}
	}
}

// stateOf returns the state of a saved plan. On request it refreshes one that no longer shows its failure itself.
func (h *goTest) stateOf(ctx context.Context, file string) (hunt.Kept, error) {
	x := h.test.Examine(ctx, file, nil, neighbors.Always)
	if x.State == hunt.Fails {
		x.Says = x.Found.Finding.Signature
	}
	k := x.Kept
	k.Test = h.t.Name()
	switch {
	case x.State == hunt.Unreadable:
		return k, nil
	case x.State != hunt.Fails || x.Decides && !h.expects(x.Found.Finding):
	case h.expects(x.Found.Finding) || showsOwn(x):
		k.State = hunt.Expected
	default: // which does not fail a test that expects something
		k.State, k.Says = hunt.Drifted, "it shows an unexpected finding: "+x.Says
	}
	var neighbor *scenarios.Plan
	switch {
	case x.Found.Plan != x.Repro.Plan && showsOwn(x):
		neighbor, k.Says = x.Found.Plan, x.Repro.Signature+" ("+x.Note+")"
	case x.Found.Plan != x.Repro.Plan: // another signature may be another bug, so the plan is not replaced
		k.Says += " (" + x.Note + ")"
		return k, nil
	case k.State == hunt.Fails || k.State == hunt.Expected:
		return k, nil
	case x.Repro.Signature == "":
		k.Says += "; the file does not say what it showed"
		return k, nil
	}
	if os.Getenv(hunt.RefreshEnv) == "" || hunt.PlanPath(file) != file { // the directory of a finding stays as it is
		return k, nil
	}
	err := h.refresh(ctx, x, neighbor, &k)
	return k, err
}

// showsOwn reports whether the run has the finding for which the plan was saved.
func showsOwn(x regression.Plan) bool {
	_, shown := x.Found.Outcome.Find(x.Repro.Signature)
	return shown
}

// refresh puts in the place of a plan one that shows what it showed: its variant, or what the test's seeds have. A failed
// assertion may be another than it showed, and is kept beside a plan that passes.
func (h *goTest) refresh(ctx context.Context, x regression.Plan, variant *scenarios.Plan, k *hunt.Kept) error {
	r := x.Repro
	f, runs, err := h.findAgain(ctx, r.Signature, variant)
	switch {
	case err != nil:
		return err
	case f == nil:
		k.Says += fmt.Sprintf("; a hunt of %d runs does not find it", runs)
		return nil
	case f.Reproduced == 0:
		k.State, k.Says = hunt.Drifted, fmt.Sprintf("%q was seen again, in a run that does not replay", r.Signature)
		return nil
	}
	k.State, k.Refreshed, k.Says = hunt.Fails, true, fmt.Sprintf("%s, with another plan; the saved plan: %s", r.Signature, k.Says)
	if verdict.Accepts(h.test.Patterns(), f.Finding) || h.test.Expect != "" {
		k.State = hunt.Expected
	}
	if variant != nil {
		f.Original = cmp.Or(r.Neighbors.Unshrunk(), f.Original)
	}
	if x.State != hunt.Drifted && f.Finding.Rule == failedRule {
		file, err := h.test.Keep(ctx, h.pool, *f, "")
		k.Refreshed, k.Says = false, k.Says+"; it is kept, and the new plan is "+file
		return err
	}
	return h.test.Rewrite(ctx, h.pool, k.File, h.test.WithOriginal(*f), *f)
}

// findAgain returns the finding of a signature, shrunk, or nil and how many runs did not show it.
func (h *goTest) findAgain(ctx context.Context, signature string, variant *scenarios.Plan) (*hunt.Found, int, error) {
	if variant != nil {
		t := hunt.Triager{Pool: h.pool, Runs: h.test.ShrinkRuns(), Replays: defaults.Confirmations}
		f, err := t.Triage(ctx, h.scenario, variant, signature)
		return &f, 0, err
	}
	h.takeSeedFlag()
	c, err := h.test.Config()
	if err = cmp.Or(err, h.addWorkers(&c)); err != nil {
		return nil, 0, err
	}
	c.Wanted, c.Extra, c.KeepGoing = signature, 0, false // what is accepted is looked for as well
	summary, found, err := hunt.Hunt(ctx, c)
	found = slices.DeleteFunc(found, func(f hunt.Found) bool { return !verdict.Pattern(signature).Selects(f.Finding) })
	if len(found) == 0 {
		return nil, summary.Runs, err
	}
	return &found[0], summary.Runs, err
}

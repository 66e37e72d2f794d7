package campaign

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios/card"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// ReproOf is LoadRepro, completed with what the directory of a finding says about its plan. The result stands alone, and
// still shows when the plan has drifted.
func ReproOf(path string) (*Repro, error) {
	r, err := LoadRepro(path)
	if err != nil || r.Signature != "" || r.beside == nil || r.beside.Edited(r.Plan) {
		return r, err
	}
	x := r.beside
	r.Rule, r.Class, r.Signature = x.Finding.Rule, x.Finding.Class, x.Finding.Signature
	r.Digest, r.PlanSum, r.Tier, r.Engine, r.Go, r.Zoobreak = x.Digest, x.PlanSum, x.Tier, x.Engine, cmp.Or(x.Go, runtime.Version()), x.Zoobreak
	r.Inputs = x.Inputs.Pack()
	if o := new(outcome.Outcome); readJSON(filepath.Join(filepath.Dir(PlanPath(path)), OutcomeFile), o) == nil {
		r.noteRun(o)
	}
	return r, nil
}

// noteRun keeps what the plan did in the run that showed its finding.
func (r *Repro) noteRun(o *outcome.Outcome) {
	r.Fired, r.Reached = Fired(o), o.Calls > 0 && reached(o, card.Threat(r.Rule))
}

// FileName is the name of the plan in a folder of plans.
func (r *Repro) FileName() string {
	return FileName(fmt.Sprintf("%s-%s-%s.json", r.Plan.Scenario, strings.ToLower(cmp.Or(r.Rule, "plan")), idOf(cmp.Or(r.Signature, sumOf(r.Plan)))))
}

// PlansIn returns the plans of a folder: its JSON files, and the directories of findings. A plan's own path gives that plan.
func PlansIn(folder string) (all []string, err error) {
	isFinding := func(dir string) bool {
		_, err := os.Stat(filepath.Join(dir, PlanFile))
		_, err2 := os.Stat(filepath.Join(dir, OutcomeFile))
		return err == nil && err2 == nil
	}
	if info, err := os.Stat(folder); err == nil && !info.IsDir() || isFinding(folder) {
		return []string{folder}, nil
	}
	entries, err := os.ReadDir(folder)
	for _, e := range entries {
		name, path := e.Name(), filepath.Join(folder, e.Name())
		switch {
		case strings.HasPrefix(name, ".") || slices.Contains([]string{AcceptedFile, reports.CampaignFile, reports.ProgressFile}, name):
		case strings.EqualFold(filepath.Ext(name), ".json") || PlanPath(path) != path && exists(PlanPath(path)):
			all = append(all, path)
		}
	}
	return all, err
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// fixedVariants is with how many other timings a plan of real processes must pass. Their runs are slow, so it is far
// fewer than redraws.
const fixedVariants = 4

// Classified is what has become of a saved plan. Its run is the one that fails, if any does.
type Classified struct {
	Replayed
	State   State
	Says    string
	Finding outcome.Finding // of a plan that fails or is expected
}

// Classify replays the plan, and plans near it, and returns its state. Findings of accepted rules do not fail it.
// Plans of one root share a start-up if they are given the same pool.
func (r *Repro) Classify(ctx context.Context, pool *worker.Pool, accepted []string) (c Classified, err error) {
	options := worker.Request{HistoryOfFailure: true}
	run := pool.RunFresh
	if r.Plan.Root != nil {
		run = fromSnapshots(pool)
	}
	c.Replayed, err = replayWith(ctx, pool, run, r.Plan, r.record(), options)
	if err != nil {
		return c, err
	}
	c.judge(r, accepted)
	for i := uint64(1); c.State == Fixed && i <= fixedVariants; i++ {
		variant := redrawn(r.Plan, 0, i)
		options.Scenario, options.Plan = variant.Scenario, variant.JSON()
		out, err := run(options)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return c, err
		}
		if _, shown := out.Find(r.Signature); shown || r.Signature == "" && len(NotAccepted(out, accepted)) > 0 {
			c.Replayed = Replayed{Plan: variant, Outcome: out, Note: "the plan has drifted: it fails only with another timing, which is shown instead"}
			c.judge(r, accepted)
		}
	}
	return c, nil
}

func (c *Classified) judge(r *Repro, accepted []string) {
	o := c.Outcome
	own, shown := o.Find(r.Signature)
	isAccepted := verdict.Accepts(accepted, own)
	switch others, missing := NotAccepted(o, accepted), r.Missing(o); {
	case shown && !isAccepted && own.Follows.Rule == "":
		c.State, c.Finding = Fails, own
	case len(others) > 0:
		c.State, c.Finding = Fails, Telling(others)
	case shown:
		c.State, c.Finding = Expected, own
	case o.Verdict == outcome.Unknown || o.Verdict == outcome.Vacuous:
		c.State, c.Says = Drifted, cmp.Or(o.Reason, "its run has no verdict")
	case r.Signature == "" && len(missing) > 0:
		c.State, c.Says = Drifted, fmt.Sprintf("the fault %q does not fire", missing[0])
	default:
		c.State, c.Says = Fixed, fmt.Sprintf("its faults fire and it passes; %d other timings do not show its failure either", fixedVariants)
	}
	if c.Finding.Rule == "" {
		return
	}
	if c.Says = c.Finding.Rule + ": " + c.Finding.Message; c.Plan != r.Plan {
		c.Says += " (" + c.Note + ")"
	}
}

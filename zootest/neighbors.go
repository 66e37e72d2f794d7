package zootest

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/neighbors"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

var noNeighborsFlag = boolean("no-neighbors", "run only the exact saved plans, and no plans near them")

// neighborOptions returns the options for one plan. Its lines of progress begin with why.
func (h *hunt) neighborOptions(why string, when neighbors.When) neighbors.Options {
	h.t.Helper()
	o := neighbors.Options{Scenario: h.scenario, Accepted: h.rules(), When: when, Effort: neighbors.OfTest}
	if testing.Short() {
		o.Effort = neighbors.OfShortTest
	}
	if isOn(h.t, "no-neighbors", *noNeighborsFlag, false) {
		o.When = neighbors.Never
	}
	if *planFlag != "" { // otherwise the hunt follows
		o.Hunt, o.Notice = h.replayCommand(inlineName).String(), h.announce
	}
	shown := time.Now()
	o.Progress = func(p neighbors.Progress) {
		if time.Since(shown) >= progressEvery {
			shown = time.Now()
			h.announce(why + "; " + p.String())
		}
	}
	return o
}

// reproToKeep returns the plan of a finding together with its original.
func reproToKeep(f campaign.Found) *campaign.Repro {
	r := repro(f)
	r.Neighbors = &neighbors.Stored{Original: f.Original}
	return r
}

// keep saves the plan of a finding beside those that are there, and returns its file. It measures the neighbors afterwards, so
// that the plan outlives a test that is killed meanwhile.
func (h *hunt) keep(ctx context.Context, f campaign.Found) (string, error) {
	h.t.Helper()
	r, file := reproToKeep(f), planFile(h.t.Name(), f)
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return file, err
	}
	file, isNew, err := private.Of(r).Keep(r, file)
	if err != nil || !isNew || h.expects(f.Finding) { // a test that expects a finding hunts for it
		return file, err
	}
	h.measure(ctx, r, f)
	return file, campaign.WriteFile(file, r.JSON())
}

// measure adds the rate of its neighbors to a plan, unless the user wants the finding at once. A plan is useful without it.
func (h *hunt) measure(ctx context.Context, r *campaign.Repro, f campaign.Found) {
	h.t.Helper()
	o := h.neighborOptions("keeping the plan", neighbors.Always)
	o.Budget = private.Of(&f).Budget
	if o.When == neighbors.Never || shrinkBudget(h.t) == 0 || interrupted.Load() || ctx.Err() != nil {
		return
	}
	if err := private.Of(r).Measure(ctx, r, h.pool, o); err != nil {
		h.t.Log(printable.Line("zootest: the neighbors of the plan were not measured: " + err.Error()))
	}
}

package hunt

import (
	"bytes"
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Measure adds the rate of its neighbors to a plan that still fails. It leaves out failures whose runs wait for a watchdog.
func (r *Repro) Measure(ctx context.Context, pool *worker.Pool, o neighbors.Options) error {
	g := r.regression(ctx, pool, o)
	if g.record == nil || g.edited || needsWatchdog(g.record.Finding) {
		return nil
	}
	g.onlyOwn = true // the rate is that of the plan's own failure
	run := func(p *scenarios.Plan) (neighbors.Trial, error) {
		tried, _, err := g.try(g.shown.Of.Trial(trial.Neighbor, p, 0))
		return tried, err
	}
	measured, err := g.neighbors(nil).Measure(neighbors.Runner{Run: run, Progress: o.Progress}, o.Budget)
	if err == nil {
		r.Neighbors = measured
	}
	return err
}

// Keep saves the plan under a name, or beside it if that is taken, and returns its file. It never replaces a file: one with the
// same signature may be the regression test of another bug. If the plan is there already, it writes nothing.
func (r *Repro) Keep(name string) (file string, isNew bool, err error) {
	file = name
	for n := 2; ownfiles.Exists(file); n++ {
		old, err := LoadRepro(file)
		if err == nil && old.Signature == r.Signature && bytes.Equal(old.Plan.Compact(), r.Plan.Compact()) {
			return file, false, nil
		}
		file = fmt.Sprintf("%s-%d.json", strings.TrimSuffix(name, ".json"), n)
	}
	return file, true, ownfiles.WriteFile(file, r.JSON())
}

// originalIn returns the unshrunk plan of a finding's directory, or nil. The shrunk plan runs without it.
func originalIn(dir string) *neighbors.Stored {
	original, err := LoadRepro(filepath.Join(dir, OriginalFile))
	if err != nil {
		return nil
	}
	return &neighbors.Stored{Original: original.Plan}
}

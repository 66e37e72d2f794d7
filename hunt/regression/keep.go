package regression

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
)

// Keep saves the plan of a finding beside those that are there, in place of its draft if it has one. It measures the neighbors
// afterwards, so that the plan outlives a test that is killed meanwhile. There is no file if the plan could not be saved.
func (t *Test) Keep(ctx context.Context, pool *worker.Pool, f hunt.Found, draft string) (file string, err error) {
	r := t.WithOriginal(f)
	remove(draft)
	file, isNew, err := t.write(r, f)
	switch {
	case err != nil:
		return "", err
	case !isNew || t.Expects(f.Finding): // a test that expects a finding hunts for it
		return file, nil
	}
	return file, t.Rewrite(ctx, pool, file, r, f)
}

// Rewrite replaces a file with a plan and the rate of its neighbors.
func (t *Test) Rewrite(ctx context.Context, pool *worker.Pool, file string, r *hunt.Repro, f hunt.Found) (err error) {
	if o := t.neighborOptions(f, "keeping the plan", neighbors.Always); o.When != neighbors.Never && !t.Unmeasured && ctx.Err() == nil {
		err = r.Measure(ctx, pool, o)
	}
	if ctx.Err() != nil { // a plan is useful without a rate
		err = nil
	}
	return errors.Join(err, ownfiles.WriteFile(file, r.JSON()))
}

// WithOriginal returns the plan of a finding as it is kept.
func (t *Test) WithOriginal(f hunt.Found) *hunt.Repro {
	r := t.Repro(f)
	r.Neighbors = &neighbors.Stored{Original: f.Original}
	return r
}

// write makes the folder too. Real processes must not see that appear during a hunt, so for them it gets a mark.
func (t *Test) write(r *hunt.Repro, f hunt.Found) (file string, isNew bool, err error) {
	file = filepath.Join(t.Folders[0], t.PlanName(f, r))
	if len(f.Scenario.Commands()) > 0 {
		err = ownfiles.MakeDir(filepath.Dir(file), ownfiles.Shared)
	} else {
		err = os.MkdirAll(filepath.Dir(file), 0o777)
	}
	if err != nil {
		return "", false, err
	}
	return r.Keep(file)
}

func remove(draft string) {
	if draft != "" {
		defer ownfiles.KeepTime(filepath.Dir(draft))()
		os.Remove(draft) // one that stays is only a larger plan
	}
}

package campaign

import (
	"cmp"
	"context"
	"fmt"
	"runtime"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/neighbors"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// Replayed is the result of replaying a saved plan.
type Replayed struct {
	Plan    *scenarios.Plan // the saved plan, or the neighbor that shows the finding
	Outcome *outcome.Outcome
	// Note is set if the finding was judged by its signature alone, and says why. The saved digest does not apply then.
	Note string
}

// Replay runs a saved plan in a new process. Options says what to keep of the run; record is what the plan showed, or nil.
//
// Another engine, Go release or tier turns the same plan into a slightly different run. A finding from one of those is
// judged by its signature, and if the plan does not show that, its timing variants are tried.
//
// A plan of real processes whose faults no longer do what they did is never a pass.
func Replay(ctx context.Context, pool *worker.Pool, p *scenarios.Plan, record *Record, options worker.Request) (Replayed, error) {
	options.Fresh = true
	g := newRegression(p, record, nil, neighbors.Options{When: neighbors.IfDrifted, Effort: neighbors.OfShortTest})
	c, err := g.on(pool, options).check(ctx)
	return c.Replayed, err
}

// fromSnapshots returns a function that runs plans with a root from its snapshot. A run that fails or is undecided is
// repeated in a new process, and that outcome counts. So is the first run, to audit the snapshot that it makes, unless a hunt will.
func fromSnapshots(pool *worker.Pool) runFunc {
	first := true
	return func(q worker.Request) (*outcome.Outcome, error) {
		restored := pool.Starts().Restored
		out, err := pool.Run(q)
		trusted := !first || pool.Starts().Restored > restored || private.Of(&q).BeforeHunt
		first = false
		if err != nil || pool.Isolation(q.Scenario) != nil || trusted && (out.Verdict == outcome.Pass || out.Verdict == outcome.Vacuous) {
			return out, err
		}
		a, err := pool.Audit(q, out)
		return a.Outcome, err
	}
}

// allowForOtherBuild takes the replay of a plan that another build may have saved, and notes how that differs. If only a
// variant of the plan shows the finding in this build, it returns that.
func (g *regression) allowForOtherBuild(ctx context.Context, x Replayed) (Replayed, error) {
	if g.record != nil && g.record.otherOrigin(x.Outcome) != "" {
		x.Note = g.record.otherOrigin(x.Outcome) + ", so its signature is compared, not its digest"
	}
	switch _, shown := g.own(x.Outcome); {
	case shown || g.When == neighbors.Never:
		return x, nil
	case x.Outcome.Calls > 0: // real processes run by the rules of their plan's engine
		return g.tryRescaled(x)
	case x.Note == "" || g.stored.Measured() && g.When >= neighbors.IfSaved: // the measured family does better
		return x, nil
	}
	variant, runs, err := recurs(ctx, g.runMany, g.plan, g.record.Finding.Signature)
	if variant == nil {
		x.Note += fmt.Sprintf("; neither the plan nor %d timing variants show it", runs)
		return x, err
	}
	x.Note += fmt.Sprintf("; the plan itself does not show it, but timing variant %d does", runs)
	x.Plan = variant
	x.Outcome, err = g.show(g.runExact, variant)
	return x, err
}

// Replay runs the plan as the function Replay does, with what the file says about its finding.
func (r *Repro) Replay(ctx context.Context, pool *worker.Pool, options worker.Request) (Replayed, error) {
	return Replay(ctx, pool, r.Plan, r.record(), options)
}

// otherOrigin says how the build that saved the finding differs from the one that made a replay. It is empty if they
// do not differ, or if that had no effect.
func (r *Record) otherOrigin(replay *outcome.Outcome) string {
	guests := replay.Tier != "exact"
	if r.Digest == "" && !guests || r.Digest != "" && r.Digest == replay.Digest {
		return ""
	}
	switch engine := cmp.Or(r.Engine, 1); {
	case engine != scenarios.Engine:
		return fmt.Sprintf("the finding was saved by engine %d and this is engine %d", engine, scenarios.Engine)
	case r.Go != "" && r.Go != runtime.Version() && replay.Calls == 0: // real processes do not run on our runtime
		return fmt.Sprintf("the finding was saved with %s and this is %s", r.Go, runtime.Version())
	case r.Tier != "" && replay.Tier != "" && r.Tier != replay.Tier:
		return fmt.Sprintf("the finding was saved under %s, and this is %s", runtimeName(r.Tier), runtimeName(replay.Tier))
	}
	return ""
}

// runtimeName returns what the manual calls a tier, with the flag that chooses it.
func runtimeName(tier string) string {
	switch tier {
	case "A":
		return "plain go test (--tier A)"
	case "B":
		return "zoobreak test (--tier B)"
	}
	return "--tier " + tier
}

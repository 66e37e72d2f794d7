package hunt

import (
	"cmp"
	"context"
	"fmt"
	"runtime"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Replayed is the result of replaying a saved plan.
type Replayed struct {
	Plan    *scenarios.Plan // the saved plan, or the neighbor that shows the finding
	Outcome *outcome.Outcome
	// Note is set if the finding was judged by its signature alone, and says why. The saved digest does not apply then.
	Note string
}

// allowForOtherBuild takes the replay of a plan that another build may have saved, and notes how that differs. If only a
// variant of the plan shows the finding in this build, it returns that.
func (g *regression) allowForOtherBuild(x Replayed) (Replayed, error) {
	if g.record != nil && otherOrigin(g.record, x.Outcome) != "" {
		x.Note = otherOrigin(g.record, x.Outcome) + ", so its signature is compared, not its digest"
	}
	switch _, shown := g.own(x.Outcome); {
	case shown || g.When == neighbors.Never:
		return x, nil
	case x.Outcome.Calls > 0: // real processes run by the rules of their plan's engine
		return g.tryRescaled(x)
	case x.Note == "" || g.stored.Measured() && g.When >= neighbors.IfSaved: // the measured family does better
		return x, nil
	}
	variant, runs, err := recurs(g.runner, g.shown.Of, g.plan, g.record.Finding.Signature)
	if variant == nil {
		x.Note += fmt.Sprintf("; neither the plan nor %d timing variants show it", runs)
		return x, err
	}
	x.Note += fmt.Sprintf("; the plan itself does not show it, but timing variant %d does", runs)
	x.Plan = variant
	x.Outcome, err = g.show(variant, false)
	return x, err
}

// otherOrigin says how the build that saved the finding differs from the one that made a replay. It is empty if they
// do not differ, or if that had no effect.
func otherOrigin(r *Saved, replay *outcome.Outcome) string {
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
		return "the stock Go runtime (--tier A)"
	case "B":
		return "the deterministic runtime (--tier B)"
	}
	return "--tier " + tier
}

// Replay runs a saved plan in a new process, and keeps some evidence of the run. Record is what the plan showed, or nil.
//
// Another engine, Go release or tier turns the same plan into a slightly different run. A finding from one of those is
// judged by its signature, and if the plan does not show that, its timing variants are tried.
//
// A plan of real processes whose faults no longer do what they did is never a pass.
func Replay(ctx context.Context, pool *worker.Pool, p *scenarios.Plan, record *Saved, keep trial.Evidence) (Replayed, error) {
	g := newRegression(p, record, nil, neighbors.Options{When: neighbors.IfDrifted, Effort: neighbors.OfShortTest})
	c, err := g.on(runnerOf(ctx, pool), trial.Trial{Fresh: true, Keep: keep}).check()
	return c.Replayed, err
}

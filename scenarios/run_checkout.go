package scenarios

import (
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// newView returns how the real processes of a plan see this machine, or nil.
func (b *binding) newView() *view.View {
	s := b.scenario
	c := view.FromEnvironment()
	c.Others, c.Date, c.Saved = s.apacheDirs(), b.plan.startDate(), b.plan.Checkout
	c.EditsKeepPath = b.rules.EditsKeepPath
	return runner.NewView(s.commandsForRunner(), s.System, b.rules, c)
}

// suspectCache returns the cache that puts the pass of a whole run in doubt, or nil. A run that fails gets a warning instead.
func suspectCache(v *view.View, p *Plan, o Options, out *outcome.Outcome) *judge.SuspectCache {
	file := v.OutdatedCache()
	switch {
	case file == "" || o.Variation.Checkout != nil:
	case len(out.Findings()) > 0:
		out.Warn(judge.SuspectCache{File: file}.Warning(""))
	case o.isWhole():
		return &judge.SuspectCache{File: file, RealTimes: v.Later(p.startDate(), true), LaterDate: v.Later(p.startDate(), false)}
	}
	return nil
}

// withUsedPath returns the plan of a run with a varied checkout. That has all of PATH, and the plan may be committed as the
// original of a finding.
func withUsedPath(p *Plan, v *view.View) *Plan {
	plan, checkout := *p, *p.Checkout
	plan.Checkout, checkout.Path = &checkout, v.Checkout().Path
	return &plan
}

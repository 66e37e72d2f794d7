package scenarios

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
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

func cacheWarning(cache, detail string) history.Warning {
	return history.Warning{
		Kind: warnings.InputSuspect, Subject: cache,
		Message: cache + " may contain a time of this machine, and files look older in a run, so a program may take it for up to date" + detail,
		Remedy:  "if it is a cache, delete or rebuild it",
	}
}

// A build needs the user's files to be older than the simulated clock, and a cache that has noted a real time needs their real
// times. So a run that has read such a cache passes only if it also does with those.

// SuspectCache is such a cache.
type SuspectCache struct {
	File string `json:"file"`
	// RealTimes shows the files with their real times. No file may be from the future, so its date is later too.
	// LaterDate has only that date.
	RealTimes *recorded.Checkout `json:"real_times"`
	LaterDate *recorded.Checkout `json:"later_date"`
}

// suspectCache returns the cache that puts the pass of a whole run in doubt, or nil. A run that fails gets a warning instead.
func suspectCache(v *view.View, p *Plan, o Options, out *outcome.Outcome) *SuspectCache {
	file := v.OutdatedCache()
	isWhole := o.Until == 0 && o.Look == nil && o.Debugging.StopAt == 0 && !o.EraseData
	switch {
	case file == "" || o.Variation.Checkout != nil:
	case len(out.Findings()) > 0:
		out.Warn(cacheWarning(file, ""))
	case isWhole:
		return &SuspectCache{File: file, RealTimes: v.Later(p.startDate(), true), LaterDate: v.Later(p.startDate(), false)}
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

// ControlCache repeats a pass with real times. A failure stands only if those cause it, and not the later date, which the user
// has not chosen. A pass that the repeat neither confirms nor refutes stands, with a warning.
func ControlCache(first RunResult, rerun Rerun) (RunResult, error) {
	cache, passed := first.Questions.Cache, first.Outcome
	if cache == nil {
		return first, nil
	}
	v := first.Variation
	v.Checkout = cache.RealTimes
	repeat, err := rerun(v)
	if err != nil {
		return first, err
	}
	findings := repeat.Outcome.Findings()
	if len(findings) == 0 {
		if passed.Verdict == outcome.Pass && (repeat.Outcome.Verdict != outcome.Pass || repeat.Outcome.Setup != nil) {
			passed.Warn(cacheWarning(cache.File, "; a repeat with real times was inconclusive"))
		}
		return first, nil
	}
	v.Checkout = cache.LaterDate
	control, err := rerun(v)
	if err != nil || len(control.Outcome.Findings()) == 0 {
		return repeat, err
	}
	// Even with another signature, the date may cause both failures.
	passed.Warn(cacheWarning(cache.File, "; a repeat with real times violates "+findings[0].Rule+", but its later date alone also causes a failure"))
	return first, nil
}

package scenarios

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/internal/host/view"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
)

// newView returns how the real processes of a plan see this machine, or nil.
func (s *Scenario) newView(p *Plan) *view.View {
	c := view.FromEnvironment()
	c.Others, c.Date, c.Saved = s.apacheDirs(), p.startDate(), p.Checkout
	return runner.NewView(s.commandsForRunner(), s.System, p.rules(), c)
}

const outdatedCache history.WarningKind = "outdated-cache"

// runWithEitherTimes is Run for real processes. A build needs the user's files to be older than the simulated clock, and a cache
// that has noted a real time needs their real times. So a run that has read such a cache passes only if it also does with those.
func runWithEitherTimes(s *Scenario, p *Plan, o Options, v *view.View) (out *outcome.Outcome, clean bool) {
	repeat, first := false, o
	first.Judged = func(out *outcome.Outcome) {
		cache, isWhole := v.OutdatedCache(), o.Until == 0 && o.Look == nil && !o.EraseData
		repeat = cache != "" && isWhole && len(out.Findings()) == 0
		if cache != "" && len(out.Findings()) > 0 {
			out.Warnings = append(out.Warnings, history.Warning{
				Kind: outdatedCache, Subject: cache,
				Message: cache + " may contain a time of this machine, and files look older in a run, so a program may take it for up to date",
				Remedy:  "if it is a cache, delete or rebuild it",
			})
		}
		if !repeat {
			o.judged(out)
		}
	}
	if out, clean = run(s.forPlan(p), p, first, s.prepareArchives(p), v); !repeat {
		return out, clean
	}
	if clean {
		var again *outcome.Outcome
		if again, clean = runWithRealTimes(s, *p, o, v); len(again.Findings()) > 0 {
			out = again
		}
	}
	o.judged(out)
	return out, clean
}

func runWithRealTimes(s *Scenario, p Plan, o Options, seen *view.View) (out *outcome.Outcome, clean bool) {
	p.Checkout = seen.Checkout()
	p.Checkout.ShiftDays = 0
	o.Judged, o.Debugging, o.Snapshots = nil, trap.Debugging{}, nil
	return run(s.forPlan(&p), &p, o, s.prepareArchives(&p), s.forPlan(&p).newView(&p))
}

func (o Options) judged(out *outcome.Outcome) {
	if o.Judged != nil {
		o.Judged(out)
	}
}

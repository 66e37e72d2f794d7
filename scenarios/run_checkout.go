package scenarios

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// newView returns how the real processes of a plan see this machine, or nil.
func (s *Scenario) newView(p *Plan) *view.View {
	c := view.FromEnvironment()
	c.Others, c.Date, c.Saved = s.apacheDirs(), p.startDate(), p.Checkout
	c.EditsKeepPath = p.rules().EditsKeepPath
	return runner.NewView(s.commandsForRunner(), s.System, p.rules(), c)
}

func cacheWarning(cache, detail string) history.Warning {
	return history.Warning{
		Kind: warnings.OutdatedCache, Subject: cache,
		Message: cache + " may contain a time of this machine, and files look older in a run, so a program may take it for up to date" + detail,
		Remedy:  "if it is a cache, delete or rebuild it",
	}
}

// runWithEitherTimes is Run for real processes. A build needs the user's files to be older than the simulated clock, and a cache
// that has noted a real time needs their real times. So a run that has read such a cache passes only if it also does with those.
func runWithEitherTimes(s *Scenario, p *Plan, o Options, v *view.View) (out *outcome.Outcome, clean bool) {
	repeat, first := false, o
	first.Judged = func(out *outcome.Outcome) {
		cache, isWhole := v.OutdatedCache(), o.Until == 0 && o.Look == nil && !o.EraseData
		repeat = cache != "" && isWhole && len(out.Findings()) == 0
		if cache != "" && len(out.Findings()) > 0 {
			out.Warn(cacheWarning(cache, ""))
		}
		if !repeat {
			o.judged(out)
		}
	}
	if out, clean = run(s.forPlan(p), p, first, s.prepareArchives(p), v); !repeat {
		return out, clean
	}
	if clean {
		out, clean = runLater(s, p, o, v, out)
	}
	o.judged(out)
	return out, clean
}

// runLater repeats a run that has passed, with real times. No file may be from the future, so its date is later too. A failure
// stands only if those times cause it, and not the date, which the user has not chosen.
func runLater(s *Scenario, p *Plan, o Options, seen *view.View, passed *outcome.Outcome) (out *outcome.Outcome, clean bool) {
	o.Judged, o.Debugging = nil, trap.Debugging{}
	with := func(realTimes bool) (*outcome.Outcome, bool) {
		later := *p
		later.Checkout = seen.Later(p.startDate(), realTimes)
		archives := s.prepareArchives(&later)
		v := s.forPlan(&later).newView(&later)
		out, clean := run(s.forPlan(&later), &later, o, archives, v)
		if out.Plan != nil { // the run had all of PATH, and its plan may be committed as the original of a finding
			later.Checkout.Path = v.Checkout().Path
			out.Plan = later.JSON()
		}
		return out, clean
	}
	return recheckPass(passed, seen.OutdatedCache(), with)
}

// recheckPass returns the run that counts. A pass that the repeat neither confirms nor refutes stands, with a warning.
func recheckPass(passed *outcome.Outcome, cache string, with func(realTimes bool) (*outcome.Outcome, bool)) (out *outcome.Outcome, clean bool) {
	if out, clean = with(true); len(out.Findings()) == 0 {
		if passed.Verdict == outcome.Pass && (out.Verdict != outcome.Pass || out.Setup != nil) {
			passed.Warn(cacheWarning(cache, "; a repeat with real times was inconclusive"))
		}
		return passed, clean
	}
	if !clean {
		return out, false
	}
	control, clean := with(false)
	if len(control.Findings()) > 0 { // even with another signature, the date may cause both failures
		passed.Warn(cacheWarning(cache, "; a repeat with real times violates "+out.Findings()[0].Rule+", but its later date alone also causes a failure"))
		return passed, clean
	}
	return out, clean
}

func (o Options) judged(out *outcome.Outcome) {
	if o.Judged != nil {
		o.Judged(out)
	}
}

package hunt

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// regression is a saved plan as a test. The commands and zootest all get its state from check.
type regression struct {
	neighbors.Options
	plan   *scenarios.Plan
	record *Saved            // nil if the plan does not say what it showed
	stored *neighbors.Stored // may be nil
	edited bool              // since it was saved
	// onlyOwn says that a neighbor fails only by the finding of the plan, and not by any other.
	onlyOwn bool

	runner *lab.Runner
	shown  trial.Trial // how a run that is shown is made, without its plan
}

// checked is Classified, with what the state rests on.
type checked struct {
	Classified
	Exact    *outcome.Outcome    // the run of the saved plan itself
	Evidence *neighbors.Evidence // nil if no neighbor has run
	Asides   []history.Warning   // what may be other bugs in those runs
}

// Check runs the plan, and if that passes its neighbors.
func (r *Repro) Check(ctx context.Context, pool *worker.Pool, o neighbors.Options) (checked, error) {
	return r.regression(ctx, pool, o).check()
}

func (r *Repro) regression(ctx context.Context, pool *worker.Pool, o neighbors.Options) *regression {
	e := o.Exact
	exact := trial.Trial{Fresh: e.Fresh, Until: e.Until}
	exact.Keep = trial.History.If(e.History) | trial.HistoryOfFailure.If(!e.History) | trial.Trace.If(e.Trace) | trial.BeforeHunt.If(e.BeforeHunt)
	if o.Scenario != nil {
		exact.Of = trial.ProfileOf(o.Scenario)
	}
	exact.Of.Name = e.Scenario
	return newRegression(r.Plan, r.record(), r.Neighbors, o).on(runnerOf(ctx, pool), exact)
}

func newRegression(p *scenarios.Plan, record *Saved, stored *neighbors.Stored, o neighbors.Options) *regression {
	p = withStoredWaits(p, record)
	asSaved := *p
	if stored.Unshrunk() != nil { // renaming its test is no edit
		asSaved.Scenario = stored.Original.Scenario
	}
	g := &regression{Options: o, plan: p, record: record, edited: record != nil && Edited(p, record.PlanSum) && Edited(&asSaved, record.PlanSum)}
	if !g.edited { // otherwise the rate and the original are those of another plan
		g.stored = stored
	}
	return g
}

// withStoredWaits lets a plan of engine 13 wait as long as when it was saved, whatever the test's settings are now.
func withStoredWaits(p *scenarios.Plan, record *Saved) *scenarios.Plan {
	if record == nil || record.Settings["strict"] != "2" || !engine.For(p.Engine).WaitsOnlyIfStrict {
		return p
	}
	waiting := *p
	waiting.StrictWaits = true
	return &waiting
}

func (g *regression) on(runner *lab.Runner, exact trial.Trial) *regression {
	exact.Purpose, exact.Of.Name, exact.Accepted = trial.Saved, cmp.Or(exact.Of.Name, g.plan.Scenario), g.Accepted
	exact.Fresh = exact.Fresh || g.plan.Root == nil // only a plan with a root can start from a snapshot
	exact.Keep |= g.evidenceOfDrift()
	g.runner, g.shown = runner, exact
	return g
}

// show runs a plan, and keeps of it what the caller has asked for.
func (g *regression) show(p *scenarios.Plan, fresh bool) (*outcome.Outcome, error) {
	t := g.shown
	t.Plan, t.Fresh = p.Compact(), t.Fresh || fresh
	return g.runner.Outcome(t)
}

func (g *regression) check() (c checked, err error) {
	c.Exact, err = g.show(g.plan, false)
	c.Plan, c.Outcome = g.plan, c.Exact
	if err == nil && c.Exact.Setup != nil {
		err = c.Exact.Setup
	}
	if err != nil || g.shown.Until != 0 {
		return c, err
	}
	if isForeign(g.plan, c.Exact) {
		c.Note = foreignOrigin(g.plan) + ", so its signature is compared, not its digest"
	} else if !g.edited {
		c.Replayed, err = g.allowForOtherBuild(c.Replayed)
	}
	if err != nil || g.fails(&c.Classified) {
		return c, err
	}
	lost := g.lost(c.Exact)
	set, err := g.search(&c, lost)
	if err != nil || g.fails(&c.Classified) {
		return c, err
	}
	// A fault that no longer fires may hide the bug. Only with the original is enough known to try all that led to it.
	standIn := c.Evidence != nil && c.Evidence.Decides() && (len(lost) == 0 || set.HasOriginal())
	if isForeign(g.plan, c.Exact) {
		g.concludeForeign(&c)
	} else if !g.hasOtherSettings(&c) {
		g.conclude(&c, lost, standIn)
	}
	return c, nil
}

// own returns the saved finding as a run shows it.
func (g *regression) own(o *outcome.Outcome) (outcome.Finding, bool) {
	if g.record == nil {
		return outcome.Finding{}, false
	}
	return o.Find(g.record.Finding.Signature)
}

// acceptedIn returns a finding that would count as the plan's failure if the test did not accept it. One that the test
// accepts apart from the saved finding is another matter.
func (g *regression) acceptedIn(o *outcome.Outcome) (outcome.Finding, bool) {
	for _, f := range o.Findings() {
		if !verdict.Accepts(g.Accepted, f) {
			continue
		}
		if g.record == nil {
			return f, true
		}
		saved := g.record.Finding
		alike := f.Rule == saved.Rule && f.Class == cmp.Or(saved.Class, f.Class) && f.Follows.Rule == ""
		if alike && (f.Signature == saved.Signature || verdict.Accepts(g.Accepted, saved)) {
			return f, true
		}
	}
	return outcome.Finding{}, false
}

// hasOtherSettings reports whether the plan may pass only because the test now asks for less, and then sets its state.
func (g *regression) hasOtherSettings(c *checked) bool {
	if g.record == nil || c.Exact.Verdict == outcome.Unknown && !isVacuous(c.Exact) {
		return false
	}
	quotesFinding := func(w history.Warning) bool { return w.Rule == g.record.Finding.Rule }
	switch difference := settings.Difference(g.record.Settings, c.Exact.Settings); {
	case difference != "":
		c.Says = "it failed under other settings: " + difference + `; use those, or edit its saved "settings" if the change is meant`
	case c.Exact.Digest == g.record.Digest && slices.ContainsFunc(c.Exact.Warnings, quotesFinding): // older files have no settings
		c.Says = "its run is unchanged, and these settings make only a warning of its failure"
	default:
		return false
	}
	c.State = Drifted
	if c.Exact.Verdict != outcome.Fail { // callers of Replay see only the run
		judge.Withhold(c.Exact, c.Says)
	}
	return true
}

// fails reports whether the run has a finding that decides the state, and then sets that.
func (g *regression) fails(c *Classified) bool {
	own, shown := g.own(c.Outcome)
	accepted, stillShows := g.acceptedIn(c.Outcome)
	switch others := NotAccepted(c.Outcome, g.Accepted); {
	case shown && !verdict.Accepts(g.Accepted, own) && own.Follows.Rule == "":
		c.State, c.Finding = Fails, own
	case len(others) > 0:
		c.State, c.Finding = Fails, Telling(others)
	case shown:
		c.State, c.Finding = Expected, own
	case stillShows:
		c.State, c.Finding = Expected, accepted
	default:
		return false
	}
	c.Says = c.Finding.Rule + ": " + c.Finding.Message
	if c.Plan != g.plan {
		c.Says += " (" + c.Note + ")"
	}
	return true
}

// conclude sets the state of a plan of which nothing has failed. If its own run tests nothing, its neighbors may stand in.
func (g *regression) conclude(c *checked, lost []string, standIn bool) {
	o := c.Exact
	gap := strings.Join(lost, "; ")
	if isVacuous(o) {
		gap = cmp.Or(gap, "its run tests nothing ("+o.Reason+")")
	}
	if unmatched := reports.UnmatchedSelectors(o); gap != "" && unmatched != "" && (g.record == nil || g.edited) {
		gap += "; " + unmatched
	}
	switch {
	case o.Verdict == outcome.Unknown && !isVacuous(o):
		c.State, c.Says = Drifted, "the run is undecided: "+whyUndecided(o)
	case c.Evidence != nil && c.Evidence.Obscured():
		c.State, c.Says = Drifted, "other findings may hide its failure"
	case gap == "":
		c.State, c.Says = Fixed, "it passes"
	case standIn:
		c.State, c.Says = Fixed, gap+", so similar plans run in its place"
	case g.fixedWithoutLoad(c, lost):
		c.State, c.Says = Fixed, gap+", but its faults still fire"
	default:
		c.State, c.Says = Drifted, gap
	}
	if c.Evidence != nil {
		c.Says += "; " + c.Evidence.String()
	} else if c.State == Fixed {
		c.Says += "; no neighbor was run, so this shows little"
	}
	if c.Evidence != nil && c.Evidence.Weak {
		c.Says += g.suggestHunt(c.Exact)
	}
	if c.State == Drifted && g.hasDrifted(o, lost) && o.Verdict != outcome.Unknown { // callers of Replay see only the run
		judge.Withhold(o, "the plan has drifted, and tests nothing: "+c.Says)
	}
}

// fixedWithoutLoad reports whether a vacuous run without real processes counts as fixed. Shrinking may leave only a client
// that never reaches a server. Neighbors know better only if they had the load from before shrinking.
func (g *regression) fixedWithoutLoad(c *checked, lost []string) bool {
	if c.Evidence != nil && g.stored.Unshrunk() != nil {
		return false
	}
	return c.Exact.Verdict == outcome.Vacuous && c.Exact.Calls == 0 && len(lost) == 0
}

// isVacuous also holds for a run that is undecided only because no write was acknowledged. A fix that syncs before it replies
// often does that to a shrunk plan, whose one write comes just before the fault.
func isVacuous(o *outcome.Outcome) bool {
	if _, limited := o.Undecided(); o.Verdict != outcome.Unknown || limited {
		return o.Verdict == outcome.Vacuous
	}
	undecided := slices.DeleteFunc(slices.Clone(o.Checks), func(c outcome.Check) bool { return c.Verdict != outcome.Unknown })
	return len(undecided) == 1 && undecided[0].Name == opname.Acknowledged
}

func whyUndecided(o *outcome.Outcome) string {
	if limit, ok := o.Undecided(); ok {
		return limit.Error()
	}
	return o.Reason
}

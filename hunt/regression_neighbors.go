package hunt

import (
	"cmp"
	"errors"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

func (g *regression) wantsNeighbors(exact *outcome.Outcome, lost []string) bool {
	switch {
	case exact.Verdict == outcome.Unknown && !isVacuous(exact): // they would meet the same limit
		return false
	case g.hasDrifted(exact, lost) || isForeign(g.plan, exact):
		return g.When >= neighbors.IfDrifted
	case g.record != nil && !g.edited:
		return g.When >= neighbors.IfSaved
	}
	return g.When == neighbors.Always
}

// search runs the neighbors of a passing plan, if it gets any, and returns them. One that fails takes the plan's place in c.
func (g *regression) search(c *checked, lost []string) (set *neighbors.Set, err error) {
	if !g.wantsNeighbors(c.Exact, lost) {
		return nil, nil
	}
	seen := &asides{byKey: map[string]history.Warning{}}
	run := func(p *scenarios.Plan) (neighbors.Trial, error) {
		t := g.shown.Of.Trial(trial.Neighbor, p, trial.HistoryOfFailure|g.evidenceOfDrift())
		t.Accepted = g.Accepted // the name of an accepted defect may hide a failure
		tried, out, err := g.try(t)
		switch {
		case out == nil:
			return tried, err
		case tried.Result != neighbors.Failed:
			seen.add(out)
			return tried, nil
		}
		if out, err = g.confirm(p, out); err != nil {
			return tried, err
		}
		tried.Result = g.resultOf(out)
		if tried.Result == neighbors.Failed {
			c.Plan, c.Outcome = p, out
		}
		return tried, nil
	}
	set = g.neighbors(unfiredIn(c.Exact))
	weak := func(reason string) { g.announceWeakness(reason, c.Exact) }
	c.Evidence, err = set.Search(neighbors.Runner{Run: run, Progress: g.Progress, Weak: weak}, g.Effort)
	c.Asides = seen.mayBeBugs(c.Exact)
	if err == nil && c.Evidence.Recurs() {
		c.Note = "the plan itself passes, but " + c.Evidence.String() + "; the one that fails is shown instead"
		if isForeign(g.plan, c.Exact) {
			c.Note = foreignOrigin(g.plan) + "; " + c.Note
		}
	}
	return set, err
}

func (g *regression) announceWeakness(reason string, out *outcome.Outcome) {
	if g.Notice != nil {
		g.Notice("the plan has passed this time; its neighbors can show little, because " + reason + g.suggestHunt(out))
	}
}

// suggestHunt returns the end of a sentence about weak evidence. Only a run shows which of the command's arguments are logins.
func (g *regression) suggestHunt(out *outcome.Outcome) string {
	if g.Hunt == "" {
		return ""
	}
	return "; a hunt shows more: " + scenarios.Secrets(g.Scenario, out).Mask().Text(g.Hunt)
}

func (g *regression) neighbors(unfired []string) *neighbors.Set {
	set := neighbors.Of(g.Scenario, g.plan, g.stored, unfired)
	if g.record != nil && !g.edited {
		set.RedrawLoad()
	}
	return set
}

// try runs a neighbor on any worker. There is no outcome if the scenario refuses it.
func (g *regression) try(t trial.Trial) (neighbors.Trial, *outcome.Outcome, error) {
	out, err := g.runner.Outcome(t)
	if errors.As(err, new(*trial.RefusedError)) {
		return neighbors.Trial{}, nil, nil
	}
	if err != nil {
		return neighbors.Trial{}, nil, err
	}
	tried := neighbors.Trial{Result: g.resultOf(out), Cost: effort.Of(out)}
	if slices.ContainsFunc(out.Findings(), needsWatchdog) {
		tried.Cost += neighbors.HangCost
	}
	return tried, out, nil
}

// needsWatchdog reports whether a run with the finding lasts until a watchdog ends it, in real time.
func needsWatchdog(f outcome.Finding) bool { return costly(f) || f.Rule == programs.BusyLoop }

// confirm repeats a failing neighbor in a new process, and returns the run that counts. In tier A a true failure need not repeat.
func (g *regression) confirm(p *scenarios.Plan, seen *outcome.Outcome) (*outcome.Outcome, error) {
	fresh, err := g.show(p, true)
	if err == nil && !fresh.Exact && g.resultOf(fresh) != neighbors.Failed {
		return seen, nil
	}
	return fresh, err
}

func (g *regression) resultOf(o *outcome.Outcome) neighbors.Result {
	switch others := NotAccepted(o, g.Accepted); {
	case g.showsFailure(o) || len(others) > 0 && !g.onlyOwn:
		return neighbors.Failed
	case len(others) > 0:
		return neighbors.OtherFinding
	case o.Setup != nil || o.Verdict == outcome.Unknown || o.Verdict == outcome.Vacuous || g.missesPrecondition(o):
		return neighbors.Untested
	}
	return neighbors.Passed
}

// showsFailure reports whether a run has the saved finding. An edit can change its signature, so any of its rule and class counts,
// unless that follows from another finding or is accepted. For a plan that does not say what it showed, every finding counts.
func (g *regression) showsFailure(o *outcome.Outcome) bool {
	failing := NotAccepted(o, g.Accepted)
	if g.record == nil {
		return len(failing) > 0
	}
	if _, shown := g.acceptedIn(o); shown && len(failing) == 0 {
		return true
	}
	saved := g.record.Finding
	own, shown := g.own(o)
	if shown && own.Follows.Rule == "" && (!verdict.Accepts(g.Accepted, own) || verdict.Accepts(g.Accepted, saved)) {
		return true
	}
	return slices.ContainsFunc(failing, func(f outcome.Finding) bool {
		return f.Rule == saved.Rule && f.Class == cmp.Or(saved.Class, f.Class) && f.Follows.Rule == ""
	})
}

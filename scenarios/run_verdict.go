package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// settle has the judge rule on the results of all checkers, and sets the verdict of the run.
func (set *CheckerSet) settle(log *history.Log, out *outcome.Outcome, run judge.Run) {
	set.describeRun(log, &run)
	if h := set.kind.apache; h != nil {
		h.conclude(set, log, out, &run)
	}
	noteUnchecked(out, set.unchecked...)
	judge.Decide(log, out, run)
	if log.End != nil {
		out.Setup, out.DiedAtStart, out.NothingReadBack = log.End.Setup, log.End.DiedAtStart, log.End.NothingReadBack
		out.Warn(log.End.Warnings...)
		out.Warn(set.signatureRoles().RestartNotes(log)...)
		runchecks.WarnOfLostFiles(log, out)
		if set.kind.commands && !set.kind.guestServers && !set.plan.hasNoService() {
			out.Warn(runchecks.EnsembleUnused(log.Facts)...)
		}
	}
	out.Warn(runchecks.BrokenAssumptions(log)...)
	if set.plan.Knobs.StockWarnings {
		out.Warn(runchecks.ClientCosts(log)...)
	}
	out.Warn(set.weakenedHabits(log)...)
	set.relateFindings(log, out)
	out.Recipes = set.countRecipes(log, out)
	if out.Recipes != nil {
		out.Recipes.Excused = recorded.ListOf(judge.Excuses(out.Ledger...))
	}
	judge.Settle(out, judge.Needs{Ops: set.requiredOps(log), NoFault: set.passesWithoutDelay(log), Undone: set.undoneRecipe(out)})
	set.requireLoad(log.End, out)
	if log.End != nil && log.End.Stopped {
		judge.Withhold(out, runchecks.StoppedEarly)
	}
}

// describeRun adds what the scenario and the plan say about a run.
func (set *CheckerSet) describeRun(log *history.Log, run *judge.Run) {
	s, p := set.scenario, set.plan
	run.Seed, run.Strict, run.KnownDefects = p.Seed, s.Settings.Strict, s.Settings.KnownDefects
	run.Checkers, run.NeedData, run.Expected = set.All(), set.needData, s.Expected
	run.Faults, run.InGo = set.harshFaults(log), !set.kind.commands || s.HasGoProcesses()
	run.Tests, run.StatesOutage = set.testClients(), s.Settings.LongestOutage > 0
	run.Beyond, run.Lasting = p.Beyond, len(p.Lasting) > 0
	run.UnaskedKills, run.QuietRestart = p.UnaskedKills, set.isQuietRestart()
	run.Staggered = p.Habits != nil && p.Habits.Stagger > 0
	run.BrokenChecker = s.brokenSource() != nil
	run.ReusedVersion, run.NarrowWindow = set.byReusedVersion(log), set.byNarrowWindow()
	for _, c := range set.own {
		run.Custom = append(run.Custom, c.Name())
	}
}

// closeLedger must follow the last warning that is added to an outcome.
func (s *Scenario) closeLedger(out *outcome.Outcome) {
	judge.Close(out, judge.Run{Strict: s.Settings.Strict, KnownDefects: s.Settings.KnownDefects})
}

func noteUnchecked(out *outcome.Outcome, notes ...outcome.Unchecked) {
	for _, note := range notes {
		if !slices.Contains(out.Unchecked, note) { // a saved outcome has it already
			out.Unchecked = append(out.Unchecked, note)
		}
	}
}

// requireLoad makes a fault-free run vacuous if a load got only errors. Faults can cause those, so then a control run decides.
func (set *CheckerSet) requireLoad(end *history.End, out *outcome.Outcome) {
	if end == nil || end.FailedLoad == nil || out.Verdict == outcome.Fail || out.Verdict == outcome.Unknown {
		return
	}
	out.FailedLoad = end.FailedLoad
	if len(set.plan.Faults)+len(set.plan.Lasting) == 0 {
		judge.FailLoad(out)
	}
}

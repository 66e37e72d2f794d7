package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// Stage selects the rows that need control runs. The stages of a run follow each other, because an audit may replace its result
// between them, and a run that only serves another needs just the first.
type Stage uint8

// The stages.
const (
	OfEveryRun Stage = iota
	BeforeAudits
	AfterAudits
)

// control is a row whose evidence is other runs. All rows obey one law: without a complete answer, an entry is neither excused nor a
// finding, and its run is undecided. A control run that shows the entry itself has answered, however it ends.
type control struct {
	name    string
	stage   Stage
	applies func(*review) bool
	decide  func(*review) // it returns as soon as a question has no answer yet
}

// controls are applied in this order. docs/reference/verdicts.md describes them too.
var controls = []control{
	{"provoked-exception", OfEveryRun, (*review).hasExcusedTasks, (*review).provokedTasks},
	{"stale-cache", OfEveryRun, (*review).hasSuspectCache, (*review).staleCache},
	{"logged-error", OfEveryRun, (*review).hasLoggedErrors, (*review).loggedErrors},
	{"never-rests", OfEveryRun, (*review).repeatsAWrite, (*review).neverRests},

	{"harmless-limit", BeforeAudits, (*review).mayClear, (*review).harmlessLimit},
	{"second-start-panic", BeforeAudits, (*review).panicsAfresh, (*review).secondStart},
	{stoppedEarly.name, BeforeAudits, (*review).followsEarlyStop, (*review).lacksStopped},
	{"never-worked", BeforeAudits, (*review).hasNeverWorked, (*review).neverWorked},
	{endsAnyway.name, BeforeAudits, (*review).hasStoppedWork, (*review).endsAnyway},
	{returnsAnyway.name, BeforeAudits, (*review).hasQuitter, (*review).returnsAnyway},
	{"held-by-killed", BeforeAudits, (*review).stallsAfterKill, (*review).heldByKilled},
	{"package-variables", BeforeAudits, (*review).changedVariables, (*review).packageVariables},
	{ofPreviousVersion.name, BeforeAudits, (*review).mayBeOfPrevious, (*review).ofPreviousVersion},

	{"accepted-defect", AfterAudits, (*review).hasAcceptedDefect, (*review).confirmDefects},
	{pausedHolder.name, AfterAudits, (*review).hasBareOverlap, (*review).pausedHolder},
	{"hangs-at-exit", AfterAudits, (*review).wasKilledAtExit, (*review).hangsAtExit},
}

// Conclusion is the result of a stage.
type Conclusion struct {
	// Outcome is the subject's own if no row applies, and otherwise a changed copy.
	Outcome *outcome.Outcome
	// Instead is the index of the answer whose run counts in place of the subject, or -1.
	Instead int
	// Failed are the control runs with findings of their own, whose plans the caller judges like any other.
	Failed []FailedControl
}

// FailedControl is a finding of the answer with an index.
type FailedControl struct {
	Answer  int
	Finding outcome.Finding
}

// Conclude rules on a run with the answers so far. It changes none of its arguments. The conclusion is final if it asks nothing.
func Conclude(s Subject, stage Stage, answers []Answer) (Conclusion, []Question) {
	r := &review{Subject: s, out: s.Outcome, answers: answers, instead: -1}
	for _, row := range controls {
		if row.stage != stage || r.out == nil || !row.applies(r) {
			continue
		}
		r.row, r.out = row.name, editable(r.out)
		if row.decide(r); r.unanswered != nil {
			return Conclusion{}, r.unanswered
		}
	}
	return Conclusion{Outcome: r.out, Instead: r.instead, Failed: r.failed}, nil
}

// Ask is the one loop that has the questions of a stage answered, in turn.
func Ask(s Subject, stage Stage, answer func(Question) (Answer, error)) (Conclusion, error) {
	var answers []Answer
	for {
		c, questions := Conclude(s, stage, answers)
		if len(questions) == 0 {
			return c, nil
		}
		for _, q := range questions {
			a, err := answer(q)
			if err != nil {
				return Conclusion{Outcome: s.Outcome, Instead: -1}, err
			}
			a.Question = q
			answers = append(answers, a)
		}
	}
}

// review is one pass over the rows.
type review struct {
	Subject
	out     *outcome.Outcome // so far
	row     string           // that is deciding
	answers []Answer

	unanswered []Question
	instead    int
	failed     []FailedControl
}

// editable returns a copy that shares nothing which a row changes.
func editable(o *outcome.Outcome) *outcome.Outcome {
	c := *o
	c.Checks, c.Ledger, c.Warnings = slices.Clone(o.Checks), slices.Clone(o.Ledger), slices.Clone(o.Warnings)
	c.Doubts, c.Limits = slices.Clone(o.Doubts), slices.Clone(o.Limits)
	for i := range c.Checks {
		c.Checks[i].Findings = slices.Clone(c.Checks[i].Findings)
	}
	if o.Recipes != nil {
		c.Recipes = new(*o.Recipes)
	}
	return &c
}

func (r *review) indexOf(q Question) int {
	return slices.IndexFunc(r.answers, func(a Answer) bool { return a.Change == q.Change && a.Nth == q.Nth })
}

// ask returns the answer to a question, or else notes that it is needed.
func (r *review) ask(q Question) (a Answer, answered bool) {
	if i := r.indexOf(q); i >= 0 {
		return r.answers[i], true
	}
	r.unanswered = append(r.unanswered, q)
	return Answer{}, false
}

// plan is ask for the facts of the plan. Without them it leaves some entries undecided.
func (r *review) plan(inQuestion func(recorded.Entry) bool) (_ PlanFacts, known bool) {
	a, answered := r.ask(Question{Change: DescribePlan})
	if a.Plan != nil {
		return *a.Plan, true
	}
	if answered {
		r.leaveUndecided(inQuestion)
	}
	return PlanFacts{}, false
}

// replaceBy makes the run of an answer count in place of the subject.
func (r *review) replaceBy(a Answer) {
	r.out, r.Open, r.instead = a.Outcome, a.Open, r.indexOf(a.Question)
}

// controlCheck names the check that stands for a control run without an answer.
const controlCheck = "control-run"

// leaveUndecided takes the ruling from the open entries that a row was to decide, and the pass from their run.
func (r *review) leaveUndecided(inQuestion func(recorded.Entry) bool) {
	withoutVerdict.rule(r.out, recorded.Undecided, func(e recorded.Entry) bool { return isOpen(e) && inQuestion(e) })
	reason := "the control run for " + r.row + " did not reach a verdict"
	r.out.Checks = append(r.out.Checks, outcome.Check{Name: controlCheck, Verdict: outcome.Unknown, Reason: reason, Findings: []outcome.Finding{}})
	r.out.Settle(0)
}

// noEntry is for a row that has no entry yet.
func noEntry(recorded.Entry) bool { return false }

// among selects the entries of some findings.
func among(findings ...outcome.Finding) func(recorded.Entry) bool {
	return func(e recorded.Entry) bool {
		return e.Ruling == recorded.Stands && slices.ContainsFunc(findings, func(f outcome.Finding) bool { return f.Signature == e.Signature })
	}
}

func (r *review) hasEntry(is func(recorded.Entry) bool) bool {
	return slices.ContainsFunc(r.out.Ledger, is)
}

func (r *review) findings(is func(outcome.Finding) bool) []outcome.Finding {
	return slices.DeleteFunc(r.out.Findings(), func(f outcome.Finding) bool { return !is(f) })
}

func hasCheck(o *outcome.Outcome, name string) bool {
	return slices.ContainsFunc(o.Checks, func(c outcome.Check) bool { return c.Name == name })
}

// noteFailure keeps a finding of a control run that the test does not accept. A saved plan has no further runs that could judge
// it, so it quotes the finding. Notes about a failure go to the controlled run.
func (r *review) noteFailure(a Answer) {
	if a.Outcome == nil || a.OnlyPrevious {
		return
	}
	findings := a.Outcome.Findings()
	i := slices.IndexFunc(findings, func(f outcome.Finding) bool { return verdict.Reported(r.Accepted, f, false) })
	switch {
	case i < 0:
		isNoFailure := func(w history.Warning) bool { return w.Kind != warnings.FailureInDoubt && w.Kind != warnings.GaveUp }
		r.out.Warn(slices.DeleteFunc(slices.Clone(a.Outcome.Warnings), isNoFailure)...)
	case r.OfSavedPlan:
		QuoteControl(r.out, findings[i])
	default:
		r.failed = append(r.failed, FailedControl{r.indexOf(a.Question), findings[i]})
	}
}

// QuoteControl fails the test of a run on a finding that only its control run has had. It is for a finding without a plan that
// replays it, and so gives a warning.
func QuoteControl(out *outcome.Outcome, f outcome.Finding) {
	if out.Verdict != outcome.Fail {
		out.Warn(history.Warning{
			Kind: warnings.FindingUnrepeated, Rule: f.Rule, Subject: f.Signature, Aliases: f.Aliases,
			Message: "a control run broke " + f.Rule + ": " + f.Message, Remedy: "run more seeds, to get a plan that shows it",
		})
	}
}

// Recall gives a new judgment of a saved history the rulings that its control runs have led to. Its ledger has kept those.
func Recall(out, saved *outcome.Outcome) {
	for _, r := range []row{stoppedEarly, endsAnyway, returnsAnyway} {
		r.takeBack(out, func(e recorded.Entry) bool {
			isSame := func(old recorded.Entry) bool {
				return old.Excuse.Name == r.name && old.Rule == e.Rule && (r.name == stoppedEarly.name && e.AfterStop || old.Signature == e.Signature && old.Process == e.Process)
			}
			return isOpen(e) && slices.ContainsFunc(saved.Ledger, isSame)
		})
	}
	keepHabits(out, stoppedHabits(saved))
	reinstate(out, func(d outcome.Doubt) bool { return len(saved.Limits) > 0 && Answer{Outcome: saved}.shows(d.Finding) })
}

package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// ledger adds to the ledger of an outcome, together with the warning or the finding that shows each doubt.
type ledger struct {
	out *outcome.Outcome
	run Run
	// unjudged says that the run did not get far enough for a warning to be a finding.
	unjudged bool
}

func (l ledger) fails(w history.Warning) bool {
	_, isDefect := defects.Find(w.Subject)
	return !l.unjudged && warnings.Fails(w, l.run.Strict || l.run.KnownDefects && isDefect)
}

func (l ledger) enter(e *entry, seed string) {
	line := recorded.Entry{
		Rule: e.Rule, Kind: e.kind, Checker: e.Checker, Signature: e.Signature, Process: e.process, At: e.at,
		Count: max(e.excuse.Count, 1), Ruling: e.ruling, Excuse: e.excuse, AfterStop: e.afterStop, Sent: e.sent, Delayed: e.delayed,
	}
	if line.Excuse.Name != "" {
		line.Excuse.Seed = seed
	}
	if e.afterStop {
		line.Error = stoppedEarly.excuseOf(e).Error
	}
	switch {
	case e.ruling != recorded.Doubted:
	case e.proven || l.fails(e.warning):
		line.Ruling, line.Excuse, line.Signature = recorded.Stands, recorded.Excused{}, l.fail(e)
	default:
		line.Signature, line.Warning = e.warning.Subject, string(e.warning.Kind)
		l.out.Warn(e.warning)
	}
	i := slices.IndexFunc(l.out.Ledger, func(old recorded.Entry) bool {
		return old.Rule == line.Rule && old.Signature == line.Signature && old.Process == line.Process && old.Kind == line.Kind &&
			old.Ruling == line.Ruling && old.Excuse.One == line.Excuse.One && old.Excuse.When == line.Excuse.When && old.Warning == line.Warning &&
			old.AfterStop == line.AfterStop
	})
	if i < 0 {
		l.out.Ledger = append(l.out.Ledger, line)
	} else {
		l.out.Ledger[i].Count += line.Count
	}
}

// fail makes a finding of a doubt, and returns its signature.
func (l ledger) fail(e *entry) string {
	f, w := e.Finding, e.warning
	row, _ := warnings.Find(w.Kind)
	f.Warning = w.Kind
	f.Signature = strings.TrimSuffix(f.Rule+": "+strings.TrimPrefix(w.Subject, f.Rule+": "), ": ")
	switch {
	case e.proven:
	case row.Result == warnings.Finding:
		f.Quote = cmp.Or(f.Quote, "A program has no such failure.")
		f.Detail += fmt.Sprintf("%s (%s). %s\n", row.Title, w.Kind, row.Meaning)
	default:
		f.Quote = cmp.Or(f.Quote, "A strict test has no note about the program.")
		f.Detail += fmt.Sprintf("This fails because the test is strict (%s). %s\n", w.Kind, row.Meaning)
	}
	if f.Checker == strictChecker && w.Remedy != "" && f.Defect == "" { // a report gives the workaround of a defect
		f.Detail += "Remedy: " + w.Remedy + ".\n"
	}
	i := slices.IndexFunc(l.out.Checks, func(c outcome.Check) bool { return c.Name == f.Checker })
	if i < 0 {
		i, l.out.Checks = len(l.out.Checks), append(l.out.Checks, outcome.Check{Name: f.Checker, Examined: 1})
	}
	c := &l.out.Checks[i]
	if !slices.ContainsFunc(c.Findings, func(old outcome.Finding) bool { return old.Signature == f.Signature && old.Class == f.Class }) {
		c.Findings = append(c.Findings, f)
	}
	c.Verdict, c.Reason = outcome.Fail, ""
	l.out.Verdict, l.out.Reason = outcome.Fail, ""
	return f.Signature
}

// strictChecker names the check of the doubts that no checker has found.
const strictChecker = "strict"

// Close enters the doubts that other parts of the simulator have raised as warnings. It may be called again after more warnings.
func Close(out *outcome.Outcome, run Run) {
	l := ledger{out: out, run: run, unjudged: out.Setup != nil || out.Reason == runchecks.StoppedEarly}
	for _, w := range out.Warnings {
		if !warnings.IsOfProgram(w) || slices.ContainsFunc(out.Ledger, func(e recorded.Entry) bool { return Quotes(w, e) }) {
			continue
		}
		f := outcome.Finding{Checker: strictChecker, Rule: cmp.Or(w.Rule, string(w.Kind)), Class: outcome.Bug, Message: w.Message}
		if d, named := defects.Find(cmp.Or(w.Defect, w.Subject)); named {
			f.Defect = d.Name
		}
		l.enter(&entry{Finding: f, kind: recorded.OwnCheck, decision: decision{ruling: recorded.Doubted, warning: w}}, "")
	}
	out.Warnings = slices.DeleteFunc(slices.Clone(out.Warnings), l.fails)
	for _, c := range out.Checks {
		for i := range c.Findings {
			c.Findings[i].Repeats = nil // the ledger has counted them
		}
	}
}

// Quotes reports whether a warning is the one that shows an entry.
func Quotes(w history.Warning, e recorded.Entry) bool {
	return e.Warning == string(w.Kind) && e.Signature == w.Subject
}

// Entries returns the ledger of a run after its control runs, which decide whether a limit of the simulator explains a
// failure. It adds the finding of a worker that was lost before it could judge.
func Entries(out *outcome.Outcome) []recorded.Entry {
	all := slices.Clone(out.Ledger)
	for _, f := range out.Findings() {
		if !slices.ContainsFunc(all, func(e recorded.Entry) bool { return e.Ruling == recorded.Stands && e.Signature == f.Signature }) {
			all = append(all, recorded.Entry{
				Rule: f.Rule, Kind: recorded.ProgrammingError, Checker: f.Checker, Signature: f.Signature, Count: 1, Ruling: recorded.Stands,
			})
		}
	}
	for i, e := range all {
		if e.Ruling == recorded.Stands && slices.ContainsFunc(out.Doubts, func(d outcome.Doubt) bool { return d.Finding.Signature == e.Signature }) {
			all[i] = WithoutVerdict(e, out.Seed)
		}
	}
	return all
}

// WithoutVerdict returns an entry as one of a run that a limit of the simulator has left undecided.
func WithoutVerdict(e recorded.Entry, seed string) recorded.Entry {
	if e.Ruling == recorded.Stands {
		e.Ruling, e.Excuse = recorded.Undecided, withoutVerdict.excuseOf(&entry{Finding: outcome.Finding{Rule: e.Rule}})
		e.Excuse.Seed = seed
	}
	return e
}

// Excuses counts the entries that a row has covered, by row.
func Excuses(entries ...recorded.Entry) (all []recorded.Excused) {
	for _, e := range entries {
		if e.Excuse.Name != "" {
			e.Excuse.Count = e.Count
			all = recorded.AddExcused(all, e.Excuse)
		}
	}
	return all
}

package regression

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// Warning returns a warning about a test as a whole.
func Warning(kind history.WarningKind, subject, format string, args ...any) reports.Warning {
	return reports.Warning{Warning: history.Warning{Kind: kind, Subject: subject, Message: printable.Sprintf(format, args...)}}
}

func inSavedPlan(w history.Warning) reports.Warning {
	w.Message = "in a saved plan, " + w.Message
	return reports.Warning{Warning: w}
}

// Shown returns the warnings to print, with the notes last. It leaves out what is accepted.
func (t *Test) Shown(all ...reports.Warning) []reports.Warning {
	byResult := map[warnings.Result][]reports.Warning{}
	for _, w := range all {
		accepting := slices.DeleteFunc(t.Patterns(), func(p string) bool { return !warnings.Accepts(p, w.Warning) })
		t.silencing = append(t.silencing, accepting...)
		if len(accepting) == 0 && w.Result() == warnings.NoVerdict && !slices.ContainsFunc(t.blind, w.Same) {
			t.blind = append(t.blind, w.Warning)
		}
		if len(accepting) == 0 && (!w.Verbose || t.Verbose) {
			byResult[w.Result()] = append(byResult[w.Result()], w)
		}
	}
	return slices.Concat(byResult[warnings.Finding], byResult[warnings.NoVerdict], byResult[warnings.Note])
}

// ExpiryWarnings has one for each acceptance that has expired.
func (t *Test) ExpiryWarnings() (notes []reports.Warning) {
	for _, a := range t.Expired {
		notes = append(notes, Warning(warnings.AcceptanceUnused, a.Rule, "%s: the acceptance of %s has expired, on %s", hunt.Acceptances, a.Rule, a.Until))
	}
	return notes
}

// FailsOn says why a warning that is shown fails the test, or returns "". Those of runs are part of the seeds' verdict.
func (t *Test) FailsOn(w reports.Warning) string {
	if w.Scenario != "" || !warnings.Fails(w.Warning, t.Settings.Strict) {
		return ""
	}
	return "the warning " + string(w.Kind) + " fails the test"
}

// WarningLines returns a warning as every front end prints it, after the word "warning".
func WarningLines(w reports.Warning, verbose bool) []string {
	if !verbose {
		return w.Lines()
	}
	return append(w.Lines(), printable.Sprintf("  Pattern:  %s", warnings.Signature(w.Warning)))
}

// untested returns a warning for each thing that a test which passes has asked for, and has not got.
func (r *Result) untested() (all []reports.Warning) {
	s := r.Seeds
	if s.inconclusive.stalled > 0 {
		all = append(all, Warning(warnings.PartlyTested, "stalled", "%s", s.describeStalls()))
	} else if s.Unknown > 0 && len(s.Undecided) == 0 {
		all = append(all, Warning(warnings.PartlyTested, "", "%d of %s have no verdict; the first, %s", s.Unknown, Runs(s.Runs), s.inconclusive.undecided))
	}
	for _, u := range s.Undecided {
		all = append(all, limitWarning(u))
	}
	for _, u := range verdict.FaultsOf(s.Results()).Unfired(r.Kinds...) {
		if u.Asked || u.Vacuous {
			w := Warning(warnings.PartlyTested, string(u.Kind), "%s", u)
			if u.Blinds() && !r.Existing { // an existing test gets faults of threads without asking
				w.Kind = warnings.FaultUntested
			}
			if u.Totals.Fired+u.Totals.Refused == 0 {
				w.Remedy = "run more seeds, and keep the program working; a fault misses if its target has ended, or the event that it waits for does not come"
			}
			all = append(all, w)
		}
	}
	for _, m := range verdict.FaultsOf(s.Results()).Missed() {
		w := Warning(warnings.PartlyTested, m.Request, "%s", m)
		w.Remedy = "keep the program working for the whole duration; a fault misses if its target has ended or is down, or the event that it waits for does not come"
		all = append(all, w)
	}
	for _, sweep := range s.Sweeps {
		if sweep.Finished == 0 {
			all = append(all, Warning(warnings.PartlyTested, "crash sweep", "the crash sweep is %s", sweep))
		}
	}
	return all
}

func limitWarning(u hunt.Undecided) reports.Warning {
	w := Warning(warnings.PartlyTested, "limit", "a run is undecided because of a limit of the simulator: %s", u.Limit.What())
	w.Runs, w.Seed, w.Remedy = u.Runs, u.Seed.String(), u.Limit.Remedy
	if len(u.Limit.Stack) > 0 {
		w.Message += ", at " + u.Limit.Place().String()
	}
	if u.Failure != nil {
		w.Message += fmt.Sprintf("; its symptom is %s: %.300s", u.Failure.Rule, u.Failure.Message)
	}
	return w
}

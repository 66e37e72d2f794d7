package verdict

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// Result is what is known of one thing that was tested: a scenario, a saved plan, or a hunt as a whole.
type Result struct {
	Name      string // empty for a hunt as a whole
	Runs      int
	Undecided int      // of the runs
	Violated  []string // the rules with findings that are not accepted
	Expected  []string // the rules that must be violated
	Hollow    []string // what was to be tested, and was not
	Missing   uint64   // runs of the hunt that have no result
	CutShort  bool     // a finding, perhaps of another scenario, ended the hunt early
	// Warned has the kinds of the warnings that fail the test.
	Warned []history.WarningKind
	// Mismatches counts the replays of deterministic runs that differed.
	Mismatches int
	// Lost counts the entries of the ledger that are neither reported, accepted nor excused.
	Lost int
	// MissedCanary describes the planted bug that no check noticed, if there is one.
	MissedCanary string
	// Unreadable says why the input could not be run.
	Unreadable string
	// Blind has the warnings which say that the test did not look at what it declared or asked for.
	Blind []history.Warning
	// Accepted has the patterns of the test. One that names a cause of no verdict removes it.
	Accepted []string

	// These are set for a hunt as a whole.
	Faults   Faults
	Tested   Tested
	Findings []outcome.Finding // the rule, class and signature of each that is not accepted
}

// Status is what a verdict amounts to. A greater one is worse.
type Status int

// The statuses.
const (
	Pass      Status = iota
	Undecided        // nothing failed, but something was not tested
	Fail
	BadInput
	Invalid // the results cannot be trusted
)

func (s Status) String() string {
	return [...]string{"pass", "undecided", "fail", "bad-input", "invalid"}[s]
}

// MarshalText gives the JSON form.
func (s Status) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// ExitCode returns the exit code of a command. Scripts rely on these.
func (s Status) ExitCode() int { return [...]int{0, 2, 1, 64, 70}[s] }

// Verdict is a status, and the reasons for it. A pass has none.
type Verdict struct {
	Status  Status   `json:"status"`
	Reasons []Reason `json:"reasons,omitempty"`
}

// Has reports whether one of the reasons has the cause.
func (v Verdict) Has(cause Cause) bool {
	return slices.ContainsFunc(v.Reasons, func(r Reason) bool { return r.Cause == cause })
}

// Reason is one reason for a status.
type Reason struct {
	Cause Cause  `json:"cause"`
	Name  string `json:"name,omitempty"` // of the Result
	Text  string `json:"text"`
}

// Cause is the kind of a Reason.
type Cause string

// The causes.
const (
	Mismatch      Cause = "mismatch"
	EntriesLost   Cause = "entries-lost"
	CanaryMissed  Cause = "canary-missed"
	Unreadable    Cause = "unreadable"
	Violation     Cause = "violation"
	StrictWarning Cause = "warning"
	NotViolated   Cause = "not-violated" // an expected finding did not show
	Incomplete    Cause = "incomplete"
	UndecidedRuns Cause = "undecided-runs"
	Vacuous       Cause = "vacuous"
	Blind         Cause = "untested" // a warning of a kind that gives no verdict
)

// Decide returns the worst verdict of the results, with the reasons of all that share it.
func Decide(results ...Result) Verdict {
	var v Verdict
	for _, r := range results {
		r.decide(func(s Status, cause Cause, text string) {
			if s > v.Status {
				v = Verdict{Status: s}
			}
			if s == v.Status {
				v.Reasons = append(v.Reasons, Reason{cause, r.Name, text})
			}
		})
	}
	return v
}

// objector takes one reason why a result is no pass.
type objector func(s Status, cause Cause, text string)

func (r Result) decide(object objector) {
	r.checkTrust(object)
	for _, rule := range without(r.Violated, r.Expected) {
		object(Fail, Violation, rule+" is violated")
	}
	for _, kind := range r.Warned {
		object(Fail, StrictWarning, "the warning "+string(kind)+" fails the test")
	}
	if r.Missing > 0 {
		object(Undecided, Incomplete, fmt.Sprintf("runs without a result: %d", r.Missing))
	}
	if r.ShowsExpected() {
		return // the test has answered its question, so what it did not cover is of no account
	}
	if r.CutShort {
		object(Undecided, Incomplete, "a finding ended the hunt before all seeds had run")
	}
	if !r.CutShort && r.Missing == 0 {
		for _, rule := range without(r.Expected, r.Violated) {
			object(Fail, NotViolated, fmt.Sprintf("%s is expected to be violated, but none of %d runs violates it", rule, r.Runs))
		}
	}
	if TooMany(r.Undecided, r.Runs) && !r.accepts(history.Warning{Kind: warnings.RunUndecided}) {
		object(Undecided, UndecidedRuns, fmt.Sprintf("runs that are undecided: %d", r.Undecided))
	}
	for _, gap := range r.Hollow {
		object(Undecided, Vacuous, gap)
	}
	for _, w := range r.Blind {
		object(Undecided, Blind, w.Message)
	}
}

// TooMany reports whether so many runs that tested nothing leave a hunt without a verdict: all, or over a tenth and at least three.
func TooMany(untested, runs int) bool {
	return untested > 0 && untested >= runs || untested >= 3 && 10*untested > runs
}

func (r Result) accepts(w history.Warning) bool {
	return slices.ContainsFunc(r.Accepted, func(pattern string) bool { return warnings.Accepts(pattern, w) })
}

func (r Result) checkTrust(object objector) {
	if r.Mismatches > 0 {
		object(Invalid, Mismatch, fmt.Sprintf("%d replays of a deterministic scenario ran differently", r.Mismatches))
	}
	if r.Lost != 0 {
		object(Invalid, EntriesLost, fmt.Sprintf("zoobreak has lost track of %d failures that the runs had; please report this bug", r.Lost))
	}
	if r.Unreadable != "" {
		object(BadInput, Unreadable, r.Unreadable)
	}
	if r.MissedCanary == "" {
		return
	}
	// Runs that fail anyway, or that all end early, hide a planted bug without any check being broken.
	status := Invalid
	if len(r.Violated) > 0 || r.CutShort || r.Runs > 0 && r.Undecided == r.Runs {
		status = Undecided
	}
	object(status, CanaryMissed, "the canary, "+r.MissedCanary)
}

// ShowsExpected reports whether violations are expected, and all of them were seen.
func (r Result) ShowsExpected() bool {
	return len(r.Expected) > 0 && len(without(r.Expected, r.Violated)) == 0
}

func without(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(rule string) bool { return slices.Contains(some, rule) })
}

// OfRun returns the result of a single run.
func OfRun(o *outcome.Outcome) Result {
	r := Result{Name: o.Scenario, Runs: 1}
	switch o.Verdict {
	case outcome.Fail:
		r.Violated = []string{"a rule"} // a saved outcome need not have its findings
	case outcome.Unknown:
		r.Undecided = 1
	case outcome.Vacuous:
		r.Hollow = []string{o.Reason}
	}
	return r
}

// Explain returns the reasons in one line. With names, each says what it is about.
func (v Verdict) Explain(names bool) string {
	var texts []string
	for _, r := range v.Reasons {
		text := r.Text
		if names && r.Name != "" {
			text = r.Name + ": " + text
		}
		if !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	return strings.Join(texts, "; ")
}

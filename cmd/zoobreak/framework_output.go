package main

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	rec "github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// testVerdict is what a framework makes of a test.
type testVerdict string

const (
	testPassed    testVerdict = "pass"
	testSkipped   testVerdict = "skipped"
	testFailed    testVerdict = "fail"
	testUndecided testVerdict = "undecided"
	testBroken    testVerdict = "error"
)

func verdictOf(c regression.Conclusion) testVerdict {
	if c.Skipped {
		return testSkipped
	}
	return [...]testVerdict{
		verdict.Pass: testPassed, verdict.Undecided: testUndecided, verdict.Fail: testFailed, verdict.BadInput: testBroken, verdict.Invalid: testBroken,
	}[c.Status]
}

var exitCodeOfTest = map[testVerdict]int{testFailed: exitViolation, testUndecided: exitUnknown, testBroken: exitUsage}

// testResult is the last JSON line of a test.
type testResult struct {
	Type     string      `json:"type"`
	Verdict  testVerdict `json:"verdict"`
	Headline string      `json:"headline"`
	Frames   []rec.Line  `json:"frames,omitempty"`
	Report   string      `json:"report"`
	Warnings []string    `json:"warnings,omitempty"`
	// Typed has the same warnings as values.
	Typed []typedWarning `json:"typed_warnings,omitempty"`

	Signature string `json:"signature,omitempty"`
	Plan      string `json:"plan,omitempty"`
	Dir       string `json:"dir,omitempty"`
	Replay    string `json:"replay,omitempty"`

	// WithoutFaults is set for an existing test that needs no fault to fail.
	WithoutFaults testPhase `json:"without_faults,omitempty"`
	// ExpectedFailure is set for a skipped test that has failed as its framework expects.
	ExpectedFailure string `json:"expected_failure,omitempty"`

	Runs     int               `json:"runs"`
	Plans    int               `json:"plans"`
	Declared outcome.Declared  `json:"declared,omitempty"`
	Settings map[string]string `json:"settings,omitempty"`

	report    strings.Builder   // becomes Report
	pending   []reports.Warning // until the test's acceptances have been applied
	whyNoPass string            // about a warning that fails the test; it may be shown before there is a verdict
}

type typedWarning struct {
	reports.Warning
	Result warnings.Result `json:"result"`
	Group  string          `json:"group"`
}

// groupOf says whether a warning is about the program or about the test, in the words of the protocol.
func groupOf(w history.Warning) string {
	switch {
	case warnings.IsOfProgram(w):
		return "may-be-a-bug"
	case w.Verbose:
		return "note"
	}
	return "weakens-the-test"
}

// Error lets a result return through the functions that wrap a command, to printResult.
func (r *testResult) Error() string { return r.Headline }

func (r *testResult) conclude(v testVerdict, format string, args ...any) {
	r.Verdict, r.Headline = v, printable.Sprintf(format, args...)
}

func (r *testResult) printf(format string, args ...any) {
	printable.Fprintf(&r.report, format, args...)
}

func (r *testResult) warn(kind history.WarningKind, subject, format string, args ...any) {
	r.pending = append(r.pending, regression.Warning(kind, subject, format, args...))
}

// showWarnings adds the pending ones that the test does not accept. They may fail it, or leave it without a verdict.
func (r *testResult) showWarnings(t *regression.Test) {
	for _, w := range t.Shown(r.pending...) {
		r.Warnings = append(r.Warnings, strings.Join(regression.WarningLines(w, t.Verbose), "\n"))
		r.Typed = append(r.Typed, typedWarning{w, w.Result(), groupOf(w.Warning)})
		if why := t.FailsOn(w); why != "" && r.whyNoPass == "" {
			r.whyNoPass = why + ": " + w.Message
		}
	}
	r.pending = nil
	if r.Verdict == testPassed && r.whyNoPass != "" {
		r.conclude(testFailed, "%s", r.whyNoPass)
	}
	if why := t.NoVerdict(); r.Verdict == testPassed && why != "" {
		r.leaveUndecided(why)
	}
}

// leaveUndecided takes a printable text whose first line says "no verdict", and why.
func (r *testResult) leaveUndecided(why string) {
	headline, rest, _ := strings.Cut(why, "\n")
	r.Verdict, r.Headline = testUndecided, headline
	r.report.Reset()
	fmt.Fprintln(&r.report, rest)
}

// printResult prints how a test has ended, which is a *testResult or an error, and returns the exit code.
func printResult(c *cobra.Command, ending error) error {
	var r *testResult
	if !errors.As(ending, &r) {
		r = &testResult{Verdict: testBroken, Headline: withProgramName(ending.Error())}
	}
	e := exit{code: exitCodeOfTest[r.Verdict]}
	errors.As(ending, &e)
	e.sentence = ""
	r.Type, r.Report = "result", r.report.String()
	if asJSON(c) {
		if err := printJSON(c, r); err != nil {
			return internal(err)
		}
	} else {
		for _, w := range r.Warnings {
			fmt.Fprintln(c.OutOrStdout(), "warning:", w)
		}
		fmt.Fprintf(c.OutOrStdout(), "%s\n%sverdict: %s\n", r.Headline, r.Report, r.Verdict)
	}
	if e.code == exitNothing {
		return nil
	}
	return e
}

package main

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/outcome"
	rec "github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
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

var exitCodeOfTest = map[testVerdict]int{testFailed: exitViolation, testUndecided: exitUnknown, testBroken: exitUsage}

// testResult is the last JSON line of a test.
type testResult struct {
	Type     string      `json:"type"`
	Verdict  testVerdict `json:"verdict"`
	Headline string      `json:"headline"`
	Frames   []rec.Line  `json:"frames,omitempty"`
	Report   string      `json:"report"`
	Warnings []string    `json:"warnings,omitempty"`

	Signature string `json:"signature,omitempty"`
	Plan      string `json:"plan,omitempty"`
	Dir       string `json:"dir,omitempty"`
	Replay    string `json:"replay,omitempty"`

	Runs     int              `json:"runs"`
	Plans    int              `json:"plans"`
	Declared outcome.Declared `json:"declared,omitempty"`

	report strings.Builder // becomes Report
}

// Error lets a result return through the functions that wrap a command, to printResult.
func (r *testResult) Error() string { return r.Headline }

func (r *testResult) conclude(v testVerdict, format string, args ...any) {
	r.Verdict, r.Headline = v, printable.Sprintf(format, args...)
}

func (r *testResult) printf(format string, args ...any) {
	printable.Fprintf(&r.report, format, args...)
}

func (r *testResult) warn(format string, args ...any) {
	r.Warnings = append(r.Warnings, printable.Sprintf(format, args...))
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

// testProgress shows what a test is doing, at growing intervals. It has its own clock, because one run can take minutes.
type testProgress struct {
	text    atomic.Pointer[string]
	done    chan struct{}
	showing sync.WaitGroup
}

// progressLine is its JSON line.
type progressLine struct {
	Type string `json:"type"`
	Text string `json:"text"`
}

func startProgress(c *cobra.Command) *testProgress {
	p := &testProgress{done: make(chan struct{})}
	p.set("starting")
	began := time.Now()
	p.showing.Go(func() {
		for pause := 5 * time.Second; ; pause = min(pause+5*time.Second, time.Minute) {
			select {
			case <-p.done:
				return
			case <-time.After(pause):
			}
			text := fmt.Sprintf("%s (%.0f s)", *p.text.Load(), time.Since(began).Seconds())
			if asJSON(c) {
				_ = printJSON(c, progressLine{"progress", text}) // the result will meet the same error
			} else {
				fmt.Fprintln(c.ErrOrStderr(), text)
			}
		}
	})
	return p
}

func (p *testProgress) set(format string, args ...any) {
	text := printable.Sprintf(format, args...)
	p.text.Store(&text)
}

// stop returns when nothing more will be printed.
func (p *testProgress) stop() {
	close(p.done)
	p.showing.Wait()
}

package zootest

import (
	"cmp"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
)

// failedRule is broken by a run in which t.Error, t.Fatal or the like is called.
const failedRule = "test-failed"

// assertions watches the test of a worker, whose result and log no other process sees.
type assertions struct {
	t              *testing.T
	lineage        []*gotest.Test
	passing        []*gotest.Test    // those that had not failed before the first run
	raceLog        string            // empty without the race detector
	race           *outcome.Finding  // kept, so that the worker ends: the detector reports each race only once
	racedBy        *clock.Instant    // when the driver first saw that there was a race
	log            string            // of the current run, as far as it has been read
	failures       []outcome.Finding // of the current run: one for each time that poll has returned true
	polled, quoted int               // how much of log the last poll has seen, and how much those failures have
	opaque         bool              // this release of Go lacks a field that lineage reads

	failedEarly bool   // the test, or one above it, had failed before the hunt
	earlyLog    string // what they had logged by then
}

// watch begins to watch a test. What was logged before the hunt, or has failed a test above, belongs to no run of a worker.
func watch(t *testing.T) *assertions {
	lineage, err := gotest.Lineage(t) // refuseLostInputs has warned of the error
	gotest.Watch(t, lineage)
	a := &assertions{t: t, lineage: lineage, raceLog: raceLog(), opaque: err != nil}
	a.passing = slices.DeleteFunc(slices.Clone(lineage), (*gotest.Test).Failed)
	a.failedEarly = lineage[len(lineage)-1].TakeFailure()
	a.earlyLog = a.takeLog()
	if a.raceLog != "" {
		lineage[0].IgnoreRaces()
	}
	return a
}

// monitor implements worker.Monitor. A failed assertion comes before a race, so that accepting a race hides none.
func (a *assertions) monitor() *outcome.Finding {
	if f := recording.misuse.Load(); f != nil {
		return f
	}
	if a.raceLog != "" && a.race == nil {
		log, _ := os.ReadFile(a.raceLog) // the detector creates it with its first report
		a.race = raceFinding(string(log))
		if a.race != nil {
			a.race.NoticedAt = a.racedBy
		}
	}
	a.noteFailure()
	failures := a.failures
	failed, log := a.failed(), a.takeLog()
	a.takeSkip() // one during the teardown belongs to no later run
	if !failed {
		return a.race
	}
	return withFailures(log, failures, a.race)
}

// withFailures returns the finding of a run whose test has failed. Race may be nil.
func withFailures(log string, each []outcome.Finding, race *outcome.Finding) *outcome.Finding {
	f := failedAssertion(log)
	f.Repeats = each
	if race != nil {
		f.Detail += "The run also has a data race:\n" + race.Detail
		f.Repeats = append(each, *race)
	}
	return &f
}

func failedAssertion(log string) outcome.Finding {
	message, detail := describeLog(log)
	return outcome.Finding{
		Checker: "test", Rule: failedRule, Class: outcome.Bug,
		Signature: failedRule + ": an assertion does not hold", // the log does not say which of its entries is the failure
		Message:   cmp.Or(message, "the test was marked as failed, without a message"),
		Quote:     "A test's assertions hold in every run.",
		Detail:    detail,
		Assertion: onlyPlace(log),
	}
}

// takeSkip reports whether a program has called t.Skip since it was last called.
func (a *assertions) takeSkip() (skipped bool) {
	for _, test := range a.lineage {
		skipped = test.TakeSkip() || skipped
	}
	return skipped
}

// poll is called after every event of a run, so it must be cheap. It reports whether an assertion has failed since the last call.
func (a *assertions) poll() bool {
	if a.racedBy == nil && gotest.Raced() {
		now := clock.Instant(gotest.Elapsed())
		a.racedBy = &now
	}
	return a.noteFailure() || a.opaque && a.failed()
}

// noteFailure keeps a new failure, and reports whether there is one.
func (a *assertions) noteFailure() bool {
	log, failed := a.takeFailure()
	if failed {
		a.failures = append(a.failures, oneFailure(log))
	}
	return failed
}

// takeFailure returns what was logged together with a new failure. A failure also marks the root of all tests, which no program
// can see, so resetting that mark shows the next one.
func (a *assertions) takeFailure() (log string, failed bool) {
	from := a.polled
	a.polled = len(a.readLog())
	if !a.lineage[len(a.lineage)-1].TakeFailure() {
		return "", false
	}
	if from == a.polled { // it has logged earlier, and now calls t.Fail
		from = a.quoted
	}
	a.quoted = a.polled
	return a.log[from:], true
}

func oneFailure(log string) outcome.Finding {
	f := failedAssertion(log)
	if each := describeEach(log); len(each) > 1 {
		f.Message, f.Assertion = strings.Join(each, "; "), nil
	}
	return outcome.Finding{Class: f.Class, Message: f.Message, Detail: f.Detail, Assertion: f.Assertion}
}

func (a *assertions) failed() bool {
	if a.opaque && a.t.Failed() {
		return true
	}
	return a.lineage[0].Failed() || slices.ContainsFunc(a.passing, (*gotest.Test).Failed)
}

// readLog returns what was logged since takeLog was last called.
func (a *assertions) readLog() string {
	for _, test := range a.lineage {
		a.log += test.Unread()
	}
	return a.log
}

func (a *assertions) takeLog() string {
	log := a.readLog()
	a.log, a.polled, a.quoted, a.failures = "", 0, 0, nil
	return log
}

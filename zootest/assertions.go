package zootest

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// failedRule is broken by a run in which t.Error, t.Fatal or the like is called.
const failedRule = "test-failed"

// assertions watches the test of a worker, whose result and log nobody else sees.
//
// Package testing lets nobody read a log, or get at the test above a subtest, whose t a program may use as well. Both are read by
// reflection; should the fields get other names, a failure of the test itself is still found, without its words.
type assertions struct {
	t     *testing.T
	read  map[int]int     // how much of each log is of earlier runs, by the place in lineage
	above []reflect.Value // the field "failed" of each test that had not failed before the first run
}

// watch begins to watch a test. What was logged before the hunt, or has failed a test above, is of no run.
func watch(t *testing.T) *assertions {
	a := &assertions{t: t, read: map[int]int{}}
	a.unread()
	for _, test := range lineage(t) {
		if failed := test.FieldByName("failed"); failed.Kind() == reflect.Bool && !failed.Bool() {
			a.above = append(a.above, failed)
		}
	}
	return a
}

// monitor implements worker.Monitor.
func (a *assertions) monitor() *outcome.Finding {
	failed := a.failed() // first: to ask is what logs a race
	log := a.unread()
	if !failed {
		return nil
	}
	return &outcome.Finding{
		Checker: "test", Rule: failedRule, Class: outcome.Bug,
		Signature: failedRule + ": an assertion does not hold", // the log does not say which of its entries is the failure
		Message:   cmp.Or(firstOfEachLine(log), "the test was marked as failed, without a message"),
		Quote:     "A test's assertions hold in every run.",
	}
}

// failed is called after every event of a run, so it must be cheap.
func (a *assertions) failed() bool {
	return a.t.Failed() || slices.ContainsFunc(a.above, reflect.Value.Bool)
}

// unread returns what was logged since it was last called.
func (a *assertions) unread() (log string) {
	for i, test := range lineage(a.t) {
		if output := test.FieldByName("output"); output.IsValid() && output.Type() == reflect.TypeFor[[]byte]() {
			log += string(output.Bytes()[a.read[i]:])
			a.read[i] = output.Len()
		}
	}
	return log
}

// lineage returns a test and those that it is a subtest of.
func lineage(t *testing.T) (tests []reflect.Value) {
	for p := reflect.ValueOf(t); p.Kind() == reflect.Pointer && !p.IsNil(); p = p.Elem().FieldByName("parent") {
		tests = append(tests, p.Elem())
	}
	return tests
}

// logEntry is the line of source that has logged, and its text, whose further lines are indented twice.
var logEntry = regexp.MustCompile(`(?m)^ {4}(\S.*?:\d+): .*(?:\n {8}.*)*`)

// firstOfEachLine makes one line of a log. An assertion in a loop, or in every client, is told once.
func firstOfEachLine(log string) string {
	var entries []string
	told := map[string]bool{}
	for _, m := range logEntry.FindAllStringSubmatch(log, -1) {
		if entry, line := m[0], m[1]; !told[line] {
			told[line] = true
			entries = append(entries, strings.Join(strings.Fields(entry), " "))
		}
	}
	return strings.Join(entries, "; ")
}

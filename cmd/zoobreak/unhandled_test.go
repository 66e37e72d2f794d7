package main_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// assertUnhandled checks that a run without settings fails on exceptions that have the texts.
func (l *libraryTest) assertUnhandled(texts ...string) {
	r := l.zoobreak("run", "--clients", "1", "--no-faults")
	require.Equal(l, 1, r.code, r.out+r.err)
	for _, text := range texts {
		assert.Contains(l, r.out+r.err, text)
	}
	_, report, _ := strings.Cut(r.out, "FAIL") // the program's own output comes first
	assert.NotRegexp(l, "background-crash.*taken care of", report)
	assert.Contains(l, report, "background-crash")
}

func TestTheDeadTasksOfAnExecutorAreNamed(t *testing.T) {
	if l := enterLibrary(t, []string{"/usr/bin/javac"}, "java", "-cp", "classes", "Tasks"); l != nil {
		l.addSource("Tasks.java")
		l.assertUnhandled("never again (Tasks.java:9)", "never read (Tasks.java:13)")
	}
}

func TestAnExceptionThatTheJDKDropsIsAFinding(t *testing.T) {
	l := enterLibrary(t, []string{"/usr/bin/javac"}, "java", "-cp", "classes", "Batches")
	if l == nil {
		return
	}
	l.addSource("Batches.java")
	r := l.zoobreak("run", "--clients", "1", "--no-faults", "--finish")
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out+r.err, "dropped by invokeAll")
	assert.Contains(t, r.out+r.err, "dropped by invokeAny")
	assert.NotContains(t, r.out+r.err, "taken care of")
}

func TestAMainThreadThatOthersOutliveIsNamed(t *testing.T) {
	if l := enterLibrary(t, []string{"/usr/bin/python3"}, "python3", "outlived.py"); l != nil {
		l.addSource("outlived.py")
		l.assertUnhandled("nobody is in charge (outlived.py:13)")
	}
}

func TestTheMainThreadsFailureIsToldFromALikeOneBelowIt(t *testing.T) {
	slowtest.ShortSeeds(t)
	l := enterLibrary(t, []string{"/usr/bin/python3"})
	if l == nil {
		return
	}
	l.addSource("alike.py")
	const below, own = "the audit has failed", "the total is wrong"
	for _, c := range []struct{ first, ownFailure, moment string }{
		{"thread", own, "sigterm"}, {"thread", below, "sigterm"}, {"thread", "", "sigterm"},
		{"child", own, "sigterm"}, {"child", "", "sigterm"},
		{"thread", own, "start"},
	} {
		l.program = []string{"python3", "alike.py", c.first, c.ownFailure, c.moment}
		r := l.zoobreak("run", "--clients", "1", "--no-faults")
		assert.Regexp(t, "AssertionError: "+below, r.out+r.err, c)
		if c.ownFailure == "" {
			assert.Zero(t, r.code, r.out+r.err)
		} else {
			assert.Equal(t, 1, r.code, r.out+r.err)
			assert.Contains(t, r.out, "client crashed: AssertionError: "+c.ownFailure, c)
		}
	}
}

func TestAnAbortHidesNoEarlierException(t *testing.T) {
	l := enterLibrary(t, []string{"/usr/bin/python3"})
	if l == nil {
		return
	}
	l.addSource("alike.py")
	for _, first := range []string{"task", "thread"} {
		for _, moment := range []string{"start", "sigterm"} {
			l.program = []string{"python3", "alike.py", first, "abort", moment}
			r := l.zoobreak("run", "--clients", "1", "--no-faults")
			assert.Regexp(t, "AssertionError: the audit has failed", r.out+r.err)
			assert.Contains(t, r.out, "client A ends with signal 6")
		}
	}
}

package main_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// assertUnhandled checks that a hunt passes with warnings that have the texts, and fails if it is strict.
func (l *libraryTest) assertUnhandled(texts ...string) {
	r := l.zoobreak("hunt", "--seeds", "1..3", "--clients", "1", "--workers", "1", "--no-faults")
	require.Zero(l, r.code, r.out+r.err)
	for _, text := range texts {
		assert.Contains(l, r.out+r.err, text)
	}
	assert.NotContains(l, r.out+r.err, "taken care of")
	out, _ := l.huntOnce("--strict")
	assert.Contains(l, out, "background-crash")
}

func TestTheDeadTasksOfAnExecutorAreNamed(t *testing.T) {
	if l := enterLibrary(t, []string{"/usr/bin/javac"}, "java", "-cp", "classes", "Tasks"); l != nil {
		l.addSource("Tasks.java")
		l.assertUnhandled("never again (Tasks.java:9)", "never read (Tasks.java:13)")
	}
}

func TestAMainThreadThatOthersOutliveIsNamed(t *testing.T) {
	if l := enterLibrary(t, []string{"/usr/bin/python3"}, "python3", "outlived.py"); l != nil {
		l.addSource("outlived.py")
		l.assertUnhandled("nobody is in charge (outlived.py:13)")
	}
}

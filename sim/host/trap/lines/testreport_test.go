package lines

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheFirstFailedTestIsFound(t *testing.T) {
	for _, c := range []struct{ output, name, message, frame string }{
		{"FAIL: test_a (m.T.test_a)\n-----\nTraceback (most recent call last):\n  File \"m.py\", line 3, in test_a\nAssertionError: 1 != 2\n\n-----\nRan 1 test in 0.1s\nlater",
			"test_a (m.T.test_a)", "AssertionError: 1 != 2", `File "m.py"`},
		{"=== FAILURES ===\n____ test_b[1] ____\nm.py:4: in test_b\n_ _ _ _ _ _\nE       assert 1 == 2\nE        +  where 1 = f()\n____ test_c ____\nlater",
			"test_b[1]", "assert 1 == 2", "m.py:4"},
		{"Failures (1):\n  JUnit Jupiter:LockTest:holds()\n    => java.lang.AssertionError: no\n       LockTest.holds(LockTest.java:5)\nTest run finished after 3 ms\nlater",
			"LockTest:holds()", "java.lang.AssertionError: no", "LockTest.java:5"},
		{"not ok 1 - soon # TODO\n  ...\n    not ok 2 - keeps it\n      ---\n      error: |-\n        Expected 2\n      stack: |-\n        f (a.js:3:1)\n      ...\nlater",
			"keeps it", "Expected 2", "a.js:3:1"},
		{"--- FAIL: TestA (0.00s)\n    --- FAIL: TestA/sub (0.00s)\n        a_test.go:9: got 1\nFAIL\nlater", "TestA/sub", "a_test.go:9: got 1", "a_test.go:9"},
		{"=== RUN   TestA\n    a_test.go:2: later\n=== RUN   TestB\n    a_test.go:9: got 1\n--- FAIL: TestB (0.00s)\nFAIL", "TestB", "a_test.go:9: got 1", "a_test.go:9"},
	} {
		var r TestReport
		for _, line := range strings.Split(c.output, "\n") {
			r.Read(line, 0)
		}
		test := r.Failed()
		require.NotNil(t, test, c.output)
		assert.Equal(t, c.name, test.Name)
		assert.Equal(t, c.message, test.Message)
		assert.Contains(t, strings.Join(test.Report, "\n"), c.frame)
		assert.NotContains(t, strings.Join(test.Report, "\n"), "later")
	}
	var r TestReport
	r.Read("ERROR: cannot connect (will retry)", 0)
	r.Read("ok 1 - keeps it", 0)
	assert.Nil(t, r.Failed())
}

func TestTheStackOfARunningGoTestIsPreferred(t *testing.T) {
	const dump = `goroutine 1 [chan receive]:
testing.(*T).Run(0x1)
	/go/testing.go:1 +0x1
testing.tRunner(0x1)
	/go/testing.go:2 +0x1

goroutine 7 [sleep]:
time.Sleep(0x1)
	/go/time.go:3 +0x1
store.TestLease(0x1)
	/src/store_test.go:4 +0x1
testing.tRunner(0x1)
	/go/testing.go:2 +0x1`
	for ofTests, want := range map[bool]string{true: "store.TestLease", false: "testing.tRunner"} {
		d := Dump{OfTests: ofTests}
		for _, line := range strings.Split(dump, "\n") {
			d.Read(line)
		}
		assert.Equal(t, want, d.Main().Stack[1].Function)
	}
}

func TestFailuresOfOneTestHaveTheirOwnCauses(t *testing.T) {
	const pytest, unittest, junit = "____ test_a ____\n", "FAIL: test_a (m.T.test_a)\n", "  JUnit Jupiter:T:a()\n    => "
	for _, c := range []struct{ output, cause string }{
		{pytest + "        assert up\n>       assert n == 2\nE       assert 1 == 2", "assert n == 2"},
		{pytest + "m.py:4: in test_a\n    assert owner == me\nE   AssertionError: assert 'a' == 'b'", "assert owner == me"},
		{pytest + ">       assert get() == 2\nE       kazoo.exceptions.ConnectionLoss: at 3", "ConnectionLoss"},
		{pytest + "        assert up\n>       raise AssertionError(text)\nE       AssertionError: lost key7 of a", "lost"},
		{unittest + "    self.assertEqual(n, 2)\nAssertionError: 1 != 2", "self.assertEqual(n, 2)"},
		{junit + "org.opentest4j.AssertionFailedError: no\n       org.junit.A.fail(A.java:1)\n       T.a(T.java:5)", "T.java:5"},
		{junit + "java.io.IOException: no\n       T.a(T.java:5)", "IOException"},
		{"not ok 1 - a\n  location: 'a.js:1:1'\n  error: 'got 3'\n  stack: |-\n    f (a.js:3:1)", "a.js:3"},
		{"--- FAIL: TestA (0.00s)\n    a_test.go:2: started\n    a_test.go:9: got 1", "a_test.go:9"},
	} {
		var r TestReport
		for line := range strings.SplitSeq(c.output, "\n") {
			r.Read(line, 0)
		}
		assert.Equal(t, c.cause, r.Failed().Cause, c.output)
	}
}

package unhandled

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPythonsExceptionsOfLevel2(t *testing.T) {
	const (
		task   = "Task exception was never retrieved\nfuture: <Task finished>\n"
		job    = "Future exception was never retrieved\nfuture: <Future finished>\n"
		stored = " % OSError no poll worker.py 5\n"
		group  = groupBegins + "\n  |   File \"/app/worker.py\", line 8, in both\n  |     async with group:\n  | ExceptionGroup: two\n" +
			"  +-+---------------- 1 ----------------\n    | Traceback (most recent call last):\n" +
			"    |   File \"/app/worker.py\", line 2, in one\n    | AssertionError: one\n    +------------------------------------"
	)
	caughtIn := func(file string) string {
		return prefix + "logged any OSError no poll worker.py 5 f /usr/lib/python3/dist-packages/kazoo/" + file + " 3"
	}
	for _, c := range []struct{ output, want string }{
		{job + python + "OSError: no", "task OSError: no (worker.py:5)"},
		{job + library + "OSError: no", ""},
		{job + python + "AssertionError: no", "check AssertionError: no (worker.py:5)"},
		{task + group, "task ExceptionGroup: two (worker.py:8)"},
		{task + group + link + python + "Gone", "task Gone: (worker.py:5)"},
		{task + python + "OSError: no" + link + group, "task OSError: no (worker.py:5)"},
		{"will retry\n" + group, ""},
		{prefix + "future" + stored + prefix + "tested" + stored, "future OSError: no (worker.py:5)"},
		{prefix + "future" + stored + prefix + "tested" + stored + prefix + "read" + stored, ""},
		{prefix + "logged-2 % AssertionError no poll worker.py 5", "check AssertionError: no (worker.py:5)"},
		{caughtIn("recipe/cache.py"), "callback OSError: no (worker.py:5)"},
		{caughtIn("recipe/watchers.py"), ""},
	} {
		assert.Equal(t, c.want, summary(listOf(c.output, false)), c.output)
	}
}

package lines

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALaterTracebackReplacesNoEarlierOne(t *testing.T) {
	const output = `Traceback (most recent call last):
  File "/app/worker.py", line 9, in <module>
  File "/app/worker.py", line 5, in check
AssertionError: a job is left
Exception ignored in atexit callback: <function flush at 0x10>
Traceback (most recent call last):
  File "/app/worker.py", line 2, in flush
ValueError: closed
Traceback (most recent call last):
  File "/app/worker.py", line 3, in load
  File "/app/plugin.py", line 1, in <module>
KeyError: 'optional'`
	r := NewReader(nil, false)
	for line := range strings.SplitSeq(output, "\n") {
		r.Read(line, true)
	}
	type summary struct {
		exception    string
		top, handler bool
	}
	var got []summary
	for _, b := range r.Tracebacks() {
		got = append(got, summary{b.Failure.Exception, b.ReachedTop, b.OfExitHandler})
	}
	require.Equal(t, []summary{{"AssertionError", true, false}, {"ValueError", false, true}, {"KeyError", false, false}}, got)
}

package lines

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

func TestTheExceptionThatEndsAThread(t *testing.T) {
	const traceback = "Traceback (most recent call last):\n  File \"/app/a.py\", line 3, in poll\n    get()\n" +
		"  File \"/usr/lib/python3/db.py\", line 9, in get\n"
	for _, c := range []struct{ output, exception, place, message string }{
		{"Exception in thread Thread-1 (poll):\n" + traceback + "OSError: down\n", "OSError", "a.py:poll", "OSError: down"},
		{"Exception in thread Thread-1 (poll):\n" + traceback + "\x1b[1;35mOSError\x1b[0m: \x1b[35mred\x1b[0m\n", "OSError", "a.py:poll", "OSError: red"},
		{"Exception in thread \"pool-1\" a.Down: db\n\tat db.C.get(C.java:9)\n\tat a.B.poll(B.java:3)\n" +
			"\tat java.base/java.lang.Thread.run(Thread.java:1)\n", "a.Down", "a.B.poll", "a.Down: db"},
		{"#<Thread:0x1 a.rb:1 run> terminated with exception (report_on_exception is true):\na.rb:2:in `poll': down (IOError)\n",
			"IOError", "poll", "IOError: down"},
		{"\nthread '<unnamed>' (7) panicked at src/poll.rs:2:5:\ndown\nnote: run with\n", "panic", "poll.rs", "down"},
		{"thread 'poll' panicked at 'down', src/poll.rs:2:5\n", "panic", "poll.rs", "down"},
		{"Thread 1 terminated abnormally: down\n", "die", "", "down"},
		{output: traceback + "OSError: only logged\n"},
		{output: "Exception in thread Thread-1:\n" + traceback + "KeyboardInterrupt\n"},
	} {
		var w LastWords
		for _, b := range []byte(c.output) {
			w.Add([]byte{b}, 0)
		}
		got, _ := w.OfThread(0)
		assert.Equal(t, history.ProcessFailure{Exception: c.exception, Place: c.place, Message: c.message}, got, c.output)
		got, _ = w.OfThread(clock.Instant(time.Minute))
		assert.Zero(t, got, "a thread that ends much later has survived it")
	}
}

func TestAVirtualThreadEndsWithItsOutermostFrame(t *testing.T) {
	assert.True(t, EndsVirtualThread([]byte("\tat java.base/java.lang.VirtualThread.run(VirtualThread.java:456)\n")))
	assert.False(t, EndsVirtualThread([]byte("\tat java.base/java.lang.Thread.run(Thread.java:1474)\n")))
}

func TestTheCallerOfACrashIsTheUsersInnermostFrame(t *testing.T) {
	for want, text := range map[string]string{
		"a.B.poll": "Exception in thread \"main\" a.Down: db\n\tat org.apache.curator.L.call(L.java:9)\n\tat a.B.poll(B.java:3)\n\tat a.B.main(B.java:1)",
		"":         "Exception in thread \"main\" a.Down: db\n\tat org.apache.curator.L.call(L.java:9)\nCaused by: a.E\n\tat a.B.other(B.java:3)",
		"a.py:poll": "Traceback (most recent call last):\n  File \"a.py\", line 9, in <module>\n    poll()\n  File \"a.py\", line 3, in poll\n" +
			"  File \"/usr/lib/python3.11/socket.py\", line 9, in get\nOSError: down",
	} {
		r := NewReader(nil, false)
		for line := range strings.SplitSeq(text, "\n") {
			r.Read(line, true)
		}
		assert.Equal(t, want, r.Raised().Caller())
	}
}

func TestTheLatestExceptionIsToldFromThatOfAnotherThread(t *testing.T) {
	const heading, inCheck = "Traceback (most recent call last):\n", "  File \"/app/a.py\", line 3, in check\n"
	long := "a.Down: " + strings.Repeat("x", maxMessage)
	for output, isMain := range map[string]bool{
		heading + "  File \"/app/a.py\", line 9, in <module>\n" + inCheck + "AssertionError: a\n":                     true,
		heading + "  File \"/usr/lib/threading.py\", line 9, in _bootstrap_inner\n" + inCheck + "AssertionError: a\n": false,
		"Exception in thread \"main\" a.Down: db\n\tat a.B.check(B.java:3)\n":                                         true,
		"Exception in thread \"main\" " + long + "\n\tat a.B.check(B.java:3)\n":                                       true,
		"Exception in thread \"pool-1\" a.Down: db\n\tat a.B.check(B.java:3)\n":                                       false,
	} {
		var w LastWords
		w.Add([]byte(output), 0)
		r := NewReader(nil, false)
		for line := range strings.SplitSeq(output, "\n") {
			r.Read(line, true)
		}
		assert.Equal(t, isMain, r.IsOfMainThread(), output)
		assert.True(t, r.CauseIs(w.OfProcess(0).Message), output)
		for _, other := range []string{"", "AssertionError: ab", "a.Down: d"} {
			assert.False(t, r.CauseIs(other), output)
		}
	}
}

package unhandled

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

const (
	python  = "Traceback (most recent call last):\n  File \"/app/worker.py\", line 5, in poll\n    poll()\n"
	library = "Traceback (most recent call last):\n  File \"/usr/lib/python3/dist-packages/a.py\", line 5, in poll\n"
	top     = "Traceback (most recent call last):\n  File \"/app/worker.py\", line 9, in <module>\n"
	java    = "\n\tat java.base/java.util.List.get(List.java:3)\n\tat acme.Worker.poll(Worker.java:7)\n"
	link    = "\n\nDuring handling of the above exception, another exception occurred:\n\n"
)

type printer struct {
	hasLeft bool
	stack   []history.Site
}

func (p printer) HasLeftProgram() bool      { return p.hasLeft }
func (p printer) JavaStack() []history.Site { return p.stack }

func listOf(output string, mainHasEnded bool) *List {
	return printedBy(printer{hasLeft: mainHasEnded}, output)
}

func printedBy(p Printer, output string) *List {
	l, now := &List{}, func() Moment { return Moment{} }
	for line := range strings.SplitSeq(output, "\n") {
		if !l.Declare(line, now) {
			l.Read(line, true, now, p)
		}
	}
	return l
}

func summary(l *List) string {
	var all []string
	for _, e := range l.All() {
		c := e.Crash(1)
		all = append(all, string(c.Part)+" "+c.Failure.Message)
	}
	return strings.Join(all, "; ")
}

func TestOnlyWhatNobodyHandledIsListed(t *testing.T) {
	const freed = "ERROR:asyncio:Task exception was never retrieved\nfuture: <Task finished>\n"
	const future = " % OSError no poll worker.py 5\n"
	for _, c := range []struct{ output, want string }{
		{freed + python + "OSError: no", "task OSError: no (worker.py:5)"},
		{freed + library + "OSError: no" + link + python + "Gone", "task Gone: (worker.py:5)"},
		{freed + python + "asyncio.exceptions.CancelledError", ""},
		{freed + "will retry\n" + python + "OSError: no", ""},
		{"Exception ignored in atexit callback: <f>\n" + python + "OSError\nretry\n" + top + "KeyError", "exit-handler OSError: (worker.py:5)"},
		{"Exception in worker queue thread\n" + python + "ValueError", "callback ValueError: (worker.py:5)"},
		{"Exception in worker queue thread\n" + library + "ValueError", ""},
		{python + "AssertionError: left" + link + top + "OSError", "check AssertionError: left (worker.py:5)"},
		{"ERROR Unexpected error occurred in scheduled task\n\nacme.FullException: a\nb" + java, "task acme.FullException: a (Worker.java:7)"},
		{"WARN will retry\nacme.FullException: a" + java, ""},
		{"Exception in thread \"a\" java.lang.AssertionError" + java, ""},
		{prefix + "future" + future + prefix + "future" + future, "future OSError: no (worker.py:5)"},
		{prefix + "future" + future + prefix + "read" + future, ""},
		{prefix + "logged" + future, ""},
	} {
		assert.Equal(t, c.want, summary(listOf(c.output, false)), c.output)
	}
}

func TestTheMainThreadCountsUnlessItsExitReportsIt(t *testing.T) {
	assert.Empty(t, listOf(top+"OSError: no", false).All(), "it has caught that")
	l := listOf(top+"OSError: no", true)
	l.Reported("OSError: another")
	assert.Equal(t, recorded.MainThread, l.All()[0].Part)
	l.Reported("OSError: no")
	assert.Empty(t, l.All())
}

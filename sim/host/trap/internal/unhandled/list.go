package unhandled

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// List has the first exception of each type and place in one incarnation of a program. The zero value is ready for use.
type List struct {
	output, errors stream
	found          []Exception
	reported       []string // the messages of the failures that the history has otherwise
}

const maxFound, maxReported = 20, 200

// Printer is the thread that prints a line. A trace has the same text whether or not the program has caught its exception.
type Printer interface {
	// HasLeftProgram reports whether it is the main thread of Python, and has left the program's code.
	HasLeftProgram() bool
	// JavaStack returns its frames, innermost first. There are none unless it runs in a JVM that can be read.
	JavaStack() []history.Site
}

// Read takes a line of output. The printer is nil if it is not known.
func (l *List) Read(line string, isError bool, now func() Moment, printer Printer) {
	s := &l.output
	if isError {
		s = &l.errors
	}
	before := s.state
	s.read(line, now, l.Add)
	if before == inPython && s.state == outside && s.beginsAtTop() && printer != nil && printer.HasLeftProgram() {
		s.latest.Part = recorded.MainThread
	}
	if s.state == inJava && s.catcher == unasked && endsAtCallback(s.latest.Stack) {
		s.catcher = javaCatcher(s.heading, printer)
	}
}

// Add takes an exception, unless it has no Part or is only a request to stop.
func (l *List) Add(e Exception) {
	if e.Part == "" || e.Text == "" || frames.ParseError(e.Text).IsInterrupt() || strings.Contains(e.Text, "java.lang.InterruptedException") {
		return
	}
	if len(l.found) < maxFound && !slices.ContainsFunc(l.found, e.isLike) {
		l.found = append(l.found, e)
	}
}

// Taken says that the program has read such an exception from a future.
func (l *List) Taken(e Exception) {
	l.found = slices.DeleteFunc(l.found, func(old Exception) bool {
		return (old.Part == recorded.FutureTask || old.Part == recorded.PeriodicTask) && old.isLike(e)
	})
}

// Forget removes those of a part.
func (l *List) Forget(part recorded.ProgramPart) {
	l.found = slices.DeleteFunc(l.found, func(e Exception) bool { return e.Part == part })
}

// TakeTestFailure removes the exceptions that have failed a test, and returns the first. Its Text is empty if there is none.
func (l *List) TakeTestFailure() (first Exception) {
	if i := slices.IndexFunc(l.found, func(e Exception) bool { return e.Part == recorded.TestBody }); i >= 0 {
		first = l.found[i]
	}
	l.Forget(recorded.TestBody)
	return first
}

// Reported says that the history has a failure with that message, so that it need not get the same exception again.
func (l *List) Reported(message string) {
	if len(l.reported) < maxReported && !slices.Contains(l.reported, message) {
		l.reported = append(l.reported, message)
	}
}

// All returns those that nothing else reports.
func (l *List) All() []Exception {
	all := List{found: slices.Clone(l.found)}
	all.Add(l.output.exception())
	all.Add(l.errors.exception())
	return slices.DeleteFunc(slices.Clone(all.found), func(e Exception) bool {
		return slices.ContainsFunc(l.reported, e.isQuotedIn)
	})
}

package unhandled

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// The exceptions of Python that end a job or a group.

// passesOn matches the parts of kazoo that catch an exception of the user's code, and then raise it again or store it in a result.
var passesOn = regexp.MustCompile(`/kazoo/(recipe/watchers|retry|handlers/utils)\.py$`)

// isCaughtByKazoo relies on the outermost frame of a Python traceback being the one that has caught the exception.
func isCaughtByKazoo(stack []history.Site) bool {
	if !endsAtCallback(stack) {
		return false
	}
	catcher := stack[len(stack)-1]
	return catcher.Package == "" && !passesOn.MatchString(catcher.File)
}

// ofFreedFuture matches what asyncio logs for a future that is no task, such as that of run_in_executor. It names the future's class.
var ofFreedFuture = regexp.MustCompile(`\w exception was never retrieved`)

// ofFreedJob completes an exception that asyncio has logged when it freed its future, which may be long after the job's end.
func (e Exception) ofFreedJob() Exception {
	e.Part, e.After = recorded.Task, ""
	return e
}

// tested takes the exception of a future at which only concurrent.futures.wait has looked.
func (l *List) tested(e Exception) {
	l.Taken(e)
	e.Part = recorded.FutureTask
	l.Add(e)
}

// Python prints an exception group inside a box. Its members follow in boxes that are indented further.
const groupBegins, groupContinues = "  + Exception Group Traceback (most recent call last):", "  | "

// readGroup reports whether it has taken a line of a group's own traceback. A group that follows its cause is left to that cause.
func (s *stream) readGroup(line string, now func() Moment, done func(Exception)) bool {
	if line == groupBegins && s.state != beforeEffect {
		s.beginPython(now(), done)
		s.state = inGroup
		return true
	}
	inner, continues := strings.CutPrefix(line, groupContinues)
	if s.state != inGroup || !continues {
		return false
	}
	if !strings.HasPrefix(inner, " ") {
		s.latest.Text, s.state = inner, outside
	} else if f, is := frames.Parse(inner); is {
		s.latest.Stack = slices.Insert(s.latest.Stack[:min(len(s.latest.Stack), maxFrames)], 0, f.Site)
	}
	return true
}

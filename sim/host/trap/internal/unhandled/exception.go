package unhandled

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// Moment is when an exception is seen, and what the simulator has done to its program by then.
type Moment struct {
	At    clock.Instant
	After recorded.Circumstance
}

// Exception is one that may have ended a part of a program.
type Exception struct {
	Moment
	Part  recorded.ProgramPart
	Text  string         // its type and its message
	Stack []history.Site // innermost first
}

const maxText = 300

func (e Exception) typeName() string {
	name, _, _ := strings.Cut(e.Text, ":")
	return name
}

// site returns the user's innermost frame, or else the innermost one.
func (e Exception) site() history.Site {
	if len(e.Stack) == 0 {
		return history.Site{}
	}
	return e.Stack[max(0, slices.IndexFunc(e.Stack, frames.IsUsers))]
}

func (e Exception) isLike(other Exception) bool {
	a, b := e.site(), other.site()
	return frames.ParseError(e.Text).Type == frames.ParseError(other.Text).Type && path.Base(a.File) == path.Base(b.File) && a.Line == b.Line
}

// isQuotedIn reports whether the message of another failure is about it. Runners shorten both the type and the message.
func (e Exception) isQuotedIn(message string) bool {
	const compared = 100
	_, detail, _ := strings.Cut(e.Text, ": ")
	own := frames.ParseError(e.Text).Type
	hasType := strings.Contains(message, own) || frames.ParseError(message).Type == own
	return hasType && strings.Contains(": "+message, ": "+detail[:min(len(detail), compared)])
}

// Crash returns it as a history has it.
func (e Exception) Crash(client int) recorded.ProvokedCrash {
	text, site := printable.Clip(e.Text, maxText, ""), e.site()
	crash := recorded.Crash{Exception: e.typeName(), Place: site.Function, Message: text}
	if site.Line > 0 {
		if !strings.Contains(text, ":") { // a type is known by the colon or the end after it
			crash.Message += ":"
		}
		crash.Message += fmt.Sprintf(" (%s:%d)", path.Base(site.File), site.Line)
	}
	return recorded.ProvokedCrash{
		BackgroundCrash: recorded.BackgroundCrash{Client: client, At: e.At, Failure: crash}, After: e.After, Part: e.Part,
	}
}

// These match the line with which a runtime or a logger introduces a trace.
var (
	ofExitHandler = regexp.MustCompile(`^(Exception ignored in atexit callback|Error in atexit\.)`)
	// ofFreedTask is printed when asyncio frees the task, which may be long after its end.
	ofFreedTask = regexp.MustCompile(`Task exception was never retrieved|unhandled exception during asyncio\.run`)
	ofTask      = regexp.MustCompile(`(?i)\buncaught (exception|error|throwable)( in\b| on\b| from\b|\W*$)|\bunhandled (exception|error) in (thread|task|deferred)|` +
		`occurred (in scheduled task|invoking async method)|\b(job|task|thread)\b.* (raised an exception|died)\b`)
	ofCallback = regexp.MustCompile(`(?i)exception (in|calling) (callback|worker queue thread)|error (while calling watcher|in connection state listener)|` +
		`(listener|leader)\b.* threw an exception`)
)

// logged completes an exception that was printed below a heading. Its Part stays empty if the program has handled it.
func (e Exception) logged(heading string) Exception {
	own, isUsers := frames.ParseError(e.Text), slices.ContainsFunc(e.Stack, frames.IsUsers)
	switch {
	case e.Part != "":
	case ofExitHandler.MatchString(heading):
		e.Part = recorded.ExitHandler
	case ofFreedTask.MatchString(heading):
		e.Part, e.After = recorded.Task, ""
	case ofTask.MatchString(heading):
		e.Part = recorded.Task
	case isUsers && ofCallback.MatchString(heading):
		e.Part = recorded.Callback
	case isUsers && own.IsAssertion():
		e.Part = recorded.CaughtCheck
	case isUsers && ofFreedFuture.MatchString(heading):
		return e.ofFreedJob()
	case isCaughtByKazoo(e.Stack):
		return e.ofCallback()
	}
	return e
}

package output

import (
	"regexp"

	"github.com/zoobreak/zoobreak/internal/lib/logline"
)

type level = logline.Level

const (
	routine = logline.Routine
	suspect = logline.Suspect
	warning = logline.Warning
	failure = logline.Failure
	fatal   = logline.Fatal
)

// levelOf returns the level that a line names. Without one, or with a low one, a line that mentions a failure is suspect.
func levelOf(line string) level {
	named, _ := logline.LevelOf(line)
	if named == routine && mentionsTrouble(line) && mentionsTrouble(zeroCount.ReplaceAllString(line, "")) {
		return suspect
	}
	return named
}

// zeroCount matches a count which says that something has not happened: "expired: 0".
var zeroCount = regexp.MustCompile(`\w+[=:] ?0([,;)]|\.?$)`)

func mentionsTrouble(line string) bool {
	return logline.MentionsFailure(line) || logline.Mentions(line, dataWords)
}

// level is at least failure for a stack trace.
func (e *Entry) level() level {
	if e.inTrace() {
		return max(levelOf(e.Line), failure)
	}
	return levelOf(e.Line)
}

// IsRoutine reports whether an entry is no warning, and mentions no failure.
func (e *Entry) IsRoutine() bool { return e.level() == routine }

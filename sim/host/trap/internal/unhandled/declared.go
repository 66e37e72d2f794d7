package unhandled

import (
	"strings"

	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/wordline"
)

// prefix begins the line in which the library of a test framework reports an exception that the output would not show.
const prefix = "zoobreak: test-exception "

// Declare reports whether it has taken the line. It leaves a malformed one to be refused like any unknown declaration.
func (l *List) Declare(line string, now func() Moment) bool {
	rest, declares := strings.CutPrefix(line, prefix)
	if !declares {
		return false
	}
	words, err := wordline.Split(rest)
	if err != nil || len(words) < 4 {
		return false
	}
	event, heading, name, message := words[0], words[1], wordline.Text(words[2]), wordline.Text(words[3])
	stack, err := wordline.Frames(words[4:])
	if err != nil {
		return false
	}
	message, _, _ = strings.Cut(message, "\n")
	e := Exception{Moment: now(), Text: strings.TrimSuffix(name+": "+message, ": ")}
	for _, f := range stack {
		e.Stack = append(e.Stack, frames.Python(f.Function, f.File, f.Number))
	}
	switch event {
	case "logged", "logged-2":
		l.Add(e.logged(heading))
	case "tested":
		l.tested(e)
	case "read":
		l.Taken(e)
	case string(recorded.FutureTask), string(recorded.TestBody):
		e.Part = recorded.ProgramPart(event)
		l.Add(e)
	default:
		return false
	}
	return true
}

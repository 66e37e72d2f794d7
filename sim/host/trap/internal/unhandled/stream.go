package unhandled

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/frames"
)

// stream finds the traces of Java and Python in one stream of output.
type stream struct {
	recent  []string // the latest lines outside any trace
	state   state
	heading string
	latest  Exception // more of it may follow, until the next trace begins
	catcher catcher   // of the latest exception, if that is of Java
}

type state uint8

const (
	outside state = iota
	inJava
	inPython
	inGroup      // in the traceback of a Python's exception group
	beforeEffect // Python prints a cause first
)

const maxRecent, maxFrames = 8, 200

// read takes a line, and calls done with each exception that has become complete.
func (s *stream) read(line string, now func() Moment, done func(Exception)) {
	switch {
	case strings.TrimSpace(line) == "":
	case s.readGroup(line, now, done):
	case strings.HasPrefix(line, "Traceback (most recent call last)"):
		s.beginPython(now(), done)
	case s.state == inPython && line[0] == ' ':
		if f, is := frames.Parse(line); is {
			s.latest.Stack = slices.Insert(s.latest.Stack[:min(len(s.latest.Stack), maxFrames)], 0, f.Site)
		}
	case s.state == inPython:
		s.latest.Text, s.state = line, outside
	case frames.LinksPythonErrors(line):
		s.state = beforeEffect
	case strings.HasPrefix(line, "\tat "):
		if s.state != inJava {
			s.beginJava(now(), done)
		}
		if f, is := frames.Parse(line); is && len(s.latest.Stack) < maxFrames {
			s.latest.Stack = append(s.latest.Stack, f.Site)
		}
	case line[0] == '\t', strings.HasPrefix(line, "Caused by: "):
	case strings.HasPrefix(line, "future: "), strings.HasPrefix(line, "task: "), strings.HasPrefix(line, "handle: "): // asyncio's details
	default:
		s.state, s.recent = outside, append(s.recent[max(0, len(s.recent)+1-maxRecent):], line)
	}
}

func (s *stream) beginPython(now Moment, done func(Exception)) {
	heading, next := s.lineBefore(len(s.recent)), Exception{Moment: now}
	if s.state == beforeEffect { // the heading is about the last exception of a chain
		heading, s.heading, s.latest.Part = s.heading, "", ""
	}
	done(s.exception())
	*s = stream{state: inPython, heading: heading, latest: next}
}

func (s *stream) beginJava(now Moment, done func(Exception)) {
	done(s.exception())
	next := stream{state: inJava, latest: Exception{Moment: now}}
	if i := s.javaException(); i >= 0 {
		next.heading, next.latest.Text = s.lineBefore(i), s.recent[i]
	}
	*s = next
}

// javaException looks back for the first line of the exception, whose message may have several. It returns -1 if there is none.
func (s *stream) javaException() int {
	for i, line := range slices.Backward(s.recent) {
		if strings.HasPrefix(line, "Exception in thread ") { // the end of that thread reports it
			return -1
		}
		if isThrowable.MatchString(frames.ParseError(line).Type) {
			return i
		}
	}
	if namesClass.MatchString(s.lineBefore(len(s.recent))) {
		return len(s.recent) - 1
	}
	return -1
}

var (
	isThrowable = regexp.MustCompile(`.(Exception|Error|Failure)$|^(Exception|Throwable)$`)
	// namesClass matches the first line of an exception whose class has any name.
	namesClass = regexp.MustCompile(`^([\w$]+[.$])*[A-Z]\w*(: |$)`)
)

func (s *stream) lineBefore(i int) string {
	if i == 0 {
		return ""
	}
	return s.recent[i-1]
}

// exception returns the latest one, with the part of the program that it has ended.
func (s *stream) exception() Exception {
	e := s.latest.logged(s.heading)
	if e.Part == "" && s.catcher == clientLibrary {
		return e.ofCallback()
	}
	return e
}

// beginsAtTop reports whether the latest traceback has left every function of Python's main thread.
func (s *stream) beginsAtTop() bool {
	n := len(s.latest.Stack)
	return n > 0 && frames.IsPythonTop(s.latest.Stack[n-1].Function)
}

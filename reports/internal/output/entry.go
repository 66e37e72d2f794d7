package output

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Entry is a line that a program printed, with the stack trace or the other lines that belong to it.
type Entry struct {
	Notes []*history.Op // that it was read from; the first gives its process and its time
	Line  string
	More  []Line
}

// Line is a line of an Entry after the first.
type Line struct {
	Text  string
	Frame bool // it is part of a stack, as opposed to a message
}

// together is the most time between two lines of one stack trace.
const together = 100 * time.Millisecond

var (
	colorCode = regexp.MustCompile(`\x1b\[[0-9;]*m`)
	// otherFrame matches the frames that package frames does not parse: those of Node.js, of a syntax error or an indented trace of
	// Python, and of backtrace_symbols in C and C++.
	otherFrame = regexp.MustCompile(`^\s+(at \S.*( \(.*\)|:\d+)$|File ".*", line \d+)|\) ?\[0x[0-9a-f]+\]$`)
	// traceHeader matches the line before the first frame in Python, Go and Rust.
	traceHeader = regexp.MustCompile(`^(Traceback \(most recent call last\):|goroutine \d+ .*\[.*\]( \{.*\})?:|stack backtrace:)$`)
	// traceLink matches the lines that chain one exception to the next.
	traceLink = regexp.MustCompile(`^(Caused by: |During handling of the above exception|The above exception was)`)
	// Node.js prints an uncaught error after its place, its line of source and a caret, and ends with its own version.
	nodePlace = regexp.MustCompile(`^(/|file:|node:)\S+:\d+$`)
	nodeCaret = regexp.MustCompile(`^\s*\^+$`)
	nodeEnd   = regexp.MustCompile(`^(\}|Node\.js v[\d.]+)$`)
)

// Entries returns the output of all programs, in order. Stack traces of Java, Python, Node.js, Go, Rust and C are joined
// to their messages, also when other processes print in between.
func Entries(log *history.Log) (all []*Entry) {
	lines := map[int][]printed{}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.Note || op.Source == history.FromSimulator {
			continue
		}
		for text := range strings.Lines(colorCode.ReplaceAllString(op.Name, "")) {
			if text = strings.TrimRight(text, " \t\r\n"); text != "" {
				lines[op.Client] = append(lines[op.Client], printed{op, text})
			}
		}
	}
	for _, process := range sorting.Keys(lines) {
		all = append(all, join(lines[process])...)
	}
	sorting.Stable(all, func(a, b *Entry) int { return cmp.Compare(a.Notes[0].Call, b.Notes[0].Call) })
	return all
}

// printed is one line of a note.
type printed struct {
	note *history.Op
	text string
}

// join groups the lines of one process.
func join(lines []printed) (all []*Entry) {
	var last *Entry
	for i := 0; i < len(lines); i++ {
		if rest := lines[i:]; len(rest) > 3 && nodePlace.MatchString(rest[0].text) && nodeCaret.MatchString(rest[2].text) {
			last = &Entry{Notes: []*history.Op{rest[0].note, rest[1].note, rest[2].note, rest[3].note}, Line: rest[3].text}
			all, i = append(all, last), i+3
			continue
		}
		l, next := lines[i], ""
		if i+1 < len(lines) {
			next = lines[i+1].text
		}
		if last != nil && last.takes(l, next) {
			last.add(l, next)
			continue
		}
		last = &Entry{Notes: []*history.Op{l.note}, Line: l.text}
		all = append(all, last)
	}
	return all
}

// takes reports whether a line continues the entry. Next is the line after it.
func (e *Entry) takes(l printed, next string) bool {
	previous := e.Notes[len(e.Notes)-1]
	switch {
	case l.note == previous:
		return true
	case l.note.CallAt.Sub(previous.CallAt) > together:
		return false
	case isStackFrame(l.text), e.inTrace() && (e.isFrame(l.text, next) || traceLink.MatchString(l.text)):
		return true
	case isIndented(l.text) && l.note.CallAt == previous.CallAt && levelOf(e.Line) >= warning && levelOf(l.text) < warning: // a long message
		return true
	case traceHeader.MatchString(l.text):
		return e.inTrace() && (traceLink.MatchString(e.lastLine()) || e.isGo()) || !e.inTrace() && levelOf(e.Line) >= suspect
	case isStackFrame(next): // an exception, which loggers print below their own message
		return len(e.More) == 0 && levelOf(e.Line) >= suspect
	}
	return e.isPython() && len(e.More) > 0 && e.More[len(e.More)-1].Frame // Python prints the exception last
}

func (e *Entry) add(l printed, next string) {
	if l.note != e.Notes[len(e.Notes)-1] {
		e.Notes = append(e.Notes, l.note)
	}
	frame := isStackFrame(l.text) || e.inTrace() && e.isFrame(l.text, next)
	e.More = append(e.More, Line{l.text, frame})
}

// isFrame reports whether a line inside a trace is part of a stack. Go prints a function, and below it its indented file.
func (e *Entry) isFrame(text, next string) bool {
	return isIndented(text) || nodeEnd.MatchString(text) || e.isGo() && strings.HasPrefix(next, "\t")
}

// isStackFrame spares most lines the pattern, which would take most of the time of a report.
func isStackFrame(text string) bool {
	_, isParsed := frames.Parse(text)
	return isParsed || text != "" && (isIndented(text) || text[len(text)-1] == ']') && otherFrame.MatchString(text)
}

func isIndented(text string) bool { return text[0] == ' ' || text[0] == '\t' }

func (e *Entry) lastLine() string {
	if len(e.More) == 0 {
		return e.Line
	}
	return e.More[len(e.More)-1].Text
}

func (e *Entry) inTrace() bool {
	return e.hasHeader("") || slices.ContainsFunc(e.More, func(l Line) bool { return l.Frame })
}

func (e *Entry) isPython() bool { return e.hasHeader("Traceback") }
func (e *Entry) isGo() bool     { return e.hasHeader("goroutine") }

// hasHeader reports whether one of the entry's first lines begins a trace, with the given word.
func (e *Entry) hasHeader(word string) bool {
	is := func(l Line) bool { return strings.HasPrefix(l.Text, word) && traceHeader.MatchString(l.Text) }
	return is(Line{Text: e.Line}) || slices.ContainsFunc(e.More[:min(len(e.More), 4)], is)
}

// messages returns the lines that are not frames, as one text.
func (e *Entry) messages() string {
	all := []string{e.Line}
	for _, l := range e.More {
		if !l.Frame {
			all = append(all, l.Text)
		}
	}
	return strings.Join(all, "\n")
}

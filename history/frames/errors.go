package frames

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// Error is an exception as a program has printed it. One without a Type is a plain message.
type Error struct {
	Type string // without its package
	Text string // the whole line
}

var (
	// errorHeading matches the line that names an exception in a trace of Java or Python.
	errorHeading = regexp.MustCompile(`^(?:Exception in thread ".*?" )?(?:[\w$<>]+[.$])*([A-Z]\w*)(?::|$)`)
	// pytestError matches a line of an exception in pytest's report. Its other lines quote the source.
	pytestError = regexp.MustCompile(`^E {3,}(\S.*)`)

	connectionType = regexp.MustCompile(`Connect|^Session(Expired|Moved)|^(RetryFailed|KazooTimeout|OperationTimeout|ZkTimeout|UnknownHost|NoRouteToHost|BrokenPipe)`)
	// connectionText matches what a failed call returns. It must not match what libraries log at each attempt to reconnect.
	connectionText = regexp.MustCompile(`(?i)connection[ _]?(loss|closed)|session[ _]?(has been )?(expired|moved)|RetryFailed|KazooTimeout|` +
		`too many retry attempts|exceeded retry deadline|zk: (could not connect|zookeeper is closing)`)
	timeoutText = regexp.MustCompile(`(?i)time(d )?out|deadline exceeded`)
	mistakeType = regexp.MustCompile(`^((NullPointer|ConcurrentModification|ClassCast|\w*IndexOutOfBounds|Arithmetic|NoSuchElement|NegativeArraySize)Exception|` +
		`(StackOverflow|NoSuchMethod|Attribute|Type|Name|UnboundLocal|Key|Index|ZeroDivision|Recursion)Error)$`)
	mistakeText = regexp.MustCompile(`\bruntime error: |^RuntimeError: .* during iteration|assignment to entry in nil map|` +
		`close of (closed|nil) channel|send on closed channel|interface conversion: |sync: negative WaitGroup counter`)
	interruptType = regexp.MustCompile(`^(KeyboardInterrupt|SystemExit|Stopped|SignalException|Cancell(edError|ationException))$|Interrupt(ed)?(IO)?(Exception|Error)?$`)
)

// ParseError reads the line that names an exception. Any other line is a plain message.
func ParseError(line string) Error {
	e := Error{Text: line}
	if m := errorHeading.FindStringSubmatch(line); m != nil {
		e.Type = m[1]
	} else if strings.HasPrefix(line, "assert ") { // pytest leaves out the type
		e.Type = "AssertionError"
	}
	return e
}

// IsOfConnection reports whether its type says that a call did not reach a server, or has lost its session.
func (e Error) IsOfConnection() bool { return connectionType.MatchString(e.Type) }

// QuotesConnectionError reports whether it is such an error, or its text has one.
func (e Error) QuotesConnectionError() bool {
	return e.IsOfConnection() || connectionText.MatchString(e.Text)
}

// IsTimeout reports whether it says that some time has run out.
func (e Error) IsTimeout() bool { return timeoutText.MatchString(e.Text) }

// IsAssertion reports whether a check of the program's own has raised it. Failed is pytest's.
func (e Error) IsAssertion() bool {
	return strings.HasPrefix(e.Type, "Assertion") || e.Type == "Failed"
}

// IsMistake reports whether it is a programming error, which no state of the network can justify.
func (e Error) IsMistake() bool {
	return mistakeType.MatchString(e.Type) || mistakeText.MatchString(e.Text)
}

// IsInterrupt reports whether it is how a language tells a thread to stop.
func (e Error) IsInterrupt() bool { return interruptType.MatchString(e.Type) }

// Chain is an exception, followed by its causes.
type Chain []Error

// LastChain returns the last exception of a type that some lines of output report, or nil.
func LastChain(lines []string, exception string) Chain {
	for _, c := range slices.Backward(chains(lines)) {
		if c[0].Type == exception {
			return c
		}
	}
	return nil
}

// PytestChain returns the exception in pytest's report of a failure, or nil if the lines have no such report.
func PytestChain(lines []string) Chain {
	var report []string
	inError := false
	for _, line := range lines {
		m := pytestError.FindStringSubmatch(line)
		if m != nil && !inError {
			report = append(report, m[1])
		} else if LinksPythonErrors(line) {
			report = append(report, line)
		}
		inError = m != nil || inError && strings.HasPrefix(line, "E ")
	}
	if all := chains(report); len(all) > 0 {
		return all[len(all)-1]
	}
	return nil
}

// IsPythonTop reports whether a function can be the outermost one of Python's main thread.
func IsPythonTop(function string) bool {
	return strings.HasSuffix(function, "<module>") || strings.HasSuffix(function, "_run_module_as_main")
}

// LinksPythonErrors reports whether a line stands between the traceback of a cause and that of its effect.
func LinksPythonErrors(line string) bool {
	return strings.HasPrefix(line, "The above exception was the direct cause") || strings.HasPrefix(line, "During handling of the above exception")
}

// chains groups the exceptions in some output. Java prints causes after their exception, and Python before it.
func chains(lines []string) (all []Chain) {
	linked := false
	for _, line := range lines {
		cause, isCause := strings.CutPrefix(line, "Caused by: ")
		switch e, last := ParseError(cause), len(all)-1; {
		case LinksPythonErrors(line):
			linked = last >= 0
		case e.Type == "":
		case isCause && last >= 0:
			all[last] = append(all[last], e)
		case linked:
			all[last], linked = slices.Insert(all[last], 0, e), false
		default:
			all = append(all, Chain{e})
		}
	}
	return all
}

// quotedError matches an exception anywhere in a line, as loggers, repr and toString print it.
var quotedError = regexp.MustCompile(`(?:[a-z]\w*\.)*([A-Z]\w*(?:Exception|Error))(?::|\(|$).*`)

// FindMistake returns the programming error that a line of a log names. An indented line is a frame, or quotes the source.
func FindMistake(line string) (e Error, found bool) {
	if line == "" || line[0] == ' ' || line[0] == '\t' {
		return e, false
	}
	if at := strings.Index(line, "runtime error: "); at >= 0 { // a recovered panic of Go
		return Error{Type: "panic", Text: line[at:]}, true
	}
	if !strings.Contains(line, "Exception") && !strings.Contains(line, "Error") { // most lines need no regular expression
		return e, false
	}
	for m := quotedError.FindStringSubmatchIndex(line); m != nil; m = quotedError.FindStringSubmatchIndex(line) {
		if e = (Error{Type: line[m[2]:m[3]], Text: line[m[0]:]}); e.IsMistake() {
			return e, true
		}
		line = line[m[3]:] // a wrapper may quote its cause
	}
	return Error{}, false
}

// RaisedAt returns the innermost frame outside the standard library of the exception in the i-th line, or nil.
// Java prints the frames below that line, and Python above it.
func RaisedAt(lines []string, i int) *history.Site {
	for _, line := range lines[i+1:] {
		f, _ := Parse(line)
		if f.Format != JavaTrace {
			break
		}
		if f.Origin != history.InStandard {
			return &f.Site
		}
	}
	for i--; i >= 0 && strings.HasPrefix(lines[i], "  "); i-- {
		if f, _ := Parse(lines[i]); f.Format == PythonTraceback && f.Origin != history.InStandard {
			return &f.Site
		}
	}
	return nil
}

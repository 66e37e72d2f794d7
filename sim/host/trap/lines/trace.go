package lines

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
)

// trace follows standard error for the report that a runtime prints when it dies. Without one, the last line is the message.
type trace struct {
	failure    history.ProcessFailure
	exceptions int    // how many it has read
	python     bool   // in a traceback, whose exception comes last
	frame      string // its innermost frame so far

	stack  []history.Site // of the latest exception of Java or Python, innermost first
	format frames.Format
	closed bool // the frames that follow are of another exception, such as its cause

	belowTop bool // it is a traceback of Python that cannot have ended the main thread
}

var (
	// nativeFrame matches what backtrace_symbols prints for C and C++. It follows the message, and must not replace it.
	nativeFrame = regexp.MustCompile(`\) ?\[0x[0-9a-f]+\]$`)
	errorLevel  = regexp.MustCompile(`\b(ERROR|FATAL|CRITICAL|PANIC)\b`)
	// The first line of the report of Java, Node or Go, with the exception and the message as groups.
	firstLine = regexp.MustCompile(`^(?:Exception in thread ".*?" ([\w.$]+)|(\w*(?:Error|Exception))(?: \[\w+\])?:|(panic|fatal error):)`)
	// laterFrame matches a frame of Node or Go.
	laterFrame = regexp.MustCompile(`^\s+at (?:async |new )?([\w.$<>]+) \(|^([\w./-]+\.[\w.()*]+)\(.*\)$`)
)

const maxMessage = 300

func (t *trace) read(line string) {
	isNative := nativeFrame.MatchString(line)
	line = line[:min(len(line), maxMessage)]
	frame, _ := frames.Parse(line)
	t.closed = t.closed || frame.Format == 0 && len(t.stack) > 0
	switch f := &t.failure; {
	case strings.TrimSpace(line) == "" || isNative:
	case strings.HasPrefix(line, "Traceback (most recent call last)"):
		t.python, t.frame, t.stack, t.closed = true, "", nil, true
	case t.python && line[0] == ' ':
		if frame.Format == frames.PythonTraceback {
			if len(t.stack) == 0 {
				t.belowTop = !frames.IsPythonTop(frame.Function)
			}
			t.frame, t.format = frame.Name(), frame.Format
			t.stack = slices.Insert(t.stack[:min(len(t.stack), maxDepth)], 0, frame.Site)
		}
	case t.python:
		exception, _, _ := strings.Cut(line, ":")
		t.python, *f = false, history.ProcessFailure{Exception: exception, Place: t.frame, Message: line}
		t.exceptions++
	case firstLine.MatchString(line):
		*f = history.ProcessFailure{Exception: strings.Join(firstLine.FindStringSubmatch(line)[1:], ""), Message: line}
		t.stack, t.closed, t.belowTop = nil, false, false
		t.exceptions++
	case f.Exception == "":
		f.Message = line
	case frame.Format == frames.JavaTrace:
		t.readJavaFrame(frame)
	case strings.HasPrefix(line, "panic("): // the frames of Go above this one have only passed the panic on
		f.Place = ""
	case f.Place == "":
		if m := laterFrame.FindStringSubmatch(line); m != nil && !strings.HasPrefix(m[2], "runtime.") {
			f.Place = path.Base(m[1] + m[2])
		}
	}
}

func (t *trace) readJavaFrame(f frames.Frame) {
	if t.failure.Place == "" && frames.IsPlain(f.Loader+f.Function) {
		t.failure.Place = f.Function
	}
	if !t.closed && len(t.stack) < maxDepth {
		t.stack, t.format = append(t.stack, f.Site), f.Format
	}
}

// readLog reads a line of standard output, where many servers log. An error there says more than older lines of standard error.
func (t *trace) readLog(line string) {
	if line = line[:min(len(line), maxMessage)]; t.failure.Exception == "" && !t.python && errorLevel.MatchString(line) {
		t.failure.Message = line
	}
}

// WasCaught reports whether the exception in Cause is one of Python that has not left every function of the main thread.
func (r *Reader) WasCaught() bool { return r.trace.belowTop }

// WasLoggedByJava reports whether the exception in Cause is one of Java that has ended no thread.
func (r *Reader) WasLoggedByJava() bool {
	return r.trace.format == frames.JavaTrace && len(r.trace.stack) > 0 && !javaThread.MatchString(r.trace.failure.Message)
}

// IsOfMainThread reports whether the exception in Cause has ended the main thread of a process of Java or Python.
func (r *Reader) IsOfMainThread() bool {
	t := &r.trace
	isTopOfPython := t.format == frames.PythonTraceback && len(t.stack) > 0 && !t.belowTop
	return isTopOfPython || strings.HasPrefix(t.failure.Message, UncaughtInMain)
}

// CauseIs reports whether the exception in Cause has a message that LastWords has returned.
func (r *Reader) CauseIs(message string) bool {
	printed := r.trace.failure.Message
	own := strings.ToValidUTF8(javaThread.ReplaceAllLiteralString(printed, ""), "")
	isTruncated := len(printed) == maxMessage
	return r.trace.failure.Exception != "" && (message == own || isTruncated && strings.HasPrefix(message, own))
}

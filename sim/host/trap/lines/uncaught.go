package lines

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

const (
	// reportTime is how long a runtime may take from the first line about an exception to the end of the thread.
	reportTime = 2 * time.Second
	// reportBytes is enough for the 1,024 frames that Java prints at most.
	reportBytes = 256 << 10
)

// LastWords is what one thread has lately written to standard error. It is parsed only when the thread ends, so an exception
// that a program logs and survives never counts. The zero value is ready for use.
type LastWords struct {
	writes []printed
	size   int
}

// Add takes the bytes of a write.
func (w *LastWords) Add(b []byte, now clock.Instant) {
	w.writes, w.size = append(w.writes, printed{text: string(b), at: now}), w.size+len(b)
	w.forget(now)
}

func (w *LastWords) forget(now clock.Instant) {
	for len(w.writes) > 0 && (w.size > reportBytes || now.Sub(w.writes[0].at) > reportTime) {
		w.writes, w.size = w.writes[1:], w.size-len(w.writes[0].text)
	}
}

func (w *LastWords) lines(now clock.Instant) []string {
	w.forget(now)
	var b strings.Builder
	for _, p := range w.writes {
		b.WriteString(p.text)
	}
	return strings.FieldsFunc(escapes.ReplaceAllLiteralString(b.String(), ""), func(r rune) bool { return r == '\n' || r == '\r' })
}

// UncaughtInMain begins the JVM's report about its main thread. After SIGTERM its exit code does not show that failure.
const UncaughtInMain = `Exception in thread "main" `

// threadHeading matches the first line of the report about a thread, by Python and Java, Ruby, Rust and Perl.
var threadHeading = regexp.MustCompile(`^(Exception (in|ignored in) thread |#<Thread:.* terminated with exception|` +
	`thread '.*' (\(\d+\) )?panicked at |Thread \d+ terminated abnormally: )`)

// The reports that trace does not read.
var (
	rubyError = regexp.MustCompile("^\\S+:\\d+:in [`'](.*?)': (.*) \\(([A-Z][\\w:]*)\\)$")
	rustPanic = regexp.MustCompile(`^thread '.*' (?:\(\d+\) )?panicked at (?:'(.*)', )?(?:\S*/)?(\S+?):\d+:\d+:?$`)
	perlDeath = regexp.MustCompile(`^Thread \d+ terminated abnormally: (.*)`)
	phpError  = regexp.MustCompile(`^(?:PHP )?Fatal error: +Uncaught (([\w\\]+).*)`)
)

// requestsToEnd are the exceptions by which a program ends a thread or a worker on purpose.
var requestsToEnd = []string{"SystemExit", "KeyboardInterrupt", "Interrupt", "SignalException", "java.lang.ThreadDeath"}

// OfThread returns the uncaught exception that ends the thread now. Without one the result has no Exception.
// Main says that it is the main thread of Java, which ends before its process does.
func (w *LastWords) OfThread(now clock.Instant) (f history.ProcessFailure, main bool) {
	all := w.lines(now)
	for i, line := range slices.Backward(all) {
		if threadHeading.MatchString(line) {
			return exceptionIn(all[i:]), strings.HasPrefix(line, UncaughtInMain)
		}
	}
	return f, false
}

// EndsVirtualThread reports whether a write has the outermost frame of a virtual thread of Java. Its carrier lives on, so this
// takes the place of the thread's end.
func EndsVirtualThread(b []byte) bool {
	return bytes.Contains(b, []byte("/java.lang.VirtualThread.run(VirtualThread.java:"))
}

// Raised returns the stack of the latest exception.
func (w *LastWords) Raised(now clock.Instant) []history.Site {
	var t trace
	for _, line := range w.lines(now) {
		t.read(line)
	}
	return t.stack
}

// OfProcess returns the exception with which the thread's process fails now. Without one the result has no Exception.
func (w *LastWords) OfProcess(now clock.Instant) history.ProcessFailure {
	return exceptionIn(w.lines(now))
}

func exceptionIn(report []string) history.ProcessFailure {
	var t trace
	for i, line := range report {
		if m := rubyError.FindStringSubmatch(line); m != nil {
			t.failure = history.ProcessFailure{Exception: m[3], Place: m[1], Message: m[3] + ": " + m[2]}
		} else if m := rustPanic.FindStringSubmatch(line); m != nil {
			if m[1] == "" && i+1 < len(report) {
				m[1] = report[i+1]
			}
			t.failure = history.ProcessFailure{Exception: "panic", Place: m[2], Message: m[1]}
		} else if m := perlDeath.FindStringSubmatch(line); m != nil {
			t.failure = history.ProcessFailure{Exception: "die", Message: m[1]}
		} else if m := phpError.FindStringSubmatch(line); m != nil {
			t.failure = history.ProcessFailure{Exception: m[2], Message: m[1]}
		} else {
			t.read(javaThread.ReplaceAllLiteralString(line, `Exception in thread "" `)) // a long name would displace the message
		}
	}
	f := t.failure
	if f.Exception == "" || slices.Contains(requestsToEnd, f.Exception) {
		return history.ProcessFailure{}
	}
	f.Place = cmp.Or(ownFrame(report), f.Place)
	f.Message = javaThread.ReplaceAllLiteralString(f.Message, "")
	f.Message = printable.Clip(f.Message, maxMessage, "")
	return f
}

var javaRuntime = regexp.MustCompile(`^(javax?|jdk|sun|kotlinx?|scala)\.`)

func isOwnMethod(name string) bool {
	return frames.IsPlain(name) && !javaRuntime.MatchString(name)
}

// ownFrame returns the function that lacks a handler, which is the same wherever a library raises the exception. That is Python's
// innermost frame outside its libraries, and Java's outermost. It is "" for other runtimes.
func ownFrame(report []string) (place string) {
	for _, line := range report {
		if strings.HasPrefix(line, "Caused by: ") {
			break
		}
		switch f, _ := frames.Parse(line); {
		case f.Format == frames.PythonTraceback && !strings.Contains(f.File, "/lib/python"):
			place = f.Name()
		case f.Format == frames.JavaTrace && strings.HasPrefix(line, "\tat ") && isOwnMethod(f.Function):
			place = f.Name()
		}
	}
	return place
}

package guest

import (
	"fmt"
	"io"
	"log"
	"log/slog"
	"runtime"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Printf logs a line into the history. Its signature fits the logger interface of most client libraries.
func (p *Process) Printf(format string, args ...any) {
	p.record(p.say(fmt.Sprintf(format, args...)))
}

// say returns the request to log a line of the program, which is the reason of an exit that follows.
func (p *Process) say(line string) record.Output {
	if Exact && p.own == nil && !p.over() {
		p.said.Store(&record.Printed{Line: line, At: p.b.now()})
	}
	return record.Output{Line: line}
}

// Logger returns a logger whose records, of every level, go where the lines of Printf go.
func (p *Process) Logger() *slog.Logger {
	return slog.New(slog.NewTextHandler(p.Output(), &slog.HandlerOptions{Level: slog.LevelDebug, ReplaceAttr: timeless}))
}

// timeless leaves out the time of a record: the evidence has the true one.
func timeless(groups []string, a slog.Attr) slog.Attr {
	if len(groups) == 0 && a.Key == slog.TimeKey && a.Value.Kind() == slog.KindTime {
		return slog.Attr{}
	}
	return a
}

// Output returns a writer for any other logger: each write is logged as by Printf.
func (p *Process) Output() io.Writer { return output{p: p} }

type output struct {
	p      *Process
	prefix string
}

// Write implements io.Writer. Who floods the log is ended, and not parked as others are: it holds the mutex of
// its logger, which may be everybody's.
func (o output) Write(b []byte) (int, error) {
	line := o.prefix + strings.TrimSuffix(string(b), "\n")
	if !o.p.offer(o.p.say(line)) {
		runtime.Goexit()
	}
	return len(b), nil
}

// captureLog takes what programs write by package log, and so by the default logger of log/slog. Its time stamps
// are off meanwhile: they would hang on the time zone.
func (b *Bubble) captureLog() (giveBack func()) {
	others, flags := log.Writer(), log.Flags()
	log.SetOutput(standardLog{b, others})
	log.SetFlags(flags &^ (log.Ldate | log.Ltime | log.Lmicroseconds))
	return func() {
		log.SetOutput(others)
		log.SetFlags(flags)
	}
}

// standardLog passes on what is not written by a program.
type standardLog struct {
	b      *Bubble
	others io.Writer
}

// Write implements io.Writer.
func (l standardLog) Write(b []byte) (int, error) {
	if own, ok := l.b.callersOutput(); ok && !lastWords() {
		return own.Write(b)
	}
	return l.others.Write(b)
}

// lastWords reports whether the caller writes for log.Fatal. The process ends before the evidence would have the line,
// and what it says on standard error is all that anybody learns of the reason.
func lastWords() bool {
	var callers [8]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers[:])])
	for {
		f, more := frames.Next()
		if fatal := strings.HasPrefix(f.Function, "log.") && strings.Contains(f.Function, ".Fatal"); fatal || !more {
			return fatal
		}
	}
}

// Echo passes every line to f when it is logged, including lines that the history does not keep.
func (b *Bubble) Echo(f func(process, line string)) { b.echo = f }

// note logs a line from the driver's goroutine.
func (p *Process) note(line string) { p.machine.Record.Do(record.Output{Line: line}) }

// explainf logs a line of the simulator's about this process. Timelines show such lines.
func (p *Process) explainf(format string, args ...any) {
	p.record(record.Output{Line: "zoobreak: " + fmt.Sprintf(format, args...), Source: history.FromSimulator})
}

package guest

import (
	"fmt"
	"io"
	"log"
	"log/slog"
	"regexp"
	"runtime"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/rng"
)

// Printf logs a line. It has the form that client libraries want of a logger.
func (p *Process) Printf(format string, args ...any) {
	line := fmt.Sprintf(format, args...)
	p.b.inbox.post(p, 0, func() { p.note(line) })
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
	if !o.p.b.inbox.offer(o.p, 0, func() { o.p.note(line) }) {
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

// Echo has f told of every line when it is logged, also of those that are not kept.
func (b *Bubble) Echo(f func(process, line string)) { b.echo = f }

// defaultLines bounds the lines kept from one process.
const defaultLines = 2000

// notes is a ring of the places in the history that have the lines of one process.
type notes struct {
	places []history.Handle
	count  int // of all lines
}

func (n *notes) keep(evidence *history.Log, op history.Op, most int) {
	if n.count < most {
		n.places = append(n.places, history.Handle(len(evidence.Ops)))
		evidence.Add(op)
	} else {
		evidence.Ops[n.places[n.count%most]] = op
	}
	n.count++
}

func (p *Process) note(line string) { p.noteFrom("", line) }

// explainf logs a line of the simulator's about this process. Timelines show such lines.
func (p *Process) explainf(format string, args ...any) {
	line := "zoobreak: " + fmt.Sprintf(format, args...)
	p.b.inbox.post(p, 0, func() { p.noteFrom(history.FromSimulator, line) })
}

func (p *Process) noteFrom(source history.Source, line string) {
	if p.b.over.Load() {
		return
	}
	p.b.k.Fold(rng.HashString(withoutAddresses(line)))
	evidence, now := p.spec.Log, p.b.k.Now()
	op := history.Op{Client: p.spec.Index, Kind: history.Note, Name: line, Status: history.OK, Source: source, CallAt: now, ReturnAt: now}
	op.Call, op.Return = evidence.Next(), evidence.Next()
	p.notes.keep(evidence, op, p.b.lines)
	if p.b.echo != nil {
		p.b.echo(p.spec.Name, line)
	}
}

// pointer matches an address as %p and %v print it. Shorter numbers are data: no code or heap lies that low.
var pointer = regexp.MustCompile(`0x[0-9a-f]{6,}`)

// withoutAddresses is the form in which a logged line enters the digest: addresses differ between equal runs.
func withoutAddresses(line string) string {
	if !strings.Contains(line, "0x") {
		return line
	}
	return pointer.ReplaceAllLiteralString(line, "0x")
}

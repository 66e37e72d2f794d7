package record

import (
	"regexp"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

const defaultLines = 2000

// Output is one line that the program printed or logged. With Source history.FromSimulator it is
// a line of the simulator about the process, which timelines show.
type Output struct {
	Line   string
	Source history.Source
}

func (o Output) apply(r *Recorder) {
	if r.closed {
		return
	}
	r.cfg.Kernel.Fold(rng.HashString(withoutAddresses(o.Line)))
	r.keepLine(o, r.cfg.Kernel.Now())
	if r.cfg.Echo != nil {
		r.cfg.Echo(o.Line)
	}
}

// Printed is a write of an in-process guest to the standard output or error that it shares with the simulator. It is not
// part of the digest, because loggers that write there often add the machine's time zone or the ids of goroutines.
type Printed struct {
	Line string
	At   clock.Instant
}

func (p Printed) apply(r *Recorder) {
	if !r.closed {
		r.keepLine(Output{Line: p.Line}, p.At)
	}
}

func (r *Recorder) keepLine(o Output, at clock.Instant) {
	log := r.cfg.Log
	op := history.Op{Client: r.cfg.Client, Kind: history.Note, Name: o.Line, Status: history.OK, Source: o.Source, CallAt: at, ReturnAt: at}
	op.Call, op.Return = log.Next(), log.Next()
	r.output.keep(log, op, r.cfg.Lines)
	if o.Source != history.FromSimulator {
		r.watchForStorm(o.Line, at)
	}
}

// output is a ring of the slots in the history that hold the lines of one process.
type output struct {
	slots []history.Handle
	count int // of all lines, kept or not
}

func (o *output) keep(log *history.Log, op history.Op, limit int) {
	if o.count < limit {
		o.slots = append(o.slots, history.Handle(len(log.Ops)))
		log.Add(op)
	} else {
		log.Ops[o.slots[o.count%limit]] = op
	}
	o.count++
}

// pointer matches an address as %p and %v print it. Shorter numbers are data: no code or heap lies that low.
var pointer = regexp.MustCompile(`0x[0-9a-f]{6,}`)

// withoutAddresses is the form in which a line enters the digest: addresses differ between equal runs.
func withoutAddresses(line string) string {
	if !strings.Contains(line, "0x") {
		return line
	}
	return pointer.ReplaceAllLiteralString(line, "0x")
}

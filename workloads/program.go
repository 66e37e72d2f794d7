package workloads

import (
	"context"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/native"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Program is what each client of a world runs: code on a client.Client, which waits where it
// likes, as a user writes it and as recipes are used.
type Program struct {
	// Verbs are the operations of plans that it carries out. Each has a dot in it, which those
	// of other clients have not: "lock.take".
	Verbs []string
	// Run is the program. Its process ends a life when it is killed, and begins another, which
	// runs this again; so it finds what is left of its operations, and nothing else. It returns
	// when there is nothing left to do: a program that has not returned when all faults are over
	// and some time has passed is a finding, as one that panics is.
	Run func(p *Process)
	// Validate, if set, refuses an operation of a plan whose arguments the program cannot use.
	Validate func(op Op) error
}

// Process is one life of a client that runs a program.
type Process struct {
	client.Runtime
	ID      int           // of the client, from 1
	Client  client.Client // whatever is asked of it is in the evidence
	Log     *history.Log  // for what only the program knows: what it has, since when
	Machine *native.Hub   // for clients of something else than the service
	// Counters are numbers outside the service; nil in a world without.
	Counters *Counters
	// Calendar is the time of day by the machine's clock, which can be wrong. Spans are measured
	// with Now.
	Calendar func() time.Time
	// Detailed says that the history records time limits and kinds of failure too.
	Detailed bool

	agenda *Agenda
	open   func() client.Client
	line   func() int
	idle   int // tasks that sleep in Next
}

// NewProcess returns a process that runs on rt, with what is left to do. Open opens another
// client of the service, and line numbers a line of evidence.
func NewProcess(rt client.Runtime, id int, log *history.Log, machine *native.Hub, agenda *Agenda, open func() client.Client, line func() int) *Process {
	return &Process{Runtime: rt, ID: id, Client: open(), Log: log, Machine: machine, agenda: agenda, open: open, line: line}
}

// Open opens another client of the service, with a session of its own: for a program whose
// session has ended.
func (p *Process) Open() client.Client { return p.open() }

// Next waits until the next operation is due and takes it; no life ever gets it again. It is
// false if there is none, or if the process is over.
func (p *Process) Next(ctx context.Context) (Op, bool) {
	for {
		due := p.agenda.Due()
		switch {
		case due == clock.Never:
			return Op{}, false
		case due <= p.Now():
			return p.agenda.Begin(), true
		}
		p.idle++
		err := p.Sleep(ctx, due.Sub(p.Now()))
		if p.idle--; err != nil {
			return Op{}, false
		}
	}
}

// Idle reports whether the program is waiting in Next for an operation that is not due yet.
func (p *Process) Idle() bool { return p.idle > 0 }

// Began writes down that an operation of the program begins, and returns how to say what came
// of it. Of a process that is over nothing is written: what it had begun stays pending. A client
// does one thing after the other; a program that does several at a time numbers them, in
// op.Process, with Line.
func (p *Process) Began(op history.Op) (ended func(s history.Status, fill func(*history.Op))) {
	if p.Stopped() {
		return func(history.Status, func(*history.Op)) {}
	}
	op.Client = p.ID
	h := p.Log.Call(p.Now(), op)
	return func(s history.Status, fill func(*history.Op)) {
		if !p.Stopped() {
			p.Log.Return(h, p.Now(), s, fill)
		}
	}
}

// Line returns a number for a line of the program that does things beside the others. After an
// operation of unknown outcome it needs a new one.
func (p *Process) Line() int { return p.line() }

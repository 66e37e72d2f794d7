package shrink

import (
	"cmp"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// Clues has the clues of one run. Its times count as those of the plan do.
type Clues struct {
	Faults   []Fault            `json:"faults"`   // that fired, in the order in which they began
	Evidence map[string][]Event `json:"evidence"` // by the signature of the finding, in the order of time
	Mishaps  []caveats.Mishap   `json:"mishaps,omitempty"`
	// Writes and Reads are the classes of the ZooKeeper requests that faults can aim at.
	Writes []string `json:"writes,omitempty"`
	Reads  []string `json:"reads,omitempty"`
	// Delays are those of slow threads, in the order of time, each as a fault that names its point.
	Delays []Delay `json:"delays,omitempty"`

	// Requests, if set, returns the timetable of a smaller plan that has just been tried, by its compact form.
	Requests func(plan []byte) caveats.Timetable `json:"-"`
}

// Fault is a fault that fired.
type Fault struct {
	Index int        `json:"index"` // in the plan
	Begin clock.Span `json:"begin"`
	End   clock.Span `json:"end"`
	// Request is the name of its class of requests. A drawn plan has numbers, which change when another fault is removed.
	Request string `json:"request,omitempty"`
	Servers []int  `json:"servers,omitempty"` // that it hit
}

// Event is an operation or a fact that a finding cites.
type Event struct {
	Client int        `json:"client,omitempty"`
	Begin  clock.Span `json:"begin"`
	End    clock.Span `json:"end"`
	// Writes has the class of the request, if the event is the change of a node, and of other writes in the same millisecond.
	Writes []string `json:"writes,omitempty"`

	sent clock.Span // see sentAt
}

// ReadClues returns the clues of a run of the planned faults. It returns nil if the run has no finding, or no count of its faults.
// Without a log, it knows only which faults fired.
func ReadClues(planned []fault.Clause, log *history.Log, out *outcome.Outcome) *Clues {
	if len(out.Findings()) == 0 {
		return nil
	}
	return ReadCluesOfAnyRun(planned, log, out)
}

// ReadCluesOfAnyRun is ReadClues for a run that may get its finding later.
func ReadCluesOfAnyRun(planned []fault.Clause, log *history.Log, out *outcome.Outcome) *Clues {
	if len(out.Faults) < len(planned) {
		return nil
	}
	r := reader{log: cmp.Or(log, &history.Log{}), origin: clock.Instant(out.Start.ReadyNS)}
	run := &Clues{Evidence: map[string][]Event{}}
	run.Writes, run.Reads = caveats.Pairs(out.Aimed).Classes()
	for i, c := range planned {
		if count := out.Faults[i]; count.Fired > 0 {
			c.Request = count.Request
			run.Faults = append(run.Faults, r.fault(i, c))
		}
	}
	run.Delays = r.delays(planned)
	sorting.Stable(run.Faults, func(a, b Fault) int { return cmp.Compare(a.Begin, b.Begin) })
	for _, f := range out.Findings() {
		if _, known := run.Evidence[f.Signature]; !known {
			run.Evidence[f.Signature] = r.events(append([]uint64{f.Cause}, f.Evidence...))
		}
	}
	return run
}

type reader struct {
	log    *history.Log
	origin clock.Instant
}

func (r reader) since(at clock.Instant) clock.Span { return clock.Span(max(0, at.Sub(r.origin))) }

// fault returns when a fault was in effect, or else when it was planned.
func (r reader) fault(index int, c fault.Clause) Fault {
	planned := *c.Record()
	begin, lasts := c.At, c.For
	var servers []int
	for i := range r.log.Facts {
		f := &r.log.Facts[i]
		if f.Kind != history.FaultOn || f.Fault == nil {
			continue
		}
		planned.For = f.Fault.For   // a run may scale it
		if c.On == fault.OnRacing { // the fact names the request that was held, whichever the fault waited for
			planned.Request = f.Fault.Request
		}
		if *f.Fault == planned {
			begin, lasts = r.since(f.At), f.Fault.For
			servers, _ = f.Members()
			break
		}
	}
	return Fault{Index: index, Begin: begin, End: begin + lasts, Request: c.Request, Servers: servers}
}

func (r reader) events(positions []uint64) (all []Event) {
	for i := range r.log.Ops {
		if op := &r.log.Ops[i]; slices.Contains(positions, op.Call) {
			all = append(all, Event{Client: op.Client, Begin: r.since(op.CallAt), End: r.since(max(op.CallAt, op.ReturnAt))})
		}
	}
	for i := range r.log.Facts {
		if f := &r.log.Facts[i]; slices.Contains(positions, f.Seq) {
			all = append(all, Event{Client: f.Client, Begin: r.since(f.At), End: r.since(f.At), sent: r.sentAt(f)})
		}
	}
	sorting.Stable(all, func(a, b Event) int { return cmp.Compare(a.End, b.End) })
	return all
}

// Suspects returns the faults in the order of how close to some evidence they began.
func Suspects(faults []Fault, evidence []Event) []Fault {
	distance := func(f Fault) clock.Span {
		least := clock.Span(math.MaxInt64)
		for _, e := range evidence {
			least = min(least, apart(f.Begin, e.Begin), apart(f.Begin, e.End))
		}
		return least
	}
	faults = slices.Clone(faults)
	sorting.Stable(faults, func(a, b Fault) int { return cmp.Compare(distance(a), distance(b)) })
	return faults
}

func apart(a, b clock.Span) clock.Span { return max(a-b, b-a) }

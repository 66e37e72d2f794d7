package checkers

import (
	"fmt"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// Endless is the position of what did not happen within the log.
const Endless uint64 = math.MaxUint64

// Evidence is a valid log, and an index of whose sessions ended when.
type Evidence struct {
	*history.Log
	// Died is where the lives of clients ended.
	Died history.Deaths
	cuts map[int][]uint64 // where clients were disconnected, in order
	// Index is shared by all checkers of one history. It is set in the Evidence that a checker is given.
	Index *held.Index
}

// index also works on an Evidence that was written as a literal.
func (e *Evidence) index() *held.Index {
	if e.Index == nil {
		e.Index = held.Of(e.Log)
	}
	return e.Index
}

func gather(l *history.Log) (*Evidence, error) {
	l.Upgrade()
	if err := wellFormed(l); err != nil {
		return nil, err
	}
	e := &Evidence{Log: l, cuts: map[int][]uint64{}}
	e.Died = e.index().Died
	for i := range l.Ops {
		if op := &l.Ops[i]; op.Kind == history.Event && op.Name == "session disconnected" {
			e.cuts[op.Client] = append(e.cuts[op.Client], op.Call)
		}
	}
	return e, nil
}

// wellFormed adds to Validate what the checkers rely on: both lists are in the order of
// positions.
func wellFormed(l *history.Log) error {
	if err := l.Validate(); err != nil {
		return err
	}
	for i := 1; i < len(l.Ops); i++ {
		if l.Ops[i].Call < l.Ops[i-1].Call {
			return fmt.Errorf("checkers: the operations of the log are not in the order of their calls")
		}
	}
	for i := 1; i < len(l.Facts); i++ {
		if l.Facts[i].Seq < l.Facts[i-1].Seq {
			return fmt.Errorf("checkers: the facts of the log are not in the order of their positions")
		}
	}
	return nil
}

// Owner returns whose a session is; known is false if no operation was made in it.
func (e *Evidence) Owner(s wire.SessionID) (client int, known bool) {
	session := e.index().Session(s)
	return session.Client, session.Used
}

// CutOff reports whether a client of our own was disconnected from the service between two
// positions, or became so.
func (e *Evidence) CutOff(client int, from, to uint64) bool {
	return slices.ContainsFunc(e.cuts[client], func(at uint64) bool { return from < at && at < to })
}

// Lost returns every SessionClosing of the client's sessions between two positions, in order.
func (e *Evidence) Lost(client int, from, to uint64) []history.Fact {
	var all []history.Fact
	for _, f := range e.index().Closings(client, from, to) {
		all = append(all, *f)
	}
	return all
}

// Hold is the time in which a client believes that it holds a lock: from the return of its
// acquire to the call of its release, or of the acquire with which it starts again, or to when
// it is told that it is lost; or to its death: who is dead believes nothing.
type Hold struct {
	Acquire *history.Op
	Until   uint64
}

// Holds returns all beliefs in the order in which they began.
func (e *Evidence) Holds() []*Hold {
	var all []*Hold
	for _, h := range e.index().Locks() {
		all = append(all, &Hold{h.Acquire, h.Until})
	}
	return all
}

// End is the position by which an operation had taken effect, if it ever did.
func End(op *history.Op) uint64 {
	if op.Return == 0 {
		return Endless
	}
	return op.Return
}

// When is the instant to show for an operation: its end, or its call if it never returned.
func When(op *history.Op) clock.Instant {
	if op.Return == 0 {
		return op.CallAt
	}
	return op.ReturnAt
}

// failed reports whether the caller of a returned operation was told of an error.
func failed(op *history.Op) bool { return op.Status == history.Fail || op.Status == history.Unknown }

// ClientName is history.ClientName: "client A" for 1.
func ClientName(id int) string { return history.ClientName(id) }

// inOrder sorts positions and drops those that never were.
func inOrder(positions []uint64) []uint64 {
	kept := slices.DeleteFunc(slices.Clone(positions), func(p uint64) bool { return p == 0 })
	sorting.Values(kept)
	return slices.Compact(kept)
}

// NoEnd is why a rule that needs history.End cannot be checked without one.
const NoEnd = "the history does not record how the run ended: an earlier release saved it; replay the plan to check this"

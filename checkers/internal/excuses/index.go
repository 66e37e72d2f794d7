package excuses

import (
	"math"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
)

// endless is the position of what did not happen within the history.
const endless uint64 = math.MaxUint64

// Hold lasts from the return of an acquire until a position. A checkers.Hold converts to it.
type Hold struct {
	Acquire *history.Op
	Until   uint64
}

func (h *Hold) from() uint64 { return h.Acquire.Return }

// Losses returns the SessionClosing facts of a client between two positions, in order.
type Losses func(client int, from, to uint64) []history.Fact

// Index is some holds of a history, with the sessions and leases on which they rest.
type Index struct {
	*history.Log
	holds        []*Hold
	lost         Losses
	died         history.Deaths
	permits      held.Permits
	leases       map[int][]*history.Fact // LeaseGranted, in order
	guestServers bool                    // the service has no sessions that the history knows of
}

// NewIndex takes the holds in the order in which they began.
func NewIndex(l *history.Log, lost Losses, holds []*Hold) *Index {
	e := &Index{Log: l, holds: holds, lost: lost, died: l.Deaths(), permits: held.PermitsOf(l), leases: map[int][]*history.Fact{}}
	for i := range l.Facts {
		switch f := &l.Facts[i]; {
		case f.Kind == history.LeaseGranted && f.Guest != nil:
			e.leases[f.Client] = append(e.leases[f.Client], f)
		case f.Kind == history.Started && f.Client < 0:
			e.guestServers = true
		}
	}
	return e
}

// OnLeases reports whether the holds rest on leases, and not on ZooKeeper's sessions.
func (e *Index) OnLeases() bool { return e.guestServers || len(e.leases) > 0 }

// endOf is the position by which an operation had taken effect, if it ever did.
func endOf(op *history.Op) uint64 {
	if op.Return == 0 {
		return endless
	}
	return op.Return
}

// timeOf is when an operation ended, or when it began if it never did.
func timeOf(op *history.Op) clock.Instant { return max(op.CallAt, op.ReturnAt) }

package held

import (
	"math"
	"slices"
	"sort"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/wire"
)

// Endless is the position of what did not happen within the history.
const Endless uint64 = math.MaxUint64

// Index is the tables of one history. The costly ones are built on first use, so it is not safe for concurrent use.
// All readers share the tables, and must not change them.
type Index struct {
	*history.Log
	Died      history.Deaths
	Processes []*Process    // the guests that have dialed, returned or been killed, in that order
	Retired   []*Process    // those that a deploy has replaced; they have left Processes
	Censuses  []*Census     // the first is at the end of the settle time; more follow while a leak is suspected
	Healed    *history.Fact // nil if the faults never ended
	Awaited   *history.Fact // the last ProgressAwaited, or nil

	ZooKeeper    bool // the history has ZooKeeper's traffic
	GuestServers bool // some servers are the user's, and may have leases that the history does not show
	HoldRules    bool // see history.Guest.HoldRules

	// KeepAbandoned makes a lock stay held if its program returns without releasing it. Set it before reading any table.
	KeepAbandoned bool
	// BroadWaits makes unrelated locks and nodes count as evidence. Only the run of an older plan sets it, to wait as it did then.
	BroadWaits bool

	returns      []*history.Fact
	sessions     map[wire.SessionID]*Session
	sessionsOf   map[int][]*Session
	leases       map[int][]*history.Fact
	leaseEnds    []*history.Fact
	declaresWait map[int]bool

	requests     table[map[int][]*history.Op]
	subjects     table[map[int][]wire.Path]
	declared     table[map[int][]wire.Path]
	faults       table[[]Fault]
	delays       table[Delays]
	transactions table[[]*Transaction]
	nodes        table[[]*Node]
	earliest     table[[]uint64] // for each node, the least Created of it and all later ones
	locks, holds table[[]*Hold]
	permits      table[Permits]
	layout       table[*layout]
	overlaps     table[[]Overlap]
	watches      table[[]*Watch]
}

// table is a value that is built on first use.
type table[T any] struct {
	value T
	built bool
}

// lazily is no method, because each package that can reach an Index would compile the methods of its tables again.
func lazily[T any](t *table[T], build func() T) T {
	if !t.built {
		t.value, t.built = build(), true
	}
	return t.value
}

// Of indexes a history whose operations are in the order of their calls. The history must not change afterwards.
func Of(l *history.Log) *Index {
	x := &Index{
		Log: l, Died: l.Deaths(), HoldRules: l.HoldRules,
		sessions: map[wire.SessionID]*Session{}, sessionsOf: map[int][]*Session{},
		leases: map[int][]*history.Fact{}, declaresWait: map[int]bool{},
	}
	for i := range l.Ops {
		x.addRequest(&l.Ops[i])
	}
	for i := range l.Facts {
		x.addFact(&l.Facts[i])
	}
	return x
}

func (x *Index) addFact(f *history.Fact) {
	switch f.Kind {
	case history.Healed:
		x.Healed = f
	case history.Started:
		x.GuestServers = x.GuestServers || f.Client < 0
	case history.ClientStopped:
		*x.addProcess(f.Client) = Process{Client: f.Client, Born: f.Seq}
	case history.Stopped:
		if x.IsServerWithSession(f.Client) {
			*x.addProcess(f.Client) = Process{Client: f.Client, Born: f.Seq}
		}
	case factkind.Retired:
		x.retire(f)
	case history.Returned:
		x.addProcess(f.Client).Returned = f
		x.returns = append(x.returns, f)
	case history.AcquireBegan:
		x.declaresWait[f.Client] = true
	case history.SessionExpired, history.SessionClosing, history.SessionClosed:
		x.addSessionEnd(f)
	case history.ServiceActed:
		if f.Service != nil && (f.Service.Kind == history.LeaseExpired || f.Service.Kind == history.LeaseRevoked) {
			x.leaseEnds = append(x.leaseEnds, f)
		}
	default:
		if f.Guest != nil {
			x.addGuestFact(f)
		}
	}
}

// TimeOf returns the instant of the fact at a position, or of the last one before it.
func (x *Index) TimeOf(position uint64) clock.Instant {
	i := sort.Search(len(x.Facts), func(i int) bool { return x.Facts[i].Seq > position })
	return x.Facts[max(i-1, 0)].At
}

// Before returns the history as it was before its i-th fact. An acquire is recorded only when it ends.
func (x *Index) Before(i int) *history.Log {
	l, end := &history.Log{Initial: x.Initial, Facts: x.Facts[:i], End: x.End}, x.Facts[i].Seq
	l.HoldRules = x.HoldRules
	for _, op := range x.Ops {
		open := End(&op) > end
		if op.Call > end || open && (op.Kind == history.Acquire || op.Kind == history.Phantom) {
			continue
		}
		if open {
			op.Status, op.Return, op.ReturnAt = history.Pending, 0, 0
		}
		l.Ops = append(l.Ops, op)
	}
	return l
}

// End is the position by which an operation had taken effect, if it ever did.
func End(op *history.Op) uint64 {
	if op.Return == 0 {
		return Endless
	}
	return op.Return
}

// Within reports whether a path is at or below another.
func Within(p, dir wire.Path) bool {
	rest, ok := strings.CutPrefix(string(p), string(dir))
	return ok && (rest == "" || rest[0] == '/' || dir == "/")
}

// First returns the first row of a table that satisfies is, or nil.
func First[T any](all []*T, is func(*T) bool) *T {
	if i := slices.IndexFunc(all, is); i >= 0 {
		return all[i]
	}
	return nil
}

// Last returns the last row of a table that satisfies is, or nil.
func Last[T any](all []*T, is func(*T) bool) *T {
	for i := len(all) - 1; i >= 0; i-- {
		if is(all[i]) {
			return all[i]
		}
	}
	return nil
}

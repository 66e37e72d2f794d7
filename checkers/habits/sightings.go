package habits

import (
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/wire"
)

// sighting is one occurrence of a class: a successful request or call, or the time for which something was held.
type sighting struct {
	process  int           // as in history.Op.Client
	from, to clock.Instant // to is clock.Never while it is held
	position uint64        // of the record that shows it, or its end
	session  wire.SessionID
	missing  bool // a read has found no node
	inMulti  bool // a write was a part of a multi
}

func (s sighting) isHeld() bool { return s.to == clock.Never }

// Traffic is what the user's processes have done in a run, up to an instant.
type Traffic struct {
	index *held.Index
	roles Roles
	now   clock.Instant
	// firstFault is when the faults began, and healed when the last of them ended.
	firstFault, healed clock.Instant
	declares           bool // some program has made a declaration
	dialsOthers        bool // some program uses more than ZooKeeper
	former             bool // see ObserveFormerly

	seen   map[Class][]sighting // each in the order of time
	shapes map[wire.Path]string
	queues []*queue
}

// Roles has the role of each client, by its number. It may be nil.
type Roles map[int]string

// Observe reads a history up to an instant, before which no program may have been told to stop.
func Observe(log *history.Log, roles Roles, until clock.Instant) *Traffic {
	return (&Traffic{now: until}).read(log, roles)
}

// ObserveFormerly is Observe for deciding how long a plan with the engine rule ShortPatience runs.
func ObserveFormerly(log *history.Log, roles Roles, until clock.Instant) *Traffic {
	return (&Traffic{now: until, former: true}).read(log, roles)
}

func (t *Traffic) read(log *history.Log, roles Roles) *Traffic {
	t.index, t.roles, t.firstFault = held.Of(log), roles, clock.Never
	t.seen, t.shapes = map[Class][]sighting{}, map[wire.Path]string{}
	for i := range log.Ops {
		t.addOp(&log.Ops[i])
	}
	for i := range log.Facts {
		t.addFact(&log.Facts[i])
	}
	t.addNodes()
	t.addWatches()
	t.addLives()
	if !t.former {
		t.addMultis()
		t.addReleases()
		t.addQueues()
	}
	for _, all := range t.seen { //tidy:order-free sorts each value
		sortByTime(all)
	}
	return t
}

func sortByTime(all []sighting) {
	sorting.Stable(all, func(a, b sighting) int { return int(a.from.Sub(b.from)) })
}

func (t *Traffic) classes() []Class { return slices.SortedFunc(maps.Keys(t.seen), Class.compare) }

// add leaves out the simulator's own clients, whose number is 0.
func (t *Traffic) add(c Class, s sighting) {
	if s.process == 0 || s.from > t.now {
		return
	}
	if s.to > t.now {
		s.to = clock.Never
	}
	t.seen[c] = append(t.seen[c], s)
}

var requestKinds = map[string]Kind{
	wire.OpGetData.String(): Read, wire.OpExists.String(): Read,
	wire.OpGetChildren.String(): List, wire.OpGetChildren2.String(): List,
	wire.OpCreate.String(): Create, wire.OpCreate2.String(): Create, wire.OpCreateContainer.String(): Create, wire.OpCreateTTL.String(): Create,
	wire.OpSetData.String(): Set, wire.OpDelete.String(): Delete, wire.OpMulti.String(): Multi,
}

// classOf returns that of an operation, whatever its result. It is false for one that can be no habit.
func (t *Traffic) classOf(op *history.Op) (Class, bool) {
	if op.Kind == history.Acquire {
		return Class{Grant, t.shapeOfName(op.Name)}, true
	}
	kind, known := requestKinds[op.Name]
	if op.Kind != history.Wire || !known {
		return Class{}, false
	}
	return Class{kind, t.shapeOf(op.Path)}, true
}

func (t *Traffic) addOp(op *history.Op) {
	c, known := t.classOf(op)
	missing := op.Code == wire.NoNode && (c.Kind == Read || c.Kind == List)
	if known && (op.Status == history.OK || missing) {
		t.add(c, sighting{process: op.Client, from: op.ReturnAt, to: op.ReturnAt, position: op.Call, missing: missing})
	}
}

func (t *Traffic) addFact(f *history.Fact) {
	once := sighting{process: f.Client, from: f.At, to: f.At, position: f.Seq}
	t.declares = t.declares || strings.HasPrefix(string(f.Kind), "declared.")
	switch f.Kind {
	case factkind.AttemptSucceeded:
		t.add(Class{Attempt, t.shapeOfName(f.Guest.Statement.Name)}, once)
	case history.Dialed:
		t.dialsOthers = t.dialsOthers || f.Client != 0 && f.Guest != nil && !f.Guest.ZooKeeper
	case history.DeclaredLeader:
		t.add(Class{Grant, t.shapeOfName(string(f.Path))}, once)
	case history.FaultOn:
		t.firstFault, t.healed = min(t.firstFault, f.At), f.At
	case history.FaultOff, history.BackoffEnded, history.ClientStarted, history.Started:
		if t.index.Healed == nil || f.At <= t.index.Healed.At { // a later start is the program's own doing
			t.healed = f.At
		}
	}
}

var changeKinds = map[wire.EventType]Kind{wire.NodeCreated: Create, wire.NodeDataChanged: Set, wire.NodeDeleted: Delete}

// addMultis counts each write of a multi as if it had been sent alone.
func (t *Traffic) addMultis() {
	for _, txn := range t.index.Transactions() {
		for _, change := range txn.Changes {
			if kind, isWrite := changeKinds[change.Guest.Event]; isWrite && txn.Op == wire.OpMulti {
				t.add(Class{kind, t.shapeOf(change.Path)}, sighting{process: txn.Author, from: txn.At, to: txn.At, position: txn.Seq, inMulti: true})
			}
		}
	}
}

// factAt returns the first fact at or after a position, or nil.
func (t *Traffic) factAt(position uint64) *history.Fact {
	facts := t.index.Facts
	i, _ := slices.BinarySearchFunc(facts, position, func(f history.Fact, position uint64) int {
		if f.Seq < position {
			return -1
		}
		return 1
	})
	if i == len(facts) {
		return nil
	}
	return &facts[i]
}

// heldUntil ends a sighting at a fact, which may be nil.
func (t *Traffic) heldUntil(s sighting, end *history.Fact) sighting {
	s.to = clock.Never
	if end != nil && end.At <= t.now {
		s.to, s.position = end.At, end.Seq
	}
	return s
}

func (t *Traffic) addNodes() {
	for _, n := range t.index.Nodes() {
		if created := t.factAt(n.Created); created != nil {
			s := sighting{process: n.Client, from: created.At, position: n.Created, session: n.Session}
			t.add(Class{Ephemeral, t.shapeOf(n.Path)}, t.heldUntil(s, t.factAt(n.Deleted)))
		}
	}
}

func (t *Traffic) addWatches() {
	for _, w := range t.index.Watches() {
		end := w.Fired
		if end == nil {
			end = w.Lost
		}
		s := sighting{process: w.Set.Client, from: w.Set.ReturnAt, position: w.Set.Call, session: w.Set.Session}
		t.add(Class{Watch, t.shapeOf(w.Set.Path)}, t.heldUntil(s, end))
	}
}

// addLives looks only at clients. Other rules say whether a server must be up.
func (t *Traffic) addLives() {
	for _, p := range t.index.Processes {
		if p.Client <= 0 {
			continue
		}
		s, end := sighting{process: p.Client}, p.Returned
		if last := len(t.index.Sessions(p.Client)) - 1; last >= 0 {
			s.session = t.index.Sessions(p.Client)[last].ID
		}
		wasToldToStop := end != nil && end.At >= t.now
		wasRestarted := end != nil && t.index.Session(s.session).Opened() > end.Seq
		if wasToldToStop || wasRestarted {
			end = nil
		}
		t.add(Class{Alive, t.roles[p.Client]}, t.heldUntil(s, end))
	}
}

// Shape returns a path or a name as a class has it. It depends on the spelling alone, so that all runs agree on it.
func Shape(path string) string {
	names := strings.Split(path, "/")
	for i, name := range names {
		if strings.ContainsAny(name, "0123456789") {
			names[i] = caveats.ShapeOfName(name)
		}
	}
	return strings.Join(names, "/")
}

func (t *Traffic) shapeOf(path wire.Path) string {
	shape, known := t.shapes[path]
	if !known {
		shape = Shape(string(path))
		t.shapes[path] = shape
	}
	return shape
}

func (t *Traffic) shapeOfName(name string) string { return t.shapeOf(wire.Path(name)) }

package witness

import (
	"cmp"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/requests"
	"github.com/zoobreak/zoobreak/wire"
)

// verb is what a request asks for.
type verb uint8

// The verbs; those from create on write.
const (
	nothing verb = iota
	get
	exists
	children
	peek // a read whose answer is not in the evidence, or only the version in it
	sync
	create
	remove
	set
	setACL
	check // only within a multi
	multi
	reconfig
	openSession
	endSession
	removeIdle   // a container, or a node whose time to live is over
	unknownWrite // nobody knows what
)

func (v verb) writes() bool { return v >= create }

// verbOf knows the methods of client.Client, and the names that the protocol has for writes.
func verbOf(name string) verb {
	switch name {
	case "get", "getw":
		return get
	case "exists", "existsw":
		return exists
	case "children", "childrenw":
		return children
	case "acl", "descendants", "ephemerals", "multiread", "addwatch":
		return peek
	case "sync":
		return sync
	case "create", "create2", "createContainer", "createTTL":
		return create
	case "delete":
		return remove
	case "set", "setData":
		return set
	case "setacl", "setACL":
		return setACL
	case "check":
		return check
	case "multi":
		return multi
	case "reconfig":
		return reconfig
	case "createSession":
		return openSession
	case "close", "closeSession":
		return endSession
	case "deleteContainer":
		return removeIdle
	}
	return nothing
}

// step is an answer, or a write of which the answer is not known, with its place in the order.
type step struct {
	zxid    wire.Zxid
	session wire.SessionID
	id      requests.ID
	xid     int32
	code    wire.Code
	verb    verb
	told    bool // op has the answer as the client got it
	named   bool // path is that of the node, and not one that may have got a number
	part    bool // it is one operation of a multi
	path    wire.Path
	op      *history.Op // what was asked for; nil: a server asked
	txn     *txn        // nil: no server says anything of it
	hindsight
}

// hindsight is what the answers behind a place in the order say of it.
type hindsight struct {
	shown uint64 // the position by which somebody had seen what stands here, or something behind it
	newer uint64 // the position by which somebody had been told of a write behind it
}

// nothingBehind is the hindsight of the last place.
var nothingBehind = hindsight{checkers.Endless, checkers.Endless}

// look gives an answer its hindsight, and returns that of the place in front of it.
func (s *step) look(behind hindsight) hindsight {
	at := s.answeredAt()
	s.shown, s.newer = min(behind.shown, at), behind.newer
	if s.verb.writes() {
		behind.newer = min(behind.newer, at)
	}
	return hindsight{s.shown, behind.newer}
}

// compare puts answers in the order of their zxids. A read with the zxid of a write has seen it.
func (s *step) compare(t *step) int {
	if c := cmp.Compare(s.zxid, t.zxid); c != 0 {
		return c
	}
	if s.verb.writes() != t.verb.writes() {
		if s.verb.writes() {
			return -1
		}
		return 1
	}
	return cmp.Compare(s.xid, t.xid)
}

// asked is the position by which nobody had asked for it yet; 0 if that is not known.
func (s *step) asked() uint64 {
	if s.op == nil {
		return 0
	}
	return s.op.Call
}

// answeredAt is the position by which the client had the answer.
func (s *step) answeredAt() uint64 {
	if s.op == nil || !s.told {
		return checkers.Endless
	}
	return checkers.End(s.op)
}

// name is what was asked for.
func (s *step) name() string {
	if s.op == nil {
		return s.txn.fact.Op.String()
	}
	return s.op.Name
}

// seq is a position to show as evidence.
func (s *step) seq() uint64 {
	switch {
	case s == nil:
		return 0
	case s.op != nil:
		return s.op.Call
	case s.txn != nil:
		return s.txn.fact.Seq
	}
	return 0
}

// data is what a create or set has written; known is false if the evidence does not have it.
func (s *step) data() (text string, known bool) {
	if s.op == nil || s.op.Kind != history.Call {
		return "", false
	}
	return s.op.Text, true
}

// part is an operation of a multi, or a write that is none.
type part struct {
	verb     verb
	path     wire.Path
	numbered maybe // whether the path lacks the number that the service has given
	data     string
	read     bool            // data is known
	detail   *history.Detail // nil: the evidence has none
}

// fits reports whether a node may be the one that a create has made.
func (p *part) fits(made wire.Path) bool {
	switch p.numbered {
	case no:
		return made == p.path
	case yes:
		return made != p.path && mayBe(made, p.path)
	}
	return mayBe(made, p.path)
}

// partsOf are the operations of a multi. Old evidence has kind and path of each.
func partsOf(op *history.Op, told bool) (list []part) {
	all, whole := op.Parts()
	for i := range all {
		p := part{verb: verbOf(all[i].Name), path: all[i].Path, numbered: unclear, data: all[i].Text, read: whole}
		if whole {
			p.place(&all[i].Detail, told)
		}
		if p.verb.writes() {
			list = append(list, p)
		}
	}
	return list
}

// place says which node a create was about. If nobody was told, it may be any with a number behind the path.
func (p *part) place(d *history.Detail, told bool) {
	if p.detail, p.numbered = d, no; d.Mode.Sequential() && !told {
		p.numbered, p.path = yes, d.AskedPath(p.path)
	}
}

// detail is what the evidence has of a call beyond the usual; nil: nothing.
func (s *step) detail() *history.Detail {
	if s.op == nil || s.op.Kind != history.Call {
		return nil
	}
	return s.op.Detail
}

// parts returns all that a write may do. Which call a multi was is not always known.
func (w *replay) parts(s *step) (list []part) {
	if s.verb != multi {
		p := part{verb: s.verb, path: s.path, numbered: unclear}
		if d := s.detail(); d != nil {
			p.place(d, s.told)
		}
		p.data, p.read = s.data()
		return []part{p}
	}
	if s.op != nil && s.op.Kind == history.Call {
		return partsOf(s.op, s.told)
	}
	for _, op := range w.several[s.op] {
		list = append(list, partsOf(op, false)...)
	}
	return list
}

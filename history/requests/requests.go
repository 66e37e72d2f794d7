package requests

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// ID identifies one write request. The zero ID is no request.
type ID struct {
	session wire.SessionID
	xid     int32
	use     int // 1 for the first write with this session and xid, and so on
}

// Index has the identities of the write requests of one history.
type Index struct {
	sent   map[ID][]*history.Op // by the ID of the first use, in the order sent
	became map[wire.Zxid]ID     // the transactions whose xid alone does not identify their request
}

func firstUse(session wire.SessionID, xid int32) ID { return ID{session, xid, 1} }

// NewIndex indexes a history whose operations are in the order of their calls.
func NewIndex(l *history.Log) *Index {
	x, ambiguous := &Index{sent: map[ID][]*history.Op{}}, false
	for i := range l.Ops {
		if op := &l.Ops[i]; isWrite(op) {
			first := firstUse(op.Session, op.Xid)
			x.sent[first] = append(x.sent[first], op)
			ambiguous = ambiguous || op.Xid == 0 || len(x.sent[first]) > 1
		}
	}
	if ambiguous {
		x.match(transactions(l.Facts))
	}
	return x
}

func isWrite(op *history.Op) bool {
	if op.Kind != history.Wire {
		return false
	}
	code, known := wire.ParseOpCode(op.Name)
	return known && code.IsWrite()
}

// Of returns the ID of a recorded request, or of the last request that a call of the built-in client sent.
func (x *Index) Of(op *history.Op) ID {
	id := firstUse(op.Session, op.Xid)
	if op.Kind == history.Wire {
		id.use += max(slices.Index(x.sent[id], op), 0)
	}
	return id
}

// Behind returns the request that became the transaction of an Applied fact. It returns the zero ID if a server made the
// transaction, or if the history cannot tell which of several different requests it was.
func (x *Index) Behind(f *history.Fact) ID {
	if id, matched := x.became[f.Zxid]; matched || f.Xid == 0 {
		return id
	}
	return firstUse(f.Session, f.Xid)
}

// Request returns the recorded request with an ID, or nil.
func (x *Index) Request(id ID) *history.Op {
	if sent := x.sent[firstUse(id.session, id.xid)]; 0 < id.use && id.use <= len(sent) {
		return sent[id.use-1]
	}
	return nil
}

// SentBefore reports whether a request was sent before another of the same session. Requests that were not recorded are those
// of the built-in client, whose xids grow.
func (x *Index) SentBefore(a, b ID) bool {
	if first, second := x.Request(a), x.Request(b); first != nil && second != nil {
		return first.Call < second.Call
	}
	return a.xid < b.xid
}

// match finds the request behind each transaction whose xid was used twice, or is 0 as that of a server's own transactions.
func (x *Index) match(all []*transaction) {
	x.became = map[wire.Zxid]ID{}
	latest := map[wire.SessionID]uint64{} // the position of the last request of each session that took effect
	for _, t := range all {
		if sent := x.sent[firstUse(t.Session, t.Xid)]; len(sent) > 1 || len(sent) == 1 && t.Xid == 0 {
			x.became[t.Zxid] = ID{}
			if op := t.pick(sent, latest[t.Session]); op != nil {
				x.became[t.Zxid] = x.Of(op)
			}
		}
		if op := x.Request(x.Behind(t.Fact)); op != nil && t.Code == wire.OK {
			latest[t.Session] = max(latest[t.Session], op.Call)
		}
	}
}

// pick returns the request that became the transaction, or nil. A reply with its zxid decides. Otherwise it is one that got no
// reply. Of several equal ones it is the first that keeps the session's order, which claims the least about their timing. If none
// keeps the order, the servers have reordered or repeated a request, and the result lets a checker see that.
func (t *transaction) pick(sent []*history.Op, after uint64) *history.Op {
	var possible, inOrder []*history.Op
	for _, op := range sent {
		switch replied := op.Status == history.OK || op.Status == history.Fail; {
		case op.Call > t.Seq || !t.mayBe(op):
		case replied && op.Zxid == t.Zxid:
			return op
		case op.Call <= after:
			possible = append(possible, op)
		case !replied:
			inOrder = append(inOrder, op)
		}
	}
	if len(inOrder) > 0 {
		possible = inOrder
	} else if t.Code != wire.OK {
		return nil // a request of an old connection is rightly refused at any time
	}
	differs := func(op *history.Op) bool { return op.Name != possible[0].Name || op.Path != possible[0].Path }
	if len(possible) == 0 || slices.ContainsFunc(possible, differs) {
		return nil
	}
	return possible[0]
}

// mayBe reports whether the transaction does what a request asks for.
func (t *transaction) mayBe(op *history.Op) bool {
	code, _ := wire.ParseOpCode(op.Name)
	switch {
	case t.Code != wire.OK || t.Op == wire.OpError:
		return true // a refusal records neither the operation nor its path
	case kindOf(code) != kindOf(t.Op):
		return false
	case len(t.changed) == 0 || op.Path == "":
		return true
	}
	return slices.ContainsFunc(t.changed, func(p wire.Path) bool {
		number, found := strings.CutPrefix(string(p), string(op.Path))
		return found && (number == "" || kindOf(code) == wire.OpCreate && len(number) >= sequenceDigits && strings.Trim(number, "-0123456789") == "")
	})
}

// sequenceDigits is the least length of the number at the end of a sequential node's name.
const sequenceDigits = 10

// kindOf treats the variants of create as one operation.
func kindOf(code wire.OpCode) wire.OpCode {
	switch code {
	case wire.OpCreate2, wire.OpCreateContainer, wire.OpCreateTTL:
		return wire.OpCreate
	}
	return code
}

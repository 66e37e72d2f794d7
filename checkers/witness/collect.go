package witness

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/requests"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// loose is a write of which the evidence of clients does not say what came of it.
type loose struct {
	step
	times int // that it was sent
}

// frames are writes as they left their clients, where that was recorded. A call is one thing to
// its program, and may be several requests: a library makes some again.
type frames struct {
	open   map[requests.ID]*history.Op // that no call was found for
	all    []*history.Op
	tapped map[wire.SessionID]bool // sessions of which all requests were recorded
}

func framesOf(ops []history.Op, ids *requests.Index) *frames {
	f := &frames{open: map[requests.ID]*history.Op{}, tapped: map[wire.SessionID]bool{}}
	for i := range ops {
		op := &ops[i]
		if op.Kind != history.Wire {
			continue
		}
		f.tapped[op.Session] = true
		if verbOf(op.Name).writes() {
			f.open[ids.Of(op)] = op
			f.all = append(f.all, op)
		}
	}
	return f
}

// take returns the frame of a request, once.
func (f *frames) take(r requests.ID) *history.Op {
	op := f.open[r]
	delete(f.open, r)
	return op
}

// collect finds all answers, and all writes without one.
func (w *replay) collect() {
	f := framesOf(w.evidence.Ops, w.requests)
	w.steps = make([]step, 0, len(w.evidence.Ops))
	var again []*history.Op // calls that may have been several requests, or one that nobody knows of
	for i := range w.evidence.Ops {
		op := &w.evidence.Ops[i]
		w.watched = w.watched || op.Kind == history.Event && (told[op.Name] != 0 || op.Name == history.Waiting)
		v := verbOf(op.Name)
		if op.Kind != history.Call || v == nothing {
			continue
		}
		if v.writes() && (op.Tries > 1 || !hasAnswer(op)) {
			again = append(again, op)
		}
		w.call(op, v, f)
	}
	for _, op := range f.all {
		if f.take(w.requests.Of(op)) == op {
			w.request(op, again)
		}
	}
}

// hasAnswer reports whether the service has answered a call or request, at a place in the order.
// What a session's end or move has refused has none.
func hasAnswer(op *history.Op) bool {
	switch op.Code {
	case wire.SessionExpired, wire.SessionMoved, wire.ConnectionLoss, wire.ThrottledOp, wire.NotReadOnly:
		return false
	}
	return op.Return != 0 && op.Zxid > 0 && (op.Status == history.OK) == (op.Code == wire.OK)
}

// call takes in a call of a program, and the request that it was.
func (w *replay) call(op *history.Op, v verb, f *frames) {
	s := step{zxid: op.Zxid, session: op.Session, id: w.requests.Of(op), xid: op.Xid, code: op.Code, verb: v, told: true, named: true, path: op.Path, op: op}
	if v.writes() && f.tapped[op.Session] {
		w.sent(s, f.take(s.id))
		return
	}
	times := op.Tries // without an answer
	if hasAnswer(op) {
		w.steps = append(w.steps, s)
		times--
	}
	if op.Return == 0 {
		times = unknownTimes
	}
	if v.writes() && times > 0 && op.Status != history.Fail {
		s.told = false
		w.doubt(s, times)
	}
}

// unknownTimes is how often a write may have been sent whose client died: nobody has counted.
const unknownTimes = 1 << 16

// sent takes in a write of a session whose requests were recorded, with its last one; nil if it was
// never sent, or if the client died and did not say which it was.
func (w *replay) sent(s step, frame *history.Op) {
	switch {
	case hasAnswer(s.op):
		w.steps = append(w.steps, s)
	case frame != nil:
		w.untold(s, frame)
	}
}

// untold takes in a write whose program was not told what came of it; but its client may have been.
func (w *replay) untold(s step, frame *history.Op) {
	s.told, s.zxid, s.code = false, frame.Zxid, frame.Code
	if !hasAnswer(frame) {
		w.doubt(s, 1)
		return
	}
	if s.named = true; s.verb == create {
		s.path = frame.Path
	}
	w.steps = append(w.steps, s)
}

func (w *replay) doubt(s step, times int) {
	s.zxid, s.code, s.named = 0, wire.OK, false
	w.loose = append(w.loose, loose{s, times})
	w.Threat(outcomeUnknown, 1)
}

// request takes in a write that is the last request of no call: that of an earlier try, of a
// program that died, or of somebody who records no calls.
func (w *replay) request(frame *history.Op, again []*history.Op) {
	v := verbOf(frame.Name)
	s := step{session: frame.Session, id: w.requests.Of(frame), xid: frame.Xid, verb: v, path: frame.Path, op: frame}
	switch calls := callsOf(frame, v, again); {
	case len(calls) == 1:
		s.op = calls[0]
	case v == multi:
		if w.several == nil {
			w.several = map[*history.Op][]*history.Op{}
		}
		w.several[frame] = calls
	}
	w.untold(s, frame)
}

// callsOf returns the calls that a request may have been.
func callsOf(frame *history.Op, v verb, again []*history.Op) (calls []*history.Op) {
	for _, op := range again {
		during := op.Client == frame.Client && op.Call < frame.Call && frame.Call < checkers.End(op)
		if during && verbOf(op.Name) == v && (mayBe(frame.Path, op.Path) || mayBe(op.Path, frame.Path)) {
			calls = append(calls, op)
		}
	}
	return calls
}

// begin sorts the answers, and prepares what is compared with them.
func (w *replay) begin() {
	w.plantInitial()
	sorting.Nearly(w.steps, (*step).compare)
	behind := nothingBehind
	for i := range slices.Backward(w.steps) {
		behind = w.steps[i].look(behind)
		w.lives(&w.steps[i])
	}
	for i := range w.loose {
		w.expect(&w.loose[i])
	}
}

package judge

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// trouble is what a long or late fault has done to one incarnation, up to an instant.
type trouble struct {
	fault Fault
	// began is when its connection first failed, or else when the fault began.
	began clock.Instant
	// lost is its last request that got no answer, and refused the last handshake that found its session expired.
	lost, refused *history.Op
	// back is when it last got a connection. It is clock.Never while it has none.
	back clock.Instant
	// work has the requests that have been answered since, which show that it has carried on. A deletion may be a clean-up.
	work []*history.Op
}

// troubleOf returns nil if no such fault has reached the process. Of several it takes the first after which it has not worked.
func (j *judge) troubleOf(process int, at clock.Instant) (found *trouble) {
	born := j.bornAt(process, at)
	for _, f := range j.run.Faults {
		if f.On.At > at || born > f.End() || found != nil && !found.workedBefore(f.On.At) {
			continue
		}
		if t := j.troubleAt(f, process, born, at); t != nil {
			found = t
		}
	}
	return found
}

func (t *trouble) workedBefore(at clock.Instant) bool {
	return len(t.work) > 0 && t.work[0].CallAt < at
}

func (j *judge) troubleAt(f Fault, process int, born, to clock.Instant) *trouble {
	if !f.MayReach(process) {
		return nil
	}
	from := max(born, f.On.At)
	t := &trouble{fault: f, began: j.firstFailedDial(process, from, to), back: clock.Never}
	requests := j.requestsBetween(process, born, to)
	for _, op := range requests {
		switch answered := held.IsAnswered(op) && op.ReturnAt <= to; {
		case answered && op.CallAt < from, op.Return != 0 && op.ReturnAt < from, held.IsClose(op):
		case held.IsHandshake(op):
			t.began = min(t.began, max(op.CallAt, from))
			if answered && op.Status == history.OK {
				t.back = op.ReturnAt
			} else if answered {
				t.refused = op
			}
		case !answered && isCall(op):
			t.began, t.lost = min(t.began, max(op.CallAt, from)), op
		}
	}
	if t.began == clock.Never || t.began.Sub(f.End()) > noticeTime {
		if !f.Hits(process) {
			return nil
		}
		t.began, t.back = from, min(t.back, f.End())
	}
	t.work = slices.DeleteFunc(requests, func(op *history.Op) bool {
		return op.CallAt <= t.began || !isCall(op) || held.IsDelete(op) || !held.IsAnswered(op) || op.ReturnAt > to
	})
	return t
}

// noticeTime is how long after a fault a client may first notice it: two thirds of the longest usual session.
const noticeTime = 30 * time.Second

func (j *judge) firstFailedDial(process int, from, to clock.Instant) clock.Instant {
	for i := range j.Facts {
		if f := &j.Facts[i]; f.Kind == history.Dialed && f.Client == process && f.Guest.Error != "" && from <= f.At && f.At <= to {
			return f.At
		}
	}
	return clock.Never
}

// requestsBetween returns a copy of the requests and handshakes that a process sent between two instants.
func (j *judge) requestsBetween(process int, from, to clock.Instant) []*history.Op {
	return slices.DeleteFunc(slices.Clone(j.Requests(process, 0, held.Endless)), func(op *history.Op) bool { return op.CallAt < from || op.CallAt > to })
}

// isCall reports whether a request is the program's, and not one by which its library keeps the session going.
func isCall(op *history.Op) bool {
	return held.IsMulti(op) || op.Path != "" && !held.Within(op.Path, held.BuiltIn)
}

// isUpdate reports whether a request creates a node or changes its data.
func isUpdate(op *history.Op) bool {
	return strings.HasPrefix(op.Name, "create") || op.Name == "setData" || held.IsMulti(op)
}

func startsProcess(f *history.Fact, process int) bool {
	return f.Client == process && (f.Kind == history.Started || f.Kind == history.ClientStarted)
}

// bornAt returns when the incarnation began that ran at an instant.
func (j *judge) bornAt(process int, at clock.Instant) (born clock.Instant) {
	for i := 0; i < len(j.Facts) && j.Facts[i].At < at; i++ {
		if startsProcess(&j.Facts[i], process) {
			born = j.Facts[i].At
		}
	}
	return born
}

// usesZooKeeper reports whether a process has tried to reach it. Only then does the history show whether it has carried on.
func (j *judge) usesZooKeeper(process int) bool {
	return len(j.Requests(process, 0, held.Endless)) > 0 || j.hasDialed(process, true)
}

func (j *judge) hasDialed(process int, zooKeeper bool) bool {
	return slices.ContainsFunc(j.Facts, func(f history.Fact) bool {
		return f.Kind == history.Dialed && f.Client == process && f.Guest.ZooKeeper == zooKeeper
	})
}

// linesBetween returns what a process has printed between two instants.
func (j *judge) linesBetween(process int, from, to clock.Instant) (lines []string) {
	for i := range j.Ops {
		op := &j.Ops[i]
		if op.Kind == history.Note && op.Client == process && op.Source != history.FromSimulator && from <= op.CallAt && op.CallAt <= to {
			lines = append(lines, op.Name)
		}
	}
	return lines
}

package lostreply

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
)

// Rule is the one that an existing test breaks if it fails or hangs after a lost reply.
const Rule = "lost-reply"

// AnyWrite is the point of a fault that counts all writes of the code under test.
const AnyWrite = "*"

// Watcher sees the writes of one process, and loses the replies that the plan names.
type Watcher struct {
	Log     *history.Log
	Now     func() clock.Instant
	Ledger  func() fault.Ledger
	Process int // as in history.Op.Client

	seen    recorded.WriteSites
	visits  map[string]int // by point
	targets targets
	lost    *loss // the latest
}

type loss struct {
	write
	retriesLeft int  // that may still be recorded
	isBack      bool // its client has had another handshake
}

// maxRetries bounds the refused retries in a report.
const maxRetries = 3

// answered reports whether the reply to a write is lost. If that would hit a spared write too, the fault waits for the next visit.
func (w *Watcher) answered(x write, result *recorded.Write, hitsSpared bool) bool {
	if len(x.tested()) == 0 {
		isUnplaced := len(x.Lines) == 0 && !x.OutsideBody
		w.seen.Unplaced, w.seen.Spared = w.seen.Unplaced || isUnplaced, w.seen.Spared || !isUnplaced
		if isUnplaced {
			w.seen.Unread = cmp.Or(w.seen.Unread, x.Unread)
		}
		return false
	}
	result.Function = x.function()
	w.noteRetry(x, result)
	if result.Refusal != "" { // it has changed nothing, so repeating it is safe
		return false
	}
	point := strings.Join(strings.Fields(result.Function), "_") + ":" + result.Operation
	site := describeCalls(result.Operation, x.Library, x.tested())
	w.count(x, point, site, hitsSpared)
	due := w.dueAt(point)
	if due == nil || hitsSpared {
		return false
	}
	due.Fired, due.Mattered = 1, 1
	w.seen.Sites[site]++
	w.lost = &loss{write: x, retriesLeft: maxRetries}
	w.record(factkind.ReplyLost, result)
	return true
}

func (w *Watcher) count(x write, point, site string, hitsSpared bool) {
	if w.visits == nil {
		w.visits, w.seen.Sites = map[string]int{}, map[string]int{}
	}
	w.visits[point]++
	w.visits[AnyWrite]++
	if w.lost != nil { // no seed can try the sites that only a recovery reaches
		return
	}
	w.seen.Sites[site] = 0
	if !hitsSpared {
		w.targets.add(Target{point, w.visits[point]}, site, describeCalls(point, x.Library, x.Lines))
	}
}

func (w *Watcher) dueAt(point string) *fault.Entry {
	for _, e := range w.Ledger() {
		c := e.Clause
		isNamed := IsFault(c) && c.Who == fault.Client(w.Process) && (c.Point == point || c.Point == AnyWrite)
		if isNamed && e.Fired == 0 && w.visits[c.Point] >= c.Visit {
			return e
		}
	}
	return nil
}

// noteRetry records the writes that are like the lost one, up to the first that succeeds.
func (w *Watcher) noteRetry(x write, result *recorded.Write) {
	l := w.lost
	if l == nil || l.retriesLeft == 0 || x.session != l.session || result.Operation != operations[l.op] || result.Function != l.function() {
		return
	}
	// A recipe may retry from another line, or under a new name. A call from another line of the test is no retry.
	isSameCall := slices.Equal(x.Lines[len(x.tested()):], l.Lines[len(l.tested()):])
	isRenamed := result.Operation == "create" && slices.Equal(x.Lines, l.Lines) && path.Dir(string(x.path)) == path.Dir(string(l.path))
	if !isSameCall || x.path != l.path && !isRenamed {
		return
	}
	l.retriesLeft--
	if result.Refusal == "" {
		l.retriesLeft = 0
	}
	w.record(factkind.WriteRepeated, result)
}

// reconnected takes the answer to a handshake that has asked for a session.
func (w *Watcher) reconnected(session wire.SessionID, granted bool) {
	if w.lost == nil || w.lost.isBack || session != w.lost.session {
		return
	}
	w.lost.isBack = true
	if !granted {
		w.record(factkind.NotResumed, nil)
	}
}

func (w *Watcher) record(kind history.FactKind, x *recorded.Write) {
	w.Log.Fact(history.Fact{Kind: kind, At: w.Now(), Client: w.Process, Guest: &history.Guest{Write: x}})
}

// Seen returns the call sites of the run.
func (w *Watcher) Seen() recorded.WriteSites { return w.seen }

// Targets returns the writes of the run, in the order in which seeds try them.
func (w *Watcher) Targets() []Target { return w.targets.inOrder() }

// IsFault reports whether a fault is a lost reply.
func IsFault(c fault.Clause) bool { return c.Kind == fault.LostReply }

// Before returns the latest fact ReplyLost of a process up to an instant, or nil.
func Before(log *history.Log, process int, at clock.Instant) (latest *history.Fact) {
	for i := range log.Facts {
		f := &log.Facts[i]
		if f.Kind == factkind.ReplyLost && f.Client == process && f.At <= at && f.Guest != nil && f.Guest.Write != nil {
			latest = f
		}
	}
	return latest
}

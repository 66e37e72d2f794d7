package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// After the faults a run stops the clients that have declared nothing, so that the nodes stop changing. The others may need one
// of those, as workers need their coordinator. The history can only suggest that. So such an entry is marked, and is excused
// if a control run in which all clients go on does not break its rule.

var stoppedEarly = row{name: "stopped-early", when: "only because the run had stopped a client that the others need"}

// toldToStopAt returns when the run told a process to stop, or else its end.
func (j *judge) toldToStopAt(process int) clock.Instant {
	if i := slices.IndexFunc(j.End.EarlyStops, func(s recorded.EarlyStop) bool { return s.Client == process }); i >= 0 {
		return j.End.EarlyStops[i].At
	}
	return min(j.StoppedAt(), j.End.At)
}

// mayLackStopped reports whether an entry may be about what a stopped client has left undone.
func (j *judge) mayLackStopped(e *entry) bool {
	isExcused := e.ruling != recorded.Stands && e.ruling != recorded.Doubted
	isLeak := e.Rule == programs.GoroutineLeak || e.Rule == programs.ConnectionLeak
	isOwn := func(s recorded.EarlyStop) bool { return s.Client == e.process }
	isPanic := e.Rule == string(history.GuestPanicked) // in production the other client can stop too
	if isExcused || isLeak || isPanic || !slices.Contains(checkOrProgress, e.kind) || slices.ContainsFunc(j.End.EarlyStops, isOwn) {
		return false
	}
	return slices.ContainsFunc(j.End.EarlyStops, func(s recorded.EarlyStop) bool { return s.At <= e.at && j.mayNeed(e, s) })
}

// mayNeed is false for a peer of those that ran on. A program must cope when one of those leaves.
func (j *judge) mayNeed(e *entry, stop recorded.EarlyStop) bool {
	own, lacking := j.compareRequests(stop)
	writes := slices.DeleteFunc(slices.Clone(own), func(op *history.Op) bool { return held.IsRead(op) || j.makesSharedParent(op) })
	switch {
	case e.Rule == programs.ViewConverges && j.writesViewed(e, stop.Client): // its next write would repair a view that has missed one
		return false
	case e.kind == recorded.OwnCheck && e.at >= j.StoppedAt(): // likewise, a final check may be about the last write
		return false
	case e.kind == recorded.OwnCheck:
		return len(writes) > 0 || len(j.Process(stop.Client).Dials) == 0 // the second can only be serving the others
	}
	return len(own) > 0 || lacking > 0 || len(j.Requests(stop.Client, 0, held.Endless)) == 0 // faults may have kept it from its own work
}

// makesSharedParent reports whether a request has created a node in which other clients create theirs. Any peer that comes first does.
func (j *judge) makesSharedParent(op *history.Op) bool {
	return held.IsCreate(op) && slices.ContainsFunc(j.Ops, func(other history.Op) bool {
		return other.Client != op.Client && held.IsCreate(&other) && other.Path != op.Path && held.Within(other.Path, op.Path)
	})
}

// compareRequests returns the requests of a client before its stop whose like no client has sent that ran on. It also counts
// the classes of their requests that it has not sent.
func (j *judge) compareRequests(stop recorded.EarlyStop) (own []*history.Op, lacking int) {
	classOf := func(op *history.Op) string { return op.Name + " " + declared.WithoutNumbers(string(op.Path)) }
	isWork := func(op *history.Op) bool {
		return op.Kind == history.Wire && !held.IsHandshake(op) && !held.IsClose(op) && !held.IsAuth(op)
	}
	ofOthers, shared := map[string]bool{}, map[string]bool{}
	for i := range j.Ops {
		if op := &j.Ops[i]; isWork(op) && op.Client != 0 && j.toldToStopAt(op.Client) > stop.At {
			ofOthers[classOf(op)] = true
		}
	}
	for _, op := range j.Requests(stop.Client, 0, held.Endless) {
		switch {
		case op.CallAt >= stop.At || !isWork(op): // a Go client answers its stop at the same instant
		case ofOthers[classOf(op)]:
			shared[classOf(op)] = true
		default:
			own = append(own, op)
		}
	}
	return own, len(ofOthers) - len(shared)
}

func (j *judge) writesViewed(e *entry, client int) bool {
	return slices.ContainsFunc(j.citedBy(e.Finding).facts, func(view *history.Fact) bool {
		changes := func(op *history.Op) bool {
			isViewed := op.Path == view.Path || op.Path != "" && op.Path != "/" && op.Path.Parent() == view.Path
			return (isViewed || op.Name == wire.OpMulti.String()) && !held.IsRead(op)
		}
		return view.Kind.Declares() && slices.ContainsFunc(j.Requests(client, 0, held.Endless), changes)
	})
}

func isAfterStop(e recorded.Entry) bool { return e.AfterStop && isOpen(e) }

func (r *review) followsEarlyStop() bool { return r.IsWhole && r.hasEntry(isAfterStop) }

// lacksStopped excuses such an entry if its rule holds when the run stops no client before the others.
func (r *review) lacksStopped() {
	control, answered := r.ask(Question{Change: AllRunning})
	if !answered {
		return
	}
	isGone := func(e recorded.Entry) bool {
		isAlike := func(other recorded.Entry) bool { return other.Rule == e.Rule && isOpen(other) }
		return isAfterStop(e) && !control.breaks(e.Rule) && (control.Outcome == nil || !slices.ContainsFunc(control.Outcome.Ledger, isAlike))
	}
	if control.isConclusive() {
		stoppedEarly.takeBack(r.out, isGone)
	} else if r.hasEntry(isGone) {
		r.leaveUndecided(isGone)
	}
	r.noteFailure(control)
}

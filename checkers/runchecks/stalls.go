package runchecks

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The parts of a signature that tell one stuck item from a service that has stopped working.
const (
	othersAreDone = "later ones are done"
	noneIsDone    = "nothing is done any more"
)

// itemPatience is how long an item of a queue must have waited to show that the consumers have stopped.
const itemPatience = 10 * time.Second

// NameStalls narrows the signature of a missed deadline, or of an item that is never processed, by the fate of later ones.
func NameStalls(log *history.Log, checks []outcome.Check) {
	for _, c := range checks {
		for i := range c.Findings {
			if f := &c.Findings[i]; f.Rule == "within" || f.Rule == "item-processed" {
				f.Signature = finer(f.Signature, extentOf(log, f.Evidence))
			}
		}
	}
}

// task is a declaration that some work is due, or done.
type task struct {
	group, id string // the name of its deadline or queue, and its id there
	done      bool
	patience  time.Duration
}

func taskOf(f *history.Fact) (_ task, ok bool) {
	switch g := f.Guest; {
	case g == nil:
	case f.Kind == factkind.DeclaredEnqueued || f.Kind == factkind.DeclaredProcessed:
		return task{"queue " + string(f.Path), g.Data, f.Kind == factkind.DeclaredProcessed, itemPatience}, true
	case g.Statement != nil && (f.Kind == factkind.DeclaredWithin || f.Kind == factkind.DeclaredHappened):
		return task{"deadline " + g.Statement.Name, g.Statement.ID, f.Kind == factkind.DeclaredHappened, g.Statement.Limit}, true
	}
	return task{}, false
}

// extentOf returns "" if the task that the evidence names was only late, or if too few have followed it to tell.
func extentOf(log *history.Log, evidence []uint64) string {
	var stuck task
	var stuckAt uint64
	var end clock.Instant
	for i := range log.Facts {
		f := &log.Facts[i]
		if !slices.Contains(evidence, f.Seq) {
			continue
		}
		if t, ok := taskOf(f); ok && stuckAt == 0 {
			stuck, stuckAt = t, f.Seq
		}
		end = f.At
	}
	done, later := map[string]bool{}, map[string]bool{}
	overdue := map[string]bool{} // among those that came due after the last one was done
	passed := false
	for i := 0; i < len(log.Facts) && log.Facts[i].At <= end; i++ {
		f := &log.Facts[i]
		switch t, ok := taskOf(f); {
		case !ok || t.group != stuck.group || done[t.id]:
		case t.done:
			done[t.id], passed = true, passed || later[t.id]
			clear(overdue)
		default:
			later[t.id] = f.Seq > stuckAt
			if end.Sub(f.At) > t.patience {
				overdue[t.id] = true
			}
		}
	}
	switch {
	case done[stuck.id]:
		return ""
	case len(overdue) > 1:
		return noneIsDone
	case passed:
		return othersAreDone
	}
	return ""
}

package runchecks

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// BusyThread is the id of the rule about real processes that spin. Unlike the busy loop of a Go guest, that does not end a run.
const BusyThread = "busy-thread"

var busyRule = checkers.Rule{
	ID: BusyThread, Checker: BusyThread, Class: outcome.Bug, Severity: checkers.Progress, Threat: processRules[0].Threat,
	Quote: "A thread blocks or sleeps between two tries.",
}

// BusyThreads reports the threads that have spun. It examines nothing if there are none.
func BusyThreads(roles Roles) checkers.Checker {
	return checkers.New(busyRule.Checker, []checkers.Rule{busyRule}, func(e *checkers.Evidence, r *checkers.Result) {
		for i := range e.Log.Facts {
			f := &e.Log.Facts[i]
			if f.Kind != history.Spinning || f.Guest == nil || f.Guest.Group == nil || f.Guest.Group.Thread == "" {
				continue
			}
			shape, place := describeLoop(f.Guest.Group)
			r.Examined(1)
			r.Find(BusyThread, finer(shape, roles.part(f.Client)), outcome.Bug, []uint64{f.Seq},
				"from %s on, thread %q of %s spins without waiting%s", f.Guest.Since, f.Guest.Group.Thread, r.HostName(f.Client), place)
		}
	})
}

// describeLoop returns the shape of a signature, and the end of a message with the innermost calls outside the runtime.
func describeLoop(g *history.Group) (shape, place string) {
	const most = 3
	var calls []string
	for _, s := range g.Stack {
		// A library's frames matter only if the loop may be in them.
		if !frames.IsUsers(s) && (s.Origin != frames.InDependency || calls != nil) || s.Line == 0 {
			continue
		}
		calls = append(calls, fmt.Sprintf("%s:%d (%s)", path.Base(s.File), s.Line, s.Function))
		if len(calls) == 1 || s == g.Stack[slices.IndexFunc(g.Stack, frames.IsUsers)] {
			shape = "in " + path.Base(s.File) + ":" + s.Function
		}
	}
	if calls == nil {
		return "in thread " + Shape(g.Thread), ""
	}
	return shape, ", at " + strings.Join(calls[:min(len(calls), most)], ", called from ")
}

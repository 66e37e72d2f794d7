package trap

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/unhandled"
)

// Exceptions that end a task, a callback or another part of a program. They are only observed, so they change no digest.

// exceptions has those of one guest.
type exceptions struct {
	lists []*unhandled.List // by incarnation
	// printer is set while a thread prints a line.
	printer unhandled.Printer
	// unwatched is the first JVM whose futures could not be followed.
	unwatched recorded.UnreadRuntime
}

// UnwatchedFutures returns a JVM in which the exceptions of futures have gone unseen.
func (g *Guest) UnwatchedFutures() (_ recorded.UnreadRuntime, found bool) {
	return g.exceptions.unwatched, g.exceptions.unwatched.Name != ""
}

// unhandled returns the list of the latest incarnation.
func (g *Guest) unhandled() *unhandled.List {
	for len(g.exceptions.lists) <= g.machine.Incarnation {
		g.exceptions.lists = append(g.exceptions.lists, &unhandled.List{})
	}
	return g.exceptions.lists[g.machine.Incarnation]
}

func (g *Guest) moment() unhandled.Moment {
	m := unhandled.Moment{At: g.kernel.Now()}
	switch {
	case g.stopped || g.restarting != nil || g.endsOnRequest(Exit{}):
		m.After = g.request()
	case g.host.diskFailed():
		m.After = recorded.DiskFailed
	}
	return m
}

// readExceptions reports whether the line was a declaration of one.
func (g *Guest) readExceptions(line string, isError bool) bool {
	if g.unhandled().Declare(line, g.moment) {
		return true
	}
	if g.watchesBackground() {
		g.unhandled().Read(line, isError, g.moment, g.exceptions.printer)
	}
	return false
}

// noteReported takes a failure that the history gets in another way.
func (g *Guest) noteReported(f history.ProcessFailure) {
	g.unhandled().Reported(f.Message)
	if f.Test != nil {
		g.unhandled().Reported(f.Test.Message)
	}
}

// unhandledCrashes returns the first of each kind among all incarnations.
func (g *Guest) unhandledCrashes() (all []recorded.ProvokedCrash) {
	if !g.runsUsersCode() {
		return nil
	}
	for _, list := range g.exceptions.lists {
		for _, e := range list.All() {
			c := e.Crash(g.Number())
			isSame := func(old recorded.ProvokedCrash) bool { return old.After == c.After && old.Failure == c.Failure }
			if len(all) < maxBackgroundCrashes && !slices.ContainsFunc(all, isSame) {
				all = append(all, c)
			}
		}
	}
	return all
}

package runchecks

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// outage is a server that does not work again before the run ends.
type outage struct {
	process int           // as in history.Op.Client
	since   clock.Instant // it has not worked since then
	// fact shows it: the first of the equal crashes that end the server's history, or else that it is not ready again.
	fact *history.Fact
}

// upFor is how long an incarnation that does not crash must last to show that the server has got over its earlier crashes.
const upFor = 3 * time.Second

// outages returns the servers that are lost, the earliest first.
func (roles Roles) outages(log *history.Log) (all []outage) {
	for process := -1; roles[process] != ""; process-- {
		if o := roles.outageOf(log, process); o.fact != nil {
			all = append(all, o)
		}
	}
	sorting.Stable(all, func(a, b outage) int { return cmp.Compare(a.since, b.since) })
	return all
}

// outageOf returns an outage without a fact if the server is not lost. One crash proves nothing: a restart may be due.
func (roles Roles) outageOf(log *history.Log, process int) outage {
	o, crashes := outage{process: process}, 0
	started := clock.Never // of an incarnation that runs
	var notReady *history.Fact
	survives := func(until clock.Instant) {
		if started != clock.Never && (until.Sub(started) > upFor || o.since == 0) {
			o.since, o.fact, crashes = until, nil, 0
		}
		started = clock.Never
	}
	for i := range log.Facts {
		switch f := &log.Facts[i]; {
		case f.Client != process && f.Server != -process:
		case f.Kind == history.Started:
			started = f.At
		case f.Kind == history.Stopped:
			survives(f.At)
		case f.Kind == factkind.NotReadyAgain:
			notReady = f
		case isCrash(f):
			if o.fact == nil || !roles.sameCrash(o.fact, f) {
				survives(f.At)
				o.fact, crashes = f, 0
			}
			started, crashes = clock.Never, crashes+1
		}
	}
	if o.fact != nil && (notReady != nil && notReady.Cause == history.Exited || o.fact.Guest.Failure.KeepsExiting) {
		return o
	}
	if crashes < 2 || started != clock.Never && log.End.At.Sub(started) > upFor {
		o.fact = notReady
	}
	return o
}

func isCrash(f *history.Fact) bool {
	return f.Kind == history.ProcessFailed && f.Guest.Failure.Kind == history.Crashed
}

// sameCrash reports whether two crashes have one signature.
func (roles Roles) sameCrash(a, b *history.Fact) bool {
	shape := func(f *history.Fact) string {
		x := f.Guest.Failure
		return roles.crashShape(cmp.Or(x.Exception, x.Exit)+" in "+x.Place, f)
	}
	return shape(a) == shape(b)
}

// Uses reports whether a process uses a server, directly or through others. Both are numbered as in history.Op.Client.
func Uses(log *history.Log, process, server int) bool {
	reached := []int{process}
	for i := 0; i < len(reached); i++ {
		for _, n := range log.End.Uses[reached[i]] {
			if next := history.ServerAsClient(n); !slices.Contains(reached, next) {
				reached = append(reached, next)
			}
		}
	}
	return slices.Contains(reached[1:], server)
}

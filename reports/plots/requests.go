package plots

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// The levels of operations, from the best measure of a service to the worst.
const (
	requestLevel = iota // on the wire, of a workload, or of a kind that a user has defined
	libraryLevel
	recipeLevel
	probeLevel // the probe is client 0, and begins only after the faults
	noLevel
)

func levelOf(op *history.Op) int {
	switch op.Kind {
	case history.Note, history.Event, history.Lost, history.Phantom, history.Observation, history.Release:
		return noLevel
	case history.Call:
		if op.Client == 0 {
			return noLevel
		}
		return libraryLevel
	case history.Recipe, history.Acquire, history.EffectRead, history.EffectWrite:
		return recipeLevel
	case history.Probe:
		return probeLevel
	}
	if op.Client == 0 {
		return probeLevel
	}
	return requestLevel
}

// requestsOf returns the operations of the best level that a history has. One call of a recipe may be recorded at
// several levels, and must count once.
func requestsOf(ops []history.Op) []*history.Op {
	var levels [noLevel + 1][]*history.Op
	for i := range ops {
		level := levelOf(&ops[i])
		levels[level] = append(levels[level], &ops[i])
	}
	best := slices.IndexFunc(levels[:noLevel], func(l []*history.Op) bool { return len(l) > 0 })
	return levels[max(best, 0)]
}

// lastActivity returns when a request last began or ended, in seconds.
func lastActivity(requests []*history.Op) (last float64) {
	for _, op := range requests {
		last = max(last, seconds(op.CallAt), seconds(op.ReturnAt))
	}
	return last
}

// The ways in which a request ends, as indexes of bySeries.
const (
	endedOK = iota
	endedInError
	endedUnknown
	neverEnded
)

func endingOf(op *history.Op) int {
	switch {
	case op.Return == 0:
		return neverEnded
	case op.Status == history.Unknown:
		return endedUnknown
	case op.Status == history.Fail || op.Code != 0:
		return endedInError
	}
	return endedOK
}

// bySeries returns a series for each ending. An empty one has no name, and keeps its place so that colors do not shift.
func bySeries(points [neverEnded + 1][]Point, line bool) []Series {
	all := make([]Series, len(points))
	for i, name := range []string{"ok", "error", "outcome unknown", "never answered"} {
		if len(points[i]) > 0 {
			all[i] = Series{Name: name, Points: points[i], Line: line}
		}
	}
	return all
}

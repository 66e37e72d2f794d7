package plots

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// Limits that keep a drawing readable and its file small.
const (
	maxMarks = 5000
	maxRows  = 40
)

// mark is one thing drawn: an interval, or an instant if from equals to.
type mark struct {
	kind     kind
	row      int
	from, to clock.Instant
	name     string // of the lock or election
}

// chart is what a timeline shows.
type chart struct {
	rows       []string
	rowOf      map[actor.Actor]int
	hiddenRows int
	end        clock.Instant // of the run
	axis       timeAxis
	faults     []faultBar
	marks      []mark
	calls      []peerCall
	locks      []lockLane // each has one of the last rows
	found      [kinds]int // marks of each kind before thinning
	kept       [kinds]int
}

func seconds(i clock.Instant) float64 { return float64(i) / 1e9 }

func logOf(o *outcome.Outcome) *history.Log { return cmp.Or(o.History, &history.Log{}) }

func collect(o *outcome.Outcome, model *travel.Model, v violation) *chart {
	c, log := &chart{end: lastInstant(o)}, logOf(o)
	c.faults = faultsOf(log, c.end)
	c.axis = axisAround(c.instantsToShow(log, v), seconds(c.end))
	c.assignRows(log, model.Hosts)
	c.addLockLanes(log, v)
	labels := textStyle(plainText).Width("faults")
	for _, name := range c.rows {
		labels = max(labels, textStyle(plainText).Width(name))
	}
	c.axis.spread(edge+labels+6, width-edge)
	b := builder{c}
	b.bars(model.Bars)
	b.expiries(log)
	b.requests(log.Ops)
	b.instants(log.Ops)
	b.calls(log)
	c.thin()
	c.calls = slices.DeleteFunc(v.calls, func(x peerCall) bool { return !c.axis.shows(seconds(x.at), seconds(x.at)) })
	c.found[call], c.kept[call] = len(c.calls), len(c.calls)
	return c
}

// instantsToShow returns those of the violation. Without one, they are the start, the last request, the faults, and
// the first seconds after each, in which the system recovers.
func (c *chart) instantsToShow(log *history.Log, v violation) []float64 {
	end, all := seconds(c.end), slices.Clone(v.instants)
	if len(all) == 0 {
		active := cmp.Or(lastActivity(requestsOf(log.Ops)), end)
		all = []float64{0, min(longWait, active), active}
		for _, f := range c.faults {
			all = append(all, f.from, f.to, f.to+longWait/4)
		}
	}
	for i := range all {
		all[i] = min(max(all[i], 0), end)
	}
	return all
}

// assignRows gives a row to each of the hosts that is a process.
func (c *chart) assignRows(log *history.Log, hosts []actor.Actor) {
	all := slices.DeleteFunc(slices.Clone(hosts), func(a actor.Actor) bool { return !a.IsProcess() })
	shown := all[:min(len(all), maxRows)]
	c.hiddenRows = len(all) - len(shown)
	c.rowOf = map[actor.Actor]int{}
	versions := actor.Versions(log)
	for i, a := range shown {
		c.rowOf[a] = i
		c.rows = append(c.rows, shownUpTo(shownUpTo(a.NameIn(log), 24)+actor.VersionsText(versions[a]), 64))
	}
}

// lastInstant is the end of the run, never zero.
func lastInstant(o *outcome.Outcome) clock.Instant {
	end := max(clock.Instant(0), finite(clock.Instant(o.VirtualNS)))
	if o.History != nil {
		for i := range o.History.Ops {
			end = max(end, finite(o.History.Ops[i].CallAt), finite(o.History.Ops[i].ReturnAt))
		}
		for i := range o.History.Facts {
			end = max(end, finite(o.History.Facts[i].At))
		}
	}
	if end == 0 {
		return clock.Instant(time.Second)
	}
	return end
}

// finite maps clock.Never to the start: it says nothing about where the run ended.
func finite(i clock.Instant) clock.Instant {
	if i == clock.Never {
		return 0
	}
	return i
}

// thin drops marks, evenly over time and the least telling kinds first, until maxMarks
// are left.
func (c *chart) thin() {
	var byKind [kinds][]mark
	for _, m := range c.marks {
		byKind[m.kind] = append(byKind[m.kind], m)
	}
	c.marks = nil
	for k := kind(kinds - 1); ; k-- {
		kept := evenly(byKind[k], maxMarks-len(c.marks))
		c.found[k], c.kept[k] = len(byKind[k]), len(kept)
		c.marks = append(c.marks, kept...)
		if k == 0 {
			return
		}
	}
}

func evenly(marks []mark, n int) []mark {
	if len(marks) <= n {
		return marks
	}
	kept := make([]mark, n)
	for i := range kept {
		kept[i] = marks[i*len(marks)/n]
	}
	return kept
}

package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

const (
	// shownDelays is for a plan that was not shrunk, and may have hundreds.
	shownDelays      = 3
	shownOvertakings = 4
)

// delays returns the last delays of slow threads before the violation.
func (n *narrator) delays() (events []event) {
	all := slices.DeleteFunc(held.DelaysOf(n.log), func(f *history.Fact) bool { return f.Seq > n.to })
	for _, f := range all[max(0, len(all)-shownDelays):] {
		d := f.Guest.Delay
		e := event{pos: f.Seq, rank: course, Step: Step{At: f.At, Who: "fault", Actor: actor.Actor{Kind: actor.Faults}, Fault: true, Nth: 1}}
		e.Text = fmt.Sprintf("begins: %s of %s waits %v %s (slowthread)", delayedName(d.Thread), n.log.HostName(d.Process), d.For, momentText(d.Thread))
		var lines []string
		if len(d.Thread.Lines) > 0 {
			lines = append(lines, "at "+callsText(d.Thread.Lines))
		}
		if len(all) > shownDelays {
			e.rank, e.Remark = context, fmt.Sprintf("one of %d delays", len(all))
		} else {
			lines = append(lines, overtakingLines(n.log.Annotations, f)...)
		}
		e.Block = strings.Join(lines, "\n")
		events = append(events, e)
	}
	return events
}

func (f Finding) hasFewDelays() bool {
	if f.Outcome == nil || f.Outcome.History == nil {
		return false
	}
	delays := len(held.DelaysOf(f.Outcome.History))
	return 0 < delays && delays <= shownDelays
}

func delayedName(t recorded.Thread) string {
	if t.Name == "" {
		return "a goroutine"
	}
	return "thread " + name(t.Name)
}

func momentText(t recorded.Thread) string {
	if t.Action == recorded.Woken || t.Action == recorded.Waking {
		return "after it " + threadActionText(t)
	}
	return "before it " + threadActionText(t)
}

var threadActions = map[recorded.Action]string{
	recorded.Reads: "reads", recorded.Writes: "writes", recorded.Calls: "calls", recorded.Enters: "enters a monitor",
	recorded.Synchronizes: "uses a mutex or a channel", recorded.Woken: "is woken", recorded.Waking: "signals or sends",
}

func threadActionText(t recorded.Thread) string {
	switch text := threadActions[t.Action]; {
	case t.Subject == "":
		return text
	case t.Action == recorded.Woken || t.Action == recorded.Waking:
		return text + " in " + name(t.Subject)
	default:
		return text + " " + name(t.Subject)
	}
}

// overtakingLines tells the points that other threads passed during a delay, and that are most likely the other half of its race.
func overtakingLines(a *recorded.Annotations, delay *history.Fact) (lines []string) {
	var all []*recorded.Overtaking
	for i := 0; a != nil && i < len(a.Overtakings); i++ {
		if o := &a.Overtakings[i]; o.Delay == delay.Seq {
			all = append(all, o)
		}
	}
	ranked, late := slices.Clone(all), delay.Guest.Delay.Thread
	sorting.Stable(ranked, func(x, y *recorded.Overtaking) int { return slices.Compare(closeness(y, late), closeness(x, late)) })
	var chosen []*recorded.Overtaking
	for _, o := range ranked {
		isAlike := func(c *recorded.Overtaking) bool {
			return c.Thread.Name == o.Thread.Name && ownLine(c.Thread) == ownLine(o.Thread)
		}
		if len(chosen) < shownOvertakings && !slices.ContainsFunc(chosen, isAlike) {
			chosen = append(chosen, o)
		}
	}
	for _, o := range all {
		if t := o.Thread; slices.Contains(chosen, o) {
			lines = append(lines, strings.TrimSuffix("meanwhile "+delayedName(t)+" "+threadActionText(t)+" at "+callsText(t.Lines), " at "))
		}
	}
	return lines
}

func ownLine(t recorded.Thread) recorded.Line { return cmp.Or(t.Lines...) }

// closeness prefers a point in a class of the late thread's calls, then one that uses the same field or class, then the user's code.
func closeness(o *recorded.Overtaking, late recorded.Thread) []int {
	first := func(dotted string) string {
		part, _, _ := strings.Cut(dotted, ".")
		return part
	}
	shared := 0
	if slices.ContainsFunc(late.Lines, func(l recorded.Line) bool { return l.File == ownLine(o.Thread).File }) || first(late.Subject) == first(ownLine(o.Thread).Function) {
		shared++
		if first(o.Thread.Subject) == first(late.Subject) {
			shared++
		}
	}
	return []int{shared, o.Weight}
}

package aim

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Activity is what the clients did in a run without faults. Its times count like those of faults.
type Activity struct {
	// Step is the time that an entry of Occasion.Counts covers.
	Step clock.Span `json:"step"`
	// Duration is that of the run's time for faults.
	Duration  clock.Span `json:"duration"`
	Occasions []Occasion `json:"occasions,omitempty"`
	// Ended says when the program of a client ended for good, if it did so in the time for faults.
	Ended map[int]clock.Span `json:"ended,omitempty"`
}

// Occasion is an event that a fault can wait for: an acquisition, a read of a resource, or a request of one class.
type Occasion struct {
	Event string `json:"event"`
	// Class and Number are the two values of fault.Clause.Request that select a class of requests.
	Class  string `json:"class,omitempty"`
	Number string `json:"number,omitempty"`
	Writes bool   `json:"writes,omitempty"`
	// Clients are those that had the event.
	Clients []int `json:"clients"`
	// Counts says how often it happened in each step of the run. The last entry is not 0.
	Counts []int `json:"counts"`
}

// Add adds an occasion that happened at these times, unless all are after the time for faults.
func (a *Activity) Add(o Occasion, times []clock.Span) {
	for _, at := range times {
		if at >= a.Duration {
			continue
		}
		step := a.stepOf(at)
		if missing := step + 1 - len(o.Counts); missing > 0 {
			o.Counts = append(o.Counts, make([]int, missing)...)
		}
		o.Counts[step]++
	}
	if len(o.Counts) > 0 {
		a.Occasions = append(a.Occasions, o)
	}
}

// Has reports whether any client had an event.
func (a *Activity) Has(event string) bool {
	return slices.ContainsFunc(a.Occasions, func(o Occasion) bool { return o.Event == event })
}

// SteadyWrite draws a class of writes that a client keeps sending, each as likely as the others. It returns "" if there is none.
func (a *Activity) SteadyWrite(client int, key rng.Key) string {
	var classes []string
	for _, o := range a.Occasions {
		if o.Writes && slices.Contains(o.Clients, client) && a.isSteady(o, window{0, a.Duration}) {
			classes = append(classes, o.Class)
		}
	}
	if classes == nil {
		return ""
	}
	return rng.Pick(key, classes...)
}

func (a *Activity) stepOf(at clock.Span) int { return int(max(0, at) / a.Step) }

// count returns how often an occasion happened in the steps that begin in a window, and in how many of those steps.
func (a *Activity) count(o Occasion, in window) (times, steps int) {
	for step, n := range o.Counts {
		if at := clock.Span(step) * a.Step; in.from <= at && at < in.until && n > 0 {
			times, steps = times+n, steps+1
		}
	}
	return times, steps
}

// window is the time in which a fault may wait for its trigger.
type window struct{ from, until clock.Span }

// steadySteps is in how many steps an occasion must happen to be likely to come under other faults too, which stop clients for seconds.
const steadySteps = 4

func (a *Activity) isSteady(o Occasion, in window) bool {
	_, steps := a.count(o, in)
	return steps >= steadySteps
}

// isOfStart reports whether an occasion happened only in the step in which the programs began to work.
func (a *Activity) isOfStart(o Occasion) bool {
	earlier := func(other Occasion) bool {
		return slices.Max(other.Counts[:min(len(other.Counts), len(o.Counts)-1)]) > 0
	}
	return len(o.Counts) == 1 || !slices.ContainsFunc(a.Occasions, earlier)
}

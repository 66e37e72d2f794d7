package zootest

import (
	"cmp"
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// dropped has the properties that were made during the current run of this worker. It is nil until the worker serves.
var dropped atomic.Pointer[[]properties.Property]

// noteIfDropped keeps a property that comes too late to be an option of the hunt. It takes no lock, which a paused program
// could hold for ever.
func noteIfDropped(p properties.Property) {
	for {
		old := dropped.Load()
		if old == nil || slices.ContainsFunc(*old, func(q properties.Property) bool { return q.Name == p.Name }) {
			return
		}
		if more := append(slices.Clip(*old), p); dropped.CompareAndSwap(old, &more) {
			return
		}
	}
}

// takeDropped returns those of the run that has ended, sorted, and begins the list of the next.
func takeDropped() []properties.Property {
	all := dropped.Swap(new([]properties.Property))
	if all == nil {
		return nil
	}
	return slices.SortedFunc(slices.Values(*all), func(a, b properties.Property) int { return cmp.Compare(a.Name, b.Name) })
}

// warnOfPrograms adds those warnings to the end of a run.
func (a *assertions) warnOfPrograms(end *history.End) {
	for _, p := range takeDropped() {
		end.Warnings = append(end.Warnings, history.Warning{
			Kind: warnings.PropertyUntested, Subject: p.Name,
			Message: fmt.Sprintf("%s %q: tested nothing, because a program has made this option, and the hunt never got it", p.Kind, p.Name),
			Remedy:  "pass it to Hunt, after the program; a program states its own conditions with p.Eventually and t.Error",
		})
	}
	if a.takeSkip() {
		message, _ := describeLog(a.readLog())
		end.Warnings = append(end.Warnings, history.Warning{
			Kind: warnings.ProgramSkipped, Message: "a program has skipped the test: " + cmp.Or(message, "it has called t.SkipNow"),
			Remedy: "call t.Skip before the hunt; in a program it ends one goroutine, whose checks are then not made",
		})
	}
}

// skipIfAsked skips a test without findings if a program has asked for that. All its seeds have run, so that hides nothing.
func (h *goTest) skipIfAsked(s hunt.Summary) {
	h.t.Helper()
	if i := slices.IndexFunc(s.Warnings, func(w reports.Warning) bool { return w.Kind == warnings.ProgramSkipped }); i >= 0 && !h.t.Failed() {
		h.t.Skip("zootest: " + printable.Line(s.Warnings[i].Message))
	}
}

package zootest

import (
	"runtime"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// stopBefore runs a plan in this very process, up to an event, and stops there: in the debugger that this process has, or else
// with the stack of everybody who is in the simulated world. Virtual time stands still for as long as somebody looks.
func (h *goTest) stopBefore(event string) {
	h.t.Helper()
	n, err := strconv.ParseUint(event, 10, 64)
	refuse(h.t, "break", err)
	if n < 2 {
		h.t.Fatal("zootest: -zoobreak.break: there is nothing before event 1; name a later one")
	}
	plan := h.planToLookAt()
	if h.settings.Processes {
		h.t.Fatal("zootest: -zoobreak.break cannot stop this plan, because its clients are processes: " +
			"read the report's timeline, or move the plan away and let zoobreak test find the bug again")
	}
	var stacks string
	out, _ := scenarios.Run(h.scenario, plan, scenarios.Options{Until: n - 1, Trace: true, Judged: func(*outcome.Outcome) {
		if guest.Traced() {
			runtime.Breakpoint() // the event comes next: look at the other goroutines
		}
		stacks = inhabitants()
	}})
	last := out.Trace[max(0, len(out.Trace)-5):]
	if out.Events < n-1 {
		h.t.Fatalf("zootest: -zoobreak.break: the run has only %d events", out.Events)
	}
	h.t.Logf("before event %d, after\n%s\n\n%s", n, printable.Lines(strings.Join(last, "\n")), stacks)
}

// planToLookAt is the one that is given, or that of the seed that is.
func (h *goTest) planToLookAt() *scenarios.Plan {
	h.t.Helper()
	if x := inlineFor(h.t.Name()); x != nil {
		refuse(h.t, "break", h.scenario.Admit(x.repro.Plan))
		return x.repro.Plan
	}
	if *planFlag != "" {
		r, err := hunt.LoadRepro(givenPlan())
		if err == nil {
			err = h.scenario.Admit(r.Plan)
		}
		refuse(h.t, "plan", err)
		return r.Plan
	}
	if *seedFlag == "" {
		h.t.Fatal("zootest: -zoobreak.break needs -zoobreak.plan or -zoobreak.seed: an event number refers to one run")
	}
	return h.planOfSeed()
}

// inhabitants are the stacks of the goroutines of programs under test.
func inhabitants() string {
	b := make([]byte, 4<<20)
	var all []string
	for _, stack := range strings.Split(string(b[:runtime.Stack(b, true)]), "\n\n") {
		first, _, _ := strings.Cut(stack, "\n")
		if strings.Contains(first, "synctest bubble") && !strings.Contains(stack, "scenarios.Run") {
			all = append(all, stack)
		}
	}
	return strings.Join(all, "\n\n")
}

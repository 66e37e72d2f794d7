package zootest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// stopBefore runs a plan up to an event, and stops there: in the debugger that this process has, or else with the stacks of all
// programs. Virtual time does not advance while the run is stopped.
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
			"read the report's timeline, or find the bug again with -zoobreak.processes=false")
	}
	run := h.runUntil
	if h.copy != "" {
		run = h.runInCopy
	}
	text, err := run(breakpoint{plan.JSON(), n})
	refuse(h.t, "break", err)
	h.t.Log(text)
}

// breakpoint is a request to stop before an event of a plan.
type breakpoint struct {
	Plan  json.RawMessage
	Event uint64
}

// runInCopy gives a worker a file with the breakpoint, which that replaces by the result.
func (h *goTest) runInCopy(b breakpoint) (string, error) {
	a := h.assignment
	a.Break = filepath.Join(h.t.TempDir(), "breakpoint")
	request, _ := json.Marshal(b) // the plan is JSON
	if err := os.WriteFile(a.Break, request, 0o600); err != nil {
		return "", err
	}
	ended := h.pool.RunIdle(a.variable())
	result, err := os.ReadFile(a.Break)
	if ended != nil && !bytes.Equal(result, request) {
		return "", errors.New(string(result))
	}
	return string(result), cmp.Or(ended, err)
}

// serveBreakpoint is the other side of runInCopy. It does not return.
func (h *goTest) serveBreakpoint() {
	var b breakpoint
	request, err := os.ReadFile(assigned.Break)
	if cmp.Or(err, json.Unmarshal(request, &b)) != nil {
		os.Exit(1)
	}
	text, err := h.runUntil(b)
	if err != nil {
		text = err.Error()
	}
	if cmp.Or(err, os.WriteFile(assigned.Break, []byte(text), 0o600)) != nil {
		os.Exit(1)
	}
	os.Exit(0)
}

// refuseDebugger is for a debugger that is attached to the stock binary, in which no run happens.
func (blueprint) refuseDebugger(t *testing.T) {
	t.Helper()
	if *breakFlag != "" && !guest.Exact && guest.Traced() && os.Getenv(self.TierEnv) == "" {
		t.Fatal(`zootest: -zoobreak.break: to stop in a debugger, start that in a shell that has run: eval "$(zoobreak env)"`)
	}
}

// runUntil makes the run in this very process.
func (h *goTest) runUntil(b breakpoint) (string, error) {
	plan, err := scenarios.ParsePlan(b.Plan)
	if err != nil {
		return "", err
	}
	n, stacks := b.Event, ""
	out, _ := scenarios.Run(h.scenario, plan, scenarios.Options{Until: n - 1, Trace: true, Judged: func(*outcome.Outcome) {
		if guest.Traced() {
			runtime.Breakpoint() // the event comes next: look at the other goroutines
		}
		stacks = inhabitants()
	}})
	last := out.Trace[max(0, len(out.Trace)-5):]
	if out.Events < n-1 {
		return "", fmt.Errorf("the run has only %d events", out.Events)
	}
	return fmt.Sprintf("before event %d, after\n%s\n\n%s", n, printable.Lines(strings.Join(last, "\n")), stacks), nil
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

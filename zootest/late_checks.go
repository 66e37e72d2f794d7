package zootest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/sim/exact/layer"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
	"github.com/zoobreak/zoobreak/zootest/internal/offline"
)

// Runs change only their worker's copy of a variable, so a check after Hunt passes blindly in the test's own process. Therefore a
// worker whose runs have changed one lets Hunt return, cut off from the machine. A check that fails there has no plan, and has
// seen many runs at once, so it leaves the test without a verdict.

// teardownPatience is less than the time that a pool gives a worker to end.
const teardownPatience = 4 * time.Second

// The name of the control's result, and the content of a result whose worker has not come to its end.
const controlResult, unfinished = "control", "it does not come to its end"

// resumeTest prepares a worker for the code after Hunt, and reports whether that is to run. The worker ends when the test does.
func resumeTest(hasChanged bool) bool {
	if assigned.LateChecks == "" || !layer.IsActive() || !hasChanged && !assigned.Control {
		return false
	}
	result := filepath.Join(assigned.LateChecks, controlResult)
	if !assigned.Control {
		result = filepath.Join(assigned.LateChecks, fmt.Sprint(os.Getpid()))
	}
	if os.WriteFile(result, []byte(unfinished), 0o600) != nil {
		return false
	}
	time.AfterFunc(teardownPatience, func() { os.Exit(0) })
	gotest.Resume(func(failed bool, log string) {
		if failed {
			os.WriteFile(result, []byte(log), 0o600)
		} else {
			os.Remove(result)
		}
		os.Exit(0)
	})
	hideRuns()
	offline.Seal()
	layer.Keep(assigned.LateChecks)
	layer.Resume()
	return true
}

var loggedPlace = regexp.MustCompile(`(?m)^\s+\S+\.go:\d+: `)

// warnOfLateChecks ends the workers, and quotes a check that has failed in one of them because of its runs.
func (h *goTest) warnOfLateChecks() {
	h.pool.EndWorkers()
	results, _ := os.ReadDir(h.assignment.LateChecks) // a test on the stock runtime has none
	if len(results) == 0 {
		return
	}
	control := h.assignment
	control.Control, control.InputLog = true, h.nextInputLog()
	_ = h.pool.RunIdle(control.variable()) // its result says how far it has come
	usual, err := os.ReadFile(filepath.Join(control.LateChecks, controlResult))
	for _, result := range results {
		log, _ := os.ReadFile(filepath.Join(control.LateChecks, result.Name()))
		if err == nil && failsAlike(string(log), string(usual)) {
			continue
		}
		quote := strings.Join(strings.Fields(string(log)), " ")
		h.warn(reports.Warning{Warning: history.Warning{
			Kind: warnings.VariableNotShared, Subject: "after Hunt",
			Message: fmt.Sprintf("the code after Hunt fails on what the runs have changed, which this process does not see: %.400s", quote),
			Remedy:  "assert inside the program, or in a t.Cleanup that it registers",
		}})
		return
	}
}

// failsAlike reports whether a failure has no line that the control lacks. Such a failure comes from being cut off, or the test's
// own process has it too.
func failsAlike(log, control string) bool {
	if log == unfinished {
		return control == unfinished
	}
	usual := loggedPlace.FindAllString(control, -1)
	return !slices.ContainsFunc(loggedPlace.FindAllString(log, -1), func(place string) bool { return !slices.Contains(usual, place) })
}

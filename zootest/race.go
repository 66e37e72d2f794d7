package zootest

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// raceRule is broken by a run in which the race detector reports a race.
const raceRule = "data-race"

// raceLogEnv gives a worker the log_path of its race detector, which appends the process id.
const raceLogEnv = "ZOOBREAK_RACE_LOG"

// logRaces makes the race detector of each worker write to a file: a process has no other way to read its own reports.
func (h *goTest) logRaces() {
	if buildSetting("-race") != "true" {
		return
	}
	dir := h.t.TempDir()
	h.t.Cleanup(func() { h.warnOfLateRace(dir) })
	log := filepath.Join(dir, "race")
	options := fmt.Sprintf(`GORACE=%s halt_on_error=0 atexit_sleep_ms=0 log_path="%s"`, os.Getenv("GORACE"), log)
	h.raceVariables = []string{options, raceLogEnv + "=" + log}
}

// warnOfLateRace prints a report that no run has claimed. It is no finding, because killed processes run again while a
// world is taken down.
func (h *goTest) warnOfLateRace(dir string) {
	logs, _ := os.ReadDir(dir)
	for _, log := range logs {
		report, _ := os.ReadFile(filepath.Join(dir, log.Name()))
		f := raceFinding(string(report))
		accepts := func(pattern string) bool { return verdict.Pattern(pattern).Selects(*f) }
		if f != nil && !h.t.Failed() && !h.expects(*f) && !slices.ContainsFunc(h.test.Patterns(), accepts) {
			h.warnOfRace(f)
			return
		}
	}
}

func (h *goTest) warnOfRace(f *outcome.Finding) {
	w := regression.Warning(warnings.FailureInDoubt, f.Signature, "a data race outside the checked part of a run: %s", f.Message)
	if len(h.test.Shown(w)) == 0 {
		return
	}
	h.warn(w)
	fmt.Println(printable.Lines(f.Detail))
	if h.settings.Strict {
		h.t.Error("zootest: the test is strict, and that race may be a bug")
	}
}

// raceLog returns the file of this worker's race detector, or "" without one.
func raceLog() string {
	if log := os.Getenv(raceLogEnv); log != "" {
		return fmt.Sprintf("%s.%d", log, os.Getpid())
	}
	return ""
}

// The parts of the detector's report.
var (
	raceAccess = regexp.MustCompile(`^(?:Previous )?(.*) at 0x[0-9a-f]+ by `)
	raceFrame  = regexp.MustCompile(`(?m)^  (\S.*)\(\)\n +(.*):(\d+)`)
)

// raceFinding returns the first race of the detector's log, without the simulator's frames, or nil if there is none.
func raceFinding(log string) *outcome.Finding {
	_, report, found := strings.Cut(log, "WARNING: DATA RACE\n")
	if !found {
		return nil
	}
	report, _, _ = strings.Cut(report, "\n==================")
	var detail strings.Builder
	var accesses, functions []string
	for block := range strings.SplitSeq(report, "\n\n") {
		heading, _, _ := strings.Cut(block, "\n")
		access, frames := raceAccess.FindStringSubmatch(heading), raceFrames(block)
		if slices.ContainsFunc(frames, frame.ofUser) {
			frames = slices.DeleteFunc(frames, func(f frame) bool { return inSimulator(f.file) })
		} else if access == nil { // the simulator started this goroutine
			continue
		}
		detail.WriteString(heading + "\n")
		for _, f := range frames {
			fmt.Fprintf(&detail, "  %s()\n      %s:%s\n", f.function, f.file, f.line)
		}
		if access != nil && len(frames) > 0 {
			f := frames[max(0, slices.IndexFunc(frames, frame.ofUser))]
			accesses = append(accesses, fmt.Sprintf("the %s at %s:%s", strings.ToLower(access[1]), path.Base(f.file), f.line))
			functions = append(functions, path.Base(f.function))
		}
	}
	sorting.Values(functions) // which access comes first depends on the schedule
	return &outcome.Finding{
		Checker: "test", Rule: raceRule, Class: outcome.Bug,
		Signature: raceRule + ": in " + strings.Join(slices.Compact(functions), " and "),
		Message:   "nothing orders " + strings.Join(accesses, " and "),
		Quote:     "A program under test has no data race.",
		Detail:    detail.String(),
	}
}

func raceFrames(block string) (all []frame) {
	for _, m := range raceFrame.FindAllStringSubmatch(block, -1) {
		all = append(all, frame{function: m[1], file: m[2], line: m[3]})
	}
	return all
}

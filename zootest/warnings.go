package zootest

import (
	"fmt"
	"os"
	"testing"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/progress"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// warn prints the warnings that the test does not accept, because the log of a test that passes is shown under -v only.
func (h *goTest) warn(all ...reports.Warning) {
	if h.test == nil { // not all acceptances are known yet
		h.pending = append(h.pending, all...)
		return
	}
	for _, w := range h.test.Shown(all...) {
		showWarning(h.t, regression.WarningLines(w, h.settings.Verbose)...)
		if why := h.test.FailsOn(w); why != "" {
			h.t.Errorf("zootest: %s", why)
		}
	}
}

// warn is for what goes wrong before the test's options are known.
func warn(t *testing.T, kind history.WarningKind, message string) {
	showWarning(t, regression.Warning(kind, "", "%s", message).Lines()...)
}

// showWarning takes printable lines. Given a list of packages, the go command discards the output of those that pass, so under
// zoobreak test it goes past that command.
func showWarning(t *testing.T, lines ...string) {
	lines[0] = fmt.Sprintf("zootest: warning: %s: %s", printable.Line(t.Name()), lines[0])
	for _, line := range lines {
		if heldBack() {
			progress.Println(line)
		} else {
			fmt.Fprintln(os.Stdout, line)
		}
	}
}

// warnOfFile prints the likely mistakes in the scenario file, if the scenario comes from one.
func (h *goTest) warnOfFile() {
	if system := h.scenario.System; system != nil {
		for _, w := range system.Warnings {
			h.warn(regression.Warning(warnings.InputSuspect, "scenario file", "in the scenario file: %v", w))
		}
	}
}

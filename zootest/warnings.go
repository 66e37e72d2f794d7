package zootest

import (
	"fmt"
	"os"
	"testing"

	"github.com/zoobreak/zoobreak/internal/cli/progress"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// warnOfUnfired names the kinds of fault that the test has asked for, and that have tested nothing.
func (h *hunt) warnOfUnfired(s campaign.Summary) {
	for _, u := range verdict.FaultsOf(s.Results()).Unfired(h.kinds...) {
		if u.Asked || u.Vacuous {
			warn(h.t, u.String())
		}
	}
}

// warn prints, because the log of a test that passes is shown under -v only.
func warn(t *testing.T, line string) { showWarning(t, printable.Line(line)) }

// warnOfTest prints the warnings of a hunt, whatever its verdict.
func warnOfTest(t *testing.T, s campaign.Summary) {
	for _, w := range s.Warnings {
		if w.Runs == 0 {
			w.Scenario = "" // the first line names the test
		}
		showWarning(t, w.Lines()...)
	}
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
func (h *hunt) warnOfFile() {
	if system := h.scenario.System; system != nil {
		for _, w := range system.Warnings {
			warn(h.t, "in the scenario file: "+w.Error())
		}
	}
}

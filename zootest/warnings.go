package zootest

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/internal/cli/progress"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// warn prints, because the log of a test that passes is shown under -v only.
func warn(t *testing.T, line string) { showWarning(t, printable.Line(line)) }

func warnAll(t *testing.T, warnings []string) {
	for _, w := range warnings {
		showWarning(t, strings.Split(w, "\n")...)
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

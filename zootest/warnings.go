package zootest

import (
	"fmt"
	"os"
	"strings"
	"testing"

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
func warn(t *testing.T, line string) {
	printable.Fprintf(os.Stdout, "zootest: warning: %s: %s\n", t.Name(), line)
}

// warnOfTest prints the warnings of a hunt, whatever its verdict.
func warnOfTest(t *testing.T, s campaign.Summary) {
	for _, w := range s.Warnings {
		fmt.Fprintf(os.Stdout, "zootest: warning: %s: %s\n", printable.Line(t.Name()), strings.Join(w.Lines(), "\n"))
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

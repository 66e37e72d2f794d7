package zootest

import (
	"runtime"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/codecov"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// listedBranches is how many unreached error-handling branches a test logs.
const listedBranches = 100

// goRelease has built this test. It is a variable for the tests of this package.
var goRelease = runtime.Version()

// warnOfNoCoverage gives only a note for the flag -cover, which is meant for all tests of a build.
func (h *goTest) warnOfNoCoverage(runtime, remedy string) {
	w := warnings.ModeLost("cover", runtime, "the hunt reports no coverage, and coverage guides no search", remedy)
	if !h.settings.Cover {
		w.Kind = warnings.MachineLimit
	}
	h.warn(reports.Warning{Warning: w})
}

// codeTally returns nil unless the test was built with -cover.
func (h *goTest) codeTally() *codecov.Tally {
	h.t.Helper()
	wanted := h.settings.Cover || testing.CoverMode() != ""
	if h.settings.Processes && wanted {
		h.warnOfNoCoverage("clients that are processes", "measure it without the setting processes")
		return nil
	}
	if err := codecov.Supported(goRelease); err != nil && wanted {
		h.warnOfNoCoverage(goRelease, err.Error())
		return nil
	}
	if testing.CoverMode() == "" {
		if h.settings.Cover {
			h.t.Log("zootest: the coverage of a Go test needs go test -v -cover")
		}
		return nil
	}
	tally, err := h.newTally()
	if err != nil {
		h.t.Logf("zootest: this hunt has no code coverage: %s", printable.Line(err.Error()))
	}
	return tally
}

func (h *goTest) newTally() (*codecov.Tally, error) {
	if !codecov.Instrumented() {
		return nil, codecov.ErrNothingUnderTest
	}
	metadata, err := h.pool.CoverageMetadata()
	if err != nil {
		return nil, err
	}
	return codecov.NewTally(metadata, "")
}

// codeCoverage is the end of the log of a hunt that passed; it is empty without -cover.
func codeCoverage(code *reports.CodeCoverage) string {
	if code == nil {
		return ""
	}
	var b strings.Builder
	code.WriteText(&b, listedBranches)
	return "\nCode coverage of these runs:\n" + strings.TrimSuffix(b.String(), "\n")
}

package zootest

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// whyUndecided returns the limits of the simulator that have left runs undecided, or else the reason of one such run.
// Each line begins with a line break.
func whyUndecided(s campaign.Summary, reason string) string {
	if len(s.Undecided) == 0 {
		return printable.Sprintf("\nThe first: %s", reason)
	}
	var b strings.Builder
	for _, u := range s.Undecided {
		for _, line := range u.Lines() {
			printable.Fprintf(&b, "\n%s", line)
		}
	}
	return b.String()
}

// warnOfLimits gives the reasons of the undecided runs in a hunt that passes. It prints, because the log of a test that passes
// is shown under -v only.
func warnOfLimits(t *testing.T, s campaign.Summary, reason string) {
	if s.Unknown > 0 || len(s.Undecided) > 0 {
		warn(t, noVerdict(s))
		fmt.Fprintln(os.Stdout, strings.TrimPrefix(whyUndecided(s, reason), "\n"))
	}
}

func noVerdict(s campaign.Summary) string {
	if s.Runs == 1 && s.Unknown == 1 {
		return "the run has no verdict"
	}
	return fmt.Sprintf("%d of %s have no verdict", s.Unknown, countRuns(s.Runs))
}

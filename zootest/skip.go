package zootest

import (
	"os"
	"testing"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios"
)

// skipInTierA skips a test that only tier B can run. go test prints "ok" for a package whose tests were all skipped, so the
// reason also goes wherever it is seen without -v. With -zoobreak.exact the test fails instead.
func skipInTierA(t *testing.T, s *scenarios.Scenario, reason string) {
	t.Helper()
	demandExact(t, s)
	message := "NOTHING WAS TESTED: " + reason + ": run this test with zoobreak test"
	warn(t, warnings.ProgramSkipped, message)
	(&goTest{t: t, caller: userLine()}).annotate("warning", "zootest: test skipped", message)
	if file := os.Getenv("GITHUB_STEP_SUMMARY"); file != "" {
		if err := hunt.AppendLine(file, []byte(printable.Sprintf("\n    %s: %s\n", t.Name(), message))); err != nil {
			t.Logf("zootest: cannot write the job summary: %v", err)
		}
	}
	t.Skip("zootest: " + reason + ": run this test with zoobreak test")
}

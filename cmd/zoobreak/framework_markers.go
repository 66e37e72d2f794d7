package main

import (
	"strings"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
)

// A test's library runs inside the simulation, and tells the hunt about the test by declaring assertions with these names.
const endsEarlyMarker, warningMarker = "ends within 2 s, before most faults", "the library warns: "

// pytestWarningMarker is what the plugin for pytest declares.
const pytestWarningMarker = "pytest warns: "

// retryMarker precedes the text of a failure that the test's framework has not counted.
const retryMarker = "the test passes on a retry: "

// readMarkers turns them into warnings, and keeps a pass from listing them as the user's assertions.
func (t *frameworkTest) readMarkers(s hunt.Summary) {
	for _, a := range s.Declared.Assertions() {
		text, warns := strings.CutPrefix(a.Name, warningMarker)
		if !warns {
			text, warns = strings.CutPrefix(a.Name, pytestWarningMarker)
		}
		failure, isRetried := strings.CutPrefix(a.Name, retryMarker)
		switch {
		case isRetried:
			t.result.warn(warnings.PassesOnRetry, failure, "in %s, %s", count(a.True, "run"), failure)
		case warns:
			t.result.warn(warnings.TestDiffers, text, "%s", text)
		case a.Name != endsEarlyMarker:
			continue
		case 2*a.True > s.Runs*t.scenario.Clients:
			t.result.warn(warnings.PartlyTested, "", "%s %s; repeat its work for ten seconds or more", t.test.name, a.Name)
		}
		if s.Scope != nil {
			s.Scope.Forget(a)
		}
	}
}

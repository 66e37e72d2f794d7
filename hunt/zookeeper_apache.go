package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/apache"
)

// knownInRelease reports whether a finding is a known bug that the tested release has. Many runs show one, so it is
// reported without ending the hunt.
func knownInRelease(f outcome.Finding) bool { return f.Known != nil && !f.Known.Fixed }

// transient reports whether it also loses no data.
func transient(f outcome.Finding) bool { return knownInRelease(f) && apache.IsTransient(f.Signature) }

// allowForApache spends fewer runs on a finding on Apache's servers, where each takes seconds. A known bug is not shrunk.
func (t *Triager) allowForApache(f Found) {
	if f.Outcome == nil || !slices.ContainsFunc(f.Outcome.Checks, func(c outcome.Check) bool { return c.Name == apache.LogChecker }) {
		return
	}
	t.onApache = true
	if t.Runs = (t.Runs + 7) / 8; knownInRelease(f.Finding) {
		t.Runs = 0
	}
}

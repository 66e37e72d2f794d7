package zootest

import (
	"context"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/neighbors"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// Expect reverses a hunt, for known bugs in other people's code: the test passes if a run shows a finding that matches the pattern, as in
// Accept, and fails if none does, so that a fix is noticed. Other findings are ignored. The timeline is in the log (go test -v), and the report
// is where those of failures are. All assertions of a program have one signature. Expect implies FailOnKnownDefects.
func Expect(signature string) Option {
	return func(h *hunt) { h.expected, h.scenario.GuestChecks.Strict = signature, true }
}

// tries is how often a saved plan may miss what is expected before another is hunted. In tier A it does now and then, and
// often under the race detector, which shuffles goroutines.
const tries = 8

// demand looks for what is expected: in the saved plans first, because one run is enough then.
func (h *hunt) demand(ctx context.Context) {
	h.t.Helper()
	for _, file := range slices.Repeat(h.runnable(), tries) {
		switch x := h.examine(ctx, file, neighbors.IfDrifted); {
		case x.state == campaign.Unreadable:
			h.tell(x)
		case x.state == campaign.Fails && h.expects(x.found.Finding):
			h.tell(x)
			return
		}
	}
	h.search(ctx)
}

func (h *hunt) expects(f outcome.Finding) bool {
	return h.expected != "" && verdict.Pattern(h.expected).Selects(f)
}

// telling is the finding to tell of a run that has several.
func (h *hunt) telling(all []outcome.Finding) outcome.Finding {
	if i := slices.IndexFunc(all, h.expects); i >= 0 {
		return all[i]
	}
	return campaign.Telling(all)
}

// complain fails the test, unless the finding is the expected one.
func (h *hunt) complain(f outcome.Finding) func(format string, args ...any) {
	if h.expects(f) {
		return h.t.Logf
	}
	return h.t.Errorf
}

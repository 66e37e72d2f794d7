package zootest

import (
	"testing"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// onlyInTierB returns the warning about a part of a test that plain go test cannot run.
func onlyInTierB(subject, message string) history.Warning {
	return history.Warning{Kind: warnings.ToolchainLimit, Subject: subject, Message: message, Remedy: "run this test with zoobreak test"}
}

// refuse ends a test whose scenario cannot be admitted in this tier. It reads the settings only for their acceptances.
func (b blueprint) refuse(t *testing.T, w history.Warning) {
	t.Helper()
	adoptVariables()
	h := b.withOptions(t, b.scenario)
	x, err := settings.Request{From: settings.GoTest, Entries: sharedEntries()}.With(settings.Everything, h.entries...).Resolve(h.settings.Settings)
	if err != nil {
		t.Fatalf("zootest: %s", printable.Line(err.Error()))
	}
	h.settings = x
	dependOnVariables()
	demandExact(t, h.scenario)
	h.completeTest()
	h.refuse(w)
}

// refuse ends a test of which nothing can run. It is skipped only if it accepts the cause, because go test prints "ok" for that.
func (h *goTest) refuse(w history.Warning) {
	h.t.Helper()
	if why := h.test.Refusal(w); why != "" {
		h.t.Fatalf("zootest: %s", why)
	}
	h.t.Skipf("zootest: %s: %s", w.Message, w.Remedy)
}

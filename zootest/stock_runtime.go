package zootest

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// This file has what a test loses if there can be no deterministic copy of it.

func (r workerRuntime) whyStock() string { return printable.Line(r.noCopy.Error()) }

// notOnStockRuntime returns the warning about a part of a test that needs the copy.
func (r workerRuntime) notOnStockRuntime(subject, message string) history.Warning {
	return history.Warning{
		Kind: warnings.ToolchainLimit, Subject: subject, Message: message + ", because there is no deterministic copy of this test: " + r.whyStock(),
		Remedy: "remove that cause, or build the test with zoobreak test -c",
	}
}

// leavesOutKillsAndPauses reports whether the test has said that it needs neither.
func (h *goTest) leavesOutKillsAndPauses() bool {
	return h.settings.NoFaults || h.settings.Omits(settings.Kills) && h.settings.Omits(settings.Pauses)
}

// warnOfStockRuntime leaves a test without a verdict if its Go functions miss faults. One that has asked for the stock runtime
// only misses those that it has asked for too.
func (h *goTest) warnOfStockRuntime() {
	if h.noCopy == nil || !h.scenario.HasInProcessGuests() || h.settings.NoFaults {
		return
	}
	lost := slices.DeleteFunc(slices.Clone(h.lost.Modes), h.settings.Omits)
	if h.settings.Has(settings.Threads) {
		lost = append(lost, settings.Threads)
	}
	hasByDefault := !h.leavesOutKillsAndPauses() && (h.lost.Servers || scenarios.HasStrongSeeds(h.scenario))
	if len(lost) == 0 && hasByDefault && !errors.Is(h.noCopy, errStockAsked) {
		lost = []string{settings.Kills, settings.Pauses}
	}
	if names := strings.Join(lost, ", "); names != "" {
		h.warn(reports.Warning{Warning: h.notOnStockRuntime(names, "the test runs without "+names)})
	}
}

// refuseDisks ends a test whose Go functions need a simulated disk. It reads the settings only for their acceptances.
func (b blueprint) refuseDisks(t *testing.T) {
	t.Helper()
	roles := b.scenario.Roles
	if b.scenario.Service != nil {
		roles = slices.Concat(roles, b.scenario.Service.Roles)
	}
	if b.noCopy == nil || !slices.ContainsFunc(roles, func(r Role) bool { return r.Disk && r.Command == nil }) {
		return
	}
	h := b.withOptions(t, b.scenario)
	x, err := settings.Request{From: settings.GoTest, Entries: sharedEntries()}.With(settings.Everything, h.entries...).Resolve(h.settings.Settings)
	if err != nil {
		t.Fatalf("zootest: %s", printable.Line(err.Error()))
	}
	h.settings = x
	dependOnVariables()
	h.demandExact()
	h.completeTest()
	h.refuse(b.notOnStockRuntime("Disk", "no role can have a Disk"))
}

// refuse ends a test of which nothing can run. It is skipped only if it accepts the cause, because go test prints "ok" for that.
func (h *goTest) refuse(w history.Warning) {
	h.t.Helper()
	if why := h.test.Refusal(w); why != "" {
		h.t.Fatalf("zootest: %s", why)
	}
	h.t.Skipf("zootest: %s: %s", w.Message, w.Remedy)
}

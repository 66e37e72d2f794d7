package scenarios_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/wire"
)

// count counts the elements of which something is true.
func count[T any](all []T, is func(T) bool) int {
	return len(all) - len(slices.DeleteFunc(slices.Clone(all), is))
}

// Each of these scenarios passes, and has much of what it is about.
func TestScenariosStayWhereTheySay(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	facts := func(kind history.FactKind) func(*history.Log) int {
		return func(l *history.Log) int { return count(l.Facts, func(f history.Fact) bool { return f.Kind == kind }) }
	}
	ops := func(is func(history.Op) bool) func(*history.Log) int {
		return func(l *history.Log) int { return count(l.Ops, is) }
	}
	events := func(l *history.Log) int {
		return count(l.Frames, func(f history.Frame) bool {
			return f.Way == history.Got && wire.DecodeReplyHeader(wire.NewDecoder(f.Bytes)).Xid == wire.XidNotification
		})
	}
	about := map[string]struct {
		seen  func(*history.Log) int
		least int // in a run, on average
	}{
		"elections":       {facts(history.Established), 3},
		"syncs":           {facts(history.Synced), 7},
		"recovery":        {facts(history.Started), 9},
		"sessions":        {facts(history.SessionExpired), 2},
		"read-only":       {facts(history.ReadOnlyBegan), 2},
		"watches":         {ops(func(op history.Op) bool { return op.Kind == history.Call && strings.HasPrefix(op.Name, "exists") }), 100},
		"quotas":          {ops(func(op history.Op) bool { return op.Code == wire.QuotaExceeded }), 2},
		"deposed":         {facts(history.Established), 3},
		"damage":          {facts(history.Damaged), 1},
		"outages":         {facts(history.Started), 15},
		"rolling-restart": {ops(func(op history.Op) bool { return op.Path == "/zookeeper/config" }), 10},
		"reconnect-storm": {ops(func(op history.Op) bool { return op.Name == "connect" }), 60},
		"watch-herd":      {events, 100},
		"retry-storm":     {ops(func(op history.Op) bool { return op.Tries > 1 }), 5},
	}
	const seeds = 4
	for _, s := range slices.Concat(library.Phases(), library.Overloads(), []*scenarios.Scenario{library.Damage()}) {
		t.Run(s.Name, func(t *testing.T) {
			seen := 0
			for seed := range uint64(seeds) {
				out := mustRun(t, s, s.Draw(seed+1), scenarios.Options{History: true})
				require.Equal(t, outcome.Pass, out.Verdict, "%s %v", out.Reason, out.Findings())
				seen += about[s.Name].seen(out.History)
			}
			require.GreaterOrEqual(t, seen, seeds*about[s.Name].least)
		})
	}
}

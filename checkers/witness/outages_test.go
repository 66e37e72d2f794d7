package witness_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Client 1 calls at the second 2, and is told within five seconds that it is disconnected, or has its answer.
func TestWhoHearsNothingForLong(t *testing.T) {
	due := at(2).Add(5 * time.Second)
	fault := func(at clock.Instant, note string) func(*history.Log) {
		return func(l *history.Log) { l.Fact(history.Fact{At: at, Kind: history.FaultOn, Note: note}) }
	}
	says := func(at clock.Instant, kind history.Kind) func(*history.Log) {
		return func(l *history.Log) {
			l.Return(l.Call(at, history.Op{Client: 1, Kind: kind, Name: "session disconnected", Session: 1}), at, history.OK, nil)
		}
	}
	for name, c := range map[string]struct {
		then  func(l *history.Log)
		found bool
	}{
		"at once":                        {says(at(2), history.Event), false},
		"in time":                        {says(due, history.Event), false},
		"a moment later":                 {says(due+1, history.Event), true},
		"before it last heard something": {says(at(2)-1, history.Event), true},
		"never":                          {func(*history.Log) {}, true},
		"it stood still":                 {fault(due, "pause client 1"), false},
		"its clock stood still":          {fault(due, "clockfreeze client 1"), false},
		"its processor was slow":         {fault(due, "slowcpu client 1"), false},
		"it stood still then":            {fault(due+1, "pause client 1"), true},
		"it had stood still before": {func(l *history.Log) {
			fault(at(1), "pause client 1")(l)
			l.Fact(history.Fact{At: at(1), Kind: history.FaultOff, Note: "pause client 1"})
		}, true},
		"a slow link is no excuse":             {fault(due, "slowlink client 1"), true},
		"it only logs that it is disconnected": {says(at(3), history.Note), true},
	} {
		t.Run(name, func(t *testing.T) {
			l := happened(applied(tell(made), wrote(1, 1, 1, "create")), 1, "session connected", nil)
			connect := l.Call(at(1), history.Op{Client: 1, Kind: history.Wire, Name: "connect"})
			l.Return(connect, at(1), history.OK, func(op *history.Op) { op.Detail = &history.Detail{HeardAt: at(2)} })
			c.then(l)
			got := witness.New(witness.Config{Behind: 5 * time.Second}).Check(happened(l, 10, "session connected", nil))
			require.Empty(t, witness.New(witness.Config{Behind: 8 * time.Second}).Check(l).Findings, "the evidence ends when its time does")
			if !c.found {
				require.Empty(t, got.Findings)
				return
			}
			require.Len(t, got.Findings, 1)
			require.Equal(t, witness.OutageNoticed, got.Findings[0].Rule)
		})
	}
}

// Servers remove containers that have lost their last child, and nothing else.
func TestWhatServersNeedNotRemove(t *testing.T) {
	for name, c := range map[string]struct {
		calls []told
		mode  history.Mode
		found bool
	}{
		"a container that is empty again":   {[]told{made, {client: 1, op: "create", path: "/a/x", zxid: 2}, {client: 1, op: "delete", path: "/a/x", version: -1, zxid: 3}}, "container", true},
		"a container that was always empty": {[]told{made}, "container", false},
		"a node of another kind":            {[]told{made, {client: 1, op: "create", path: "/a/x", zxid: 2}, {client: 1, op: "delete", path: "/a/x", version: -1, zxid: 3}}, "persistent", false},
	} {
		t.Run(name, func(t *testing.T) {
			l := detailed(tell(c.calls...), 0, history.Detail{Mode: c.mode})
			applied(l, history.Fact{Kind: history.Healed, At: at(1)}, history.Fact{Kind: history.Established, At: at(1), Epoch: 1})
			for i, call := range c.calls {
				applied(l, wrote(call.zxid, 1, int32(i+1), call.op))
			}
			applied(l, history.Fact{Kind: history.Committed, At: at(60)})
			require.Equal(t, c.found, len(witness.New(witness.Config{Sweep: time.Second}).Check(l).Findings) == 1)
		})
	}
}

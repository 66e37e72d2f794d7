package races

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/factkind"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/kernel"
	"github.com/zoobreak/zoobreak/wire"
)

func TestWhichRequestsConflict(t *testing.T) {
	of := func(op wire.OpCode, path wire.Path) footprint { return footprintOf(op, path, 0) }
	sequential := func(path wire.Path) footprint { return footprintOf(wire.OpCreate, path, wire.FlagSequential) }
	for i, c := range []struct {
		a, b footprint
		want bool
	}{
		{of(wire.OpExists, "/d/a"), of(wire.OpDelete, "/d/a"), true},
		{of(wire.OpGetChildren2, "/d"), of(wire.OpCreate, "/d/a"), true},
		{of(wire.OpDelete, "/d"), of(wire.OpCreate, "/d/a"), true},
		{sequential("/d/a-"), sequential("/d/b-"), true},
		{of(wire.OpCreate, "/d/a"), of(wire.OpCreate, "/d/b"), false},
		{of(wire.OpGetChildren2, "/d"), of(wire.OpSetData, "/d/a"), false},
		{of(wire.OpGetData, "/d"), of(wire.OpExists, "/d"), false},
		{of(wire.OpGetData, "/d"), of(wire.OpCreate, "/d").refused(), false},
	} {
		assert.Equal(t, c.want, c.a.conflicts(c.b), i)
		assert.Equal(t, c.want, c.b.conflicts(c.a), i)
	}
}

// ledgerWorld has only what a hold of a read needs.
type ledgerWorld struct {
	World
	ledger fault.Ledger
}

func (w ledgerWorld) Ledger() fault.Ledger { return w.ledger }
func (ledgerWorld) ArmedAt() clock.Instant { return 0 }
func (ledgerWorld) ClientDid(int, string)  {}

func TestOnlyPingsOvertakeAHeldRequest(t *testing.T) {
	exists := func(xid byte) []byte { return []byte{0, 0, 0, 15, 0, 0, 0, xid, 0, 0, 0, 3, 0, 0, 0, 2, '/', 'a', 0} }
	hello, ping := []byte{0, 0, 0, 1, 0}, []byte{0, 0, 0, 8, 255, 255, 255, 254, 0, 0, 0, 11}
	clause, err := fault.Parse("on racing 2 for 1s hold it")
	require.NoError(t, err)
	rapid.Check(t, func(t *rapid.T) {
		k, guest := kernel.New(), rapid.Bool().Draw(t, "guest")
		gate := NewGate(ledgerWorld{ledger: fault.NewLedger([]fault.Clause{clause})}, k, &history.Log{}, []Traits{{}, {Guest: guest}})
		var sent []byte
		conn := gate.Open(1, 1, func(_ bool, b []byte) bool { sent = append(sent, b...); return true })
		written := slices.Concat(hello, exists(1), exists(2), exists(3), ping)
		for chunk := range slices.Chunk(written, rapid.IntRange(1, len(written)).Draw(t, "size")) {
			conn.Write(true, chunk)
		}
		if !guest {
			require.Equal(t, written, sent)
			return
		}
		require.Equal(t, slices.Concat(hello, exists(1), ping), sent)
		require.NoError(t, k.Run(clock.Instant(2*time.Second)))
		require.Equal(t, slices.Concat(hello, exists(1), ping, exists(2), exists(3)), sent)
	})
}

func TestAnotherProtocolPassesUnchanged(t *testing.T) {
	var sent []byte
	conn := NewGate(nil, nil, nil, []Traits{{}}).Open(0, 1, func(_ bool, b []byte) bool { sent = append(sent, b...); return true })
	for _, part := range []string{"ru", "ok", "\n"} {
		conn.Write(true, []byte(part))
	}
	assert.Equal(t, "ruok\n", string(sent))
}

func TestAStallCountsOnlyAfterAMissedChange(t *testing.T) {
	kept := func(facts ...history.Fact) (rules []string) {
		out := &outcome.Outcome{}
		for _, rule := range []string{"one-holder", "item-processed", stuck} {
			out.Checks = append(out.Checks, outcome.Check{Verdict: outcome.Fail, Findings: []outcome.Finding{{Rule: rule}}})
		}
		SetAside(&history.Log{Facts: facts}, out)
		for _, c := range out.Checks {
			rules = append(rules, c.Findings[0].Rule)
		}
		assert.Len(t, out.Unchecked, 3-len(rules))
		return rules
	}
	stopped := func(missed bool) history.Fact {
		return history.Fact{Kind: factkind.RivalsStopped, Hosts: &history.Hosts{Race: &recorded.Race{Missed: missed}}}
	}
	assert.Len(t, kept(), 3)
	assert.Equal(t, []string{"one-holder"}, kept(stopped(false)))
	assert.Equal(t, []string{"one-holder", "item-processed"}, kept(stopped(true)))
	assert.Len(t, kept(stopped(true), history.Fact{Kind: history.ProgressAwaited, At: 9, Guest: &history.Guest{Patience: 9}}), 3)
}

func TestAStaleViewCountsOnlyIfTheHoldConcernsIt(t *testing.T) {
	counts := func(client int, path wire.Path) bool {
		log := &history.Log{Facts: []history.Fact{{Seq: 1, Client: client, Path: path}}}
		race := &recorded.Race{Held: recorded.Request{Client: 1, Path: "/members/a"}}
		return countsWithoutRivals(log, race, outcome.Finding{Rule: staleView, Evidence: []uint64{1}})
	}
	assert.True(t, counts(1, "/members"))
	assert.False(t, counts(1, "/member"))
	assert.False(t, counts(2, "/members"))
}

func TestLinesListThePairsThatCameInOneOrder(t *testing.T) {
	assert.Empty(t, Lines(nil, true))
	sum := Sum(Sum(nil, recorded.Orders{"get": {"set": 1, "delete": 1}}), recorded.Orders{"set": {"get": 2, "set": 1}})
	const count = "Races: saw 2 of 3 pairs of conflicting requests in both orders"
	assert.Equal(t, []string{count + "; -v lists the others."}, Lines(sum, false))
	assert.Equal(t, []string{count + ". These came in only one:", "  get before delete"}, Lines(sum, true))
}

package races

import (
	"encoding/binary"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault"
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

var (
	hello = []byte{0, 0, 0, 1, 0}
	ping  = []byte{0, 0, 0, 8, 255, 255, 255, 254, 0, 0, 0, 11}
)

func exists(xid byte) []byte {
	return []byte{0, 0, 0, 15, 0, 0, 0, xid, 0, 0, 0, 3, 0, 0, 0, 2, '/', 'a', 0}
}

// link is a connection through a gate with one fault.
type link struct {
	*Conn
	kernel *kernel.Kernel
	sent   []byte // by the client
}

func openLink(t require.TestingT, traits Traits, session time.Duration, text string) *link {
	clause, err := fault.Parse(text)
	require.NoError(t, err)
	l := &link{kernel: kernel.New()}
	gate := NewGate(ledgerWorld{ledger: fault.NewLedger([]fault.Clause{clause})}, l.kernel, &history.Log{}, []Traits{{}, traits})
	l.Conn = gate.Open(1, 1, func(fromClient bool, b []byte) bool {
		if fromClient {
			l.sent = append(l.sent, b...)
		}
		return true
	})
	l.Write(true, hello)
	l.Write(false, binary.BigEndian.AppendUint32([]byte{0, 0, 0, 8, 0, 0, 0, 0}, uint32(session.Milliseconds())))
	return l
}

func TestOnlyThePingsOfStoredPlansOvertakeAHeldRequest(t *testing.T) {
	written := slices.Concat(exists(1), exists(2), exists(3), ping)
	for traits, want := range map[Traits][2][]byte{
		{}:                             {written, written},
		{Guest: true}:                  {exists(1), written},
		{Guest: true, PingsPass: true}: {slices.Concat(exists(1), ping), slices.Concat(exists(1), ping, exists(2), exists(3))},
	} {
		rapid.Check(t, func(t *rapid.T) {
			l := openLink(t, traits, 4*time.Second, "on racing 2 for 1s hold it")
			for chunk := range slices.Chunk(written, rapid.IntRange(1, len(written)).Draw(t, "size")) {
				l.Write(true, chunk)
			}
			require.Equal(t, want[0], l.sent[len(hello):])
			require.NoError(t, l.kernel.Run(clock.Instant(2*time.Second)))
			require.Equal(t, want[1], l.sent[len(hello):])
		})
	}
}

// Apache's C client sends no ping while it waits for a reply, so nothing but the time can end its hold.
func TestAHoldEndsBeforeALibraryGivesUpItsConnection(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		session := time.Duration(rapid.IntRange(500, 40_000).Draw(t, "session")) * time.Millisecond
		idle := time.Duration(rapid.Int64Range(0, int64(session/3)).Draw(t, "idle"))
		l := openLink(t, Traits{Guest: true}, session, "on racing 1 for 1m hold it")
		require.NoError(t, l.kernel.Run(clock.Instant(idle)))
		l.Write(true, exists(1))
		require.NoError(t, l.kernel.Run(clock.Instant(idle+session/4)))
		require.Equal(t, hello, l.sent)
		require.NoError(t, l.kernel.Run(clock.Instant(min(idle+session/2, session*5/8))))
		require.Equal(t, slices.Concat(hello, exists(1)), l.sent)
	})
}

func TestWhichRequestsAreUnguarded(t *testing.T) {
	get, list := wire.Request{Op: wire.OpGetData, Path: "/d/a"}, wire.Request{Op: wire.OpGetChildren2, Path: "/d"}
	set := func(path wire.Path, version int32) wire.Request {
		return wire.Request{Op: wire.OpSetData, Path: path, Version: version}
	}
	watch := wire.Request{Op: wire.OpExists, Path: "/d/a", Watch: true}
	create := wire.Request{Op: wire.OpCreate, Path: "/d/a"}
	fenced := wire.Request{Op: wire.OpMulti, Ops: []wire.Op{{Type: wire.OpCheck, Path: "/d/a", Version: 3}, {Type: wire.OpCreate, Path: "/b"}}}
	isUnguarded := func(all ...wire.Request) (last bool) {
		conn := &Conn{client: &client{}}
		for _, each := range all {
			r := &request{Request: each, conn: conn}
			r.touches = r.footprint()
			r.unwatched = conn.client.readBeforeWatch(r)
			last = len(conn.client.unguardedReads(r)) > 0
			conn.client.see(r)
		}
		return last
	}
	assert.True(t, isUnguarded(get, set("/d/a", -1)))
	assert.True(t, isUnguarded(watch, set("/b", -1), set("/d/a", -1)))
	assert.True(t, isUnguarded(get, set("/b", 3)), "it checks one node, and writes another")
	assert.True(t, isUnguarded(list, create))
	assert.True(t, isUnguarded(get, watch))
	assert.True(t, isUnguarded(list, watch))

	assert.False(t, isUnguarded(set("/d/a", -1)))
	assert.False(t, isUnguarded(get, set("/d/a", 3)))
	assert.False(t, isUnguarded(get, create))
	assert.False(t, isUnguarded(get, fenced))
	assert.False(t, isUnguarded(get, set("/d/a", -1), set("/d/a", -1)), "a heartbeat relies on no read")
	assert.False(t, isUnguarded(wire.Request{Op: wire.OpExists, Path: "/d"}, create))
}

func TestAnotherProtocolPassesUnchanged(t *testing.T) {
	var sent []byte
	conn := NewGate(nil, nil, nil, []Traits{{}}).Open(0, 1, func(_ bool, b []byte) bool { sent = append(sent, b...); return true })
	for _, part := range []string{"ru", "ok", "\n"} {
		conn.Write(true, []byte(part))
	}
	assert.Equal(t, "ruok\n", string(sent))
}

func TestLinesListThePairsThatCameInOneOrder(t *testing.T) {
	assert.Empty(t, Lines(nil, true))
	sum := Sum(Sum(nil, recorded.Orders{"get": {"set": 1, "delete": 1}}), recorded.Orders{"set": {"get": 2, "set": 1}})
	const count = "Races: saw 2 of 3 pairs of conflicting requests in both orders"
	assert.Equal(t, []string{count + "; -v lists the others."}, Lines(sum, false))
	assert.Equal(t, []string{count + ". These came in only one:", "  get before delete"}, Lines(sum, true))
}

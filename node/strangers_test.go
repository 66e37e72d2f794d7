package node

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// stranger connects to a port on which servers meet, and says something.
func (c *cluster) stranger(to ID, ch Channel, data ...[]byte) (conn Conn, facts []history.FactKind) {
	c.last++
	conn = c.last
	r := c.servers[to]
	step := func(ev Event) {
		e := r.node.Step(c.now, ev)
		for _, f := range e.Facts {
			facts = append(facts, f.Kind)
		}
		c.carryOut(r, e)
	}
	step(Event{Kind: Opened, Conn: conn, Channel: ch})
	for _, b := range data {
		step(Event{Kind: Received, Conn: conn, Data: b})
	}
	return conn, facts
}

// Whatever is said to a server on these ports, it ends that conversation, says so, and goes
// on. An assertion would let anybody end the server.
func TestNobodyCanStopAServer(t *testing.T) {
	info := packet{typ: followerInfo, data: encodeID(2)}
	junk := []byte{0, 0, 0, 4, 1, 2, 3, 4}
	for _, s := range []struct {
		name string
		ch   Channel
		data [][]byte
	}{
		{"an acknowledgement by nobody", QuorumChannel, [][]byte{packet{typ: ack, zxid: 7}.encode()}},
		{"an acknowledgement of nothing", QuorumChannel, [][]byte{info.encode(), packet{typ: ack, zxid: 1 << 40}.encode()}},
		{"two acknowledgements of the epoch", QuorumChannel, [][]byte{info.encode(), ackOf(0).encode(), ackOf(0).encode()}},
		{"a leader's word", QuorumChannel, [][]byte{info.encode(), packet{typ: commit, zxid: 1 << 40}.encode()}},
		{"an epoch behind which there is no other", QuorumChannel, [][]byte{packet{followerInfo, wire.MakeZxid(1<<31-1, 0), encodeID(2)}.encode()}},
		{"an epoch of nobody", QuorumChannel, [][]byte{packet{followerInfo, wire.MakeZxid(-1, 0), encodeID(2)}.encode()}},
		{"a second greeting", QuorumChannel, [][]byte{info.encode(), info.encode()}},
		{"a write before its time", QuorumChannel, [][]byte{info.encode(), packet{typ: request}.encode()}},
		{"no packet", QuorumChannel, [][]byte{junk}},
		{"a frame that is too long", QuorumChannel, [][]byte{{0x7f, 0xff, 0xff, 0xff}}},
		{"no notification", ElectionChannel, [][]byte{junk}},
		{"a frame that is too long, of a vote", ElectionChannel, [][]byte{{0x7f, 0xff, 0xff, 0xff}}},
	} {
		c := newCluster(t)
		c.tell("elect")
		conn, facts := c.stranger(3, s.ch, s.data...)
		require.Contains(t, facts, history.Unexpected, s.name)
		require.Nil(t, c.servers[3].node.conns[conn], s.name)
		require.Equal(t, Leading, c.servers[3].node.role, s.name)
		c.tell("wait 3s", "client 1 connect 3", "run", "client 1 create /a", "run")
		require.NotNil(t, c.servers[1].node.tree.Node("/a"), s.name)
	}
}

// A leader that does not keep to the protocol is left, and another elected.
func TestAFollowerLeavesALeaderThatSaysWhatItCannot(t *testing.T) {
	for _, p := range []packet{
		{typ: upToDate}, {typ: commit, zxid: 1 << 40}, {typ: newLeader, zxid: wire.MakeZxid(1, 0)}, {typ: diff}, {typ: snapChunk}, {typ: ackEpoch},
	} {
		c := newCluster(t)
		c.tell("elect")
		r := c.servers[1]
		c.out.Reset()
		c.step(r, Event{Kind: Received, Conn: r.node.follower.conn, Data: p.encode()})
		require.Contains(t, c.out.String(), "1: unexpected I-1", "%v", p.typ)
		require.Contains(t, c.out.String(), "1: role looking: its leader violated the protocol", "%v", p.typ)
		c.tell("wait 3s")
		require.True(t, r.node.serving(), "%v", p.typ)
	}
}

// Connections of nobody are bounded, and do not keep out who says who it is.
func TestStrangersAreFew(t *testing.T) {
	for _, ch := range []Channel{QuorumChannel, ElectionChannel} {
		c := newCluster(t)
		c.tell("elect")
		n := c.servers[3].node
		before := len(n.conns)
		var conns []Conn
		for i := range 3 * strangers {
			conn, facts := c.stranger(3, ch)
			require.Equal(t, i >= strangers, slices.Contains(facts, history.TurnedAway))
			conns = append(conns, conn)
		}
		require.Len(t, n.strangers, strangers)
		require.LessOrEqual(t, len(n.conns), before+strangers)
		require.Nil(t, n.conns[conns[0]], "the oldest went")
		require.NotNil(t, n.conns[conns[len(conns)-1]])
		c.tell("crash 1", "start 1", "wait 3s", "crash 2", "start 2", "wait 3s")
		require.True(t, c.servers[1].node.serving())
		require.True(t, c.servers[2].node.serving())
	}
}

// Nor has one server more than a few election links, whoever it is that says so.
func TestElectionLinksOfOneServerAreFew(t *testing.T) {
	c := newCluster(t)
	c.tell("elect")
	n := c.servers[3].node
	vote := notification{from: 2, state: Following, vote: vote{leader: 3}}.encode()
	for range 5 * linksEach {
		c.stranger(3, ElectionChannel, vote)
	}
	require.Len(t, n.callers[2], linksEach)
	require.Empty(t, n.strangers)
}

// Where members change anybody may learn, to join: some at a time, whatever they say they are.
// The oldest of them goes, and members stay.
func TestThoseWhoMayJoinAreFew(t *testing.T) {
	c := newCluster(t)
	c.reconfigurable()
	c.tell("elect")
	n := c.servers[3].node
	for i := range 3 * joiners {
		_, facts := c.stranger(3, QuorumChannel, packet{typ: followerInfo, data: encodeID(ID(100 + i))}.encode())
		require.Equal(t, i >= joiners, slices.Contains(facts, history.TurnedAway))
	}
	require.Len(t, n.leader.learners, 2+joiners)
	require.EqualValues(t, 100+3*joiners-1, n.leader.learners[1+joiners].id)
	require.Equal(t, []ID{1, 2}, []ID{min(n.leader.learners[0].id, n.leader.learners[1].id), max(n.leader.learners[0].id, n.leader.learners[1].id)})
}

// A client whose bytes are no frame is gone with its connection.
func TestAClientThatCannotBeReadIsForgotten(t *testing.T) {
	c := newCluster(t)
	c.tell("elect", "client 1 connect 3", "run", "client 1 get -w /", "run")
	n := c.servers[3].node
	require.Len(t, n.clients.all, 1)
	c.fromClient(c.user(1), []byte{0xff, 0xff, 0xff, 0xff})
	require.Empty(t, n.clients.all)
	_, _, watches := n.watches.Counts()
	require.Zero(t, watches)
}

func ackOf(z wire.Zxid) packet {
	var e wire.Encoder
	e.Int64(0)
	e.Int64(0)
	return packet{ackEpoch, z, e.Buf}
}

func encodeID(id ID) []byte {
	var e wire.Encoder
	e.Int32(int32(id))
	return e.Buf
}

package node

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// A leader may begin with a change in its log while the members that servers are started with,
// which have no version yet, are in force on its disk: power failed before any version was
// durable. The change is committed with the history, and stays.
func TestTheFirstMembersDoNotWinOverAChangeInTheHistory(t *testing.T) {
	for leads := ID(1); leads <= 3; leads++ {
		c := newCluster(t)
		c.reconfigurable()
		first := c.servers[1].cfg.Ensemble
		next, err := first.Change(quorum.Asked(changeOf(t, []string{"-2"})), wire.MakeZxid(1, 1), 1)
		require.NoError(t, err)
		c.servers[leads].disk = Image{
			AcceptedEpoch: 1, CurrentEpoch: 1, Tree: tree.New(),
			Log: []tree.Txn{{Zxid: wire.MakeZxid(1, 1), Op: wire.OpReconfig, Data: []byte(next.String())}},
		}
		c.startCommand(nil)
		c.wait(20 * time.Second)
		for _, id := range c.ids {
			require.Equal(t, next.String(), c.servers[id].node.members.text, "of server %d, where %d leads", id, leads)
		}
	}
}

// Nobody counts for a leader's own disk but the leader, and nobody counts whom no
// configuration can name.
func TestALeaderIsNoLearnerOfItself(t *testing.T) {
	for _, id := range []ID{3, 0, -1, 1<<30 + 1} {
		c := newCluster(t)
		c.reconfigurable()
		c.tell("elect")
		n := c.servers[3].node
		require.Equal(t, Leading, n.role)
		conn, facts := c.stranger(3, QuorumChannel, packet{typ: followerInfo, data: encodeID(id)}.encode())
		require.Contains(t, facts, history.Unexpected, "%d", id)
		require.Nil(t, n.conns[conn], "%d", id)
		require.Nil(t, n.leader.learner(conn), "%d", id)
		require.True(t, n.leader.synced[3], "its disk counts on")
	}
}

// Whoever says that it has accepted a late epoch may have its way, as often as it likes: the
// ensemble goes on, and does not run out of epochs by one word.
func TestOneWordDoesNotUseUpTheEpochs(t *testing.T) {
	c := newCluster(t)
	c.tell("elect")
	for _, claimed := range []wire.Epoch{plentyOfEpochs, 1<<31 - 1, plentyOfEpochs + 5, plentyOfEpochs + 2*fewEpochs} {
		for _, id := range c.ids {
			if c.servers[id].node.leader != nil {
				c.stranger(id, QuorumChannel, packet{followerInfo, wire.MakeZxid(claimed, 0), encodeID(id%3 + 1)}.encode())
			}
		}
		c.tell("wait 5s")
		for _, id := range c.ids {
			n := c.servers[id].node
			require.True(t, n.serving(), "server %d, behind %d", id, claimed)
			require.Less(t, n.acceptedEpoch, plentyOfEpochs+2*fewEpochs)
		}
	}
	require.Greater(t, c.servers[1].node.currentEpoch, plentyOfEpochs+5)
}

package node

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// The buckets are a map from sessions to instants, looked at by instant.
func TestBucketsAreAMapByInstant(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var e expiry
		model := map[wire.SessionID]clock.Instant{}
		t.Repeat(map[string]func(*rapid.T){
			"touch": func(t *rapid.T) {
				id, at := wire.SessionID(rapid.IntRange(1, 5).Draw(t, "id")), clock.Instant(rapid.IntRange(1, 5).Draw(t, "at"))
				e.remove(id, model[id])
				e.add(id, at)
				model[id] = at
			},
			"remove": func(t *rapid.T) {
				id := wire.SessionID(rapid.IntRange(1, 5).Draw(t, "id"))
				e.remove(id, model[id])
				delete(model, id)
			},
			"pop": func(t *rapid.T) {
				if len(model) == 0 {
					t.Skip()
				}
				var want []wire.SessionID
				first := slices.Min(slices.Collect(maps.Values(model)))
				for _, id := range slices.Sorted(maps.Keys(model)) {
					if model[id] == first {
						want = append(want, id)
						delete(model, id)
					}
				}
				require.Equal(t, want, e.pop())
			},
			"": func(t *rapid.T) {
				due := clock.Never
				for _, at := range model {
					due = min(due, at)
				}
				require.Equal(t, due, e.due())
			},
		})
	})
}

// crowd is a server alone with many sessions, each of 4 s.
func crowd(sessions int) *Node {
	state := tree.New()
	for i := range sessions {
		state.Apply(&tree.Txn{Zxid: wire.Zxid(i + 1), Op: wire.OpCreateSession, Session: wire.SessionID(i + 1), TimeoutMillis: 4000})
	}
	n := New(Config{ID: 1, Ensemble: quorum.Simple(1), Tick: time.Second, InitLimit: 10, SyncLimit: 5, Standalone: true}, Image{Tree: state})
	settled(n, n.Start(clock.Now{}))
	return n
}

// settled completes all saves, at once.
func settled(n *Node, e *Effects) (facts []history.FactKind) {
	for {
		var saves []SaveID
		for _, s := range e.Saves {
			saves = append(saves, s.ID)
		}
		for _, f := range e.Facts {
			facts = append(facts, f.Kind)
		}
		if len(saves) == 0 {
			return facts
		}
		for _, id := range saves {
			e = n.Step(n.now, Event{Kind: Saved, Save: id})
		}
	}
}

// Sessions whose time runs out at once all end, and those that were heard of do not.
func TestSessionsOfOneBucketExpireTogether(t *testing.T) {
	n := crowd(100)
	n.Step(clock.Now{Mono: clock.Instant(time.Second)}, Event{Kind: Tick})
	for id := wire.SessionID(1); id <= 10; id++ {
		n.leader.sessions.touch(n, id, 4000)
	}
	require.Equal(t, clock.Instant(5*time.Second), n.sessionDue())
	facts := settled(n, n.Step(clock.Now{Mono: clock.Instant(5 * time.Second)}, Event{Kind: Tick}))
	require.Equal(t, 90, len(slices.DeleteFunc(slices.Clone(facts), func(k history.FactKind) bool { return k != history.SessionExpired })))
	require.Len(t, n.tree.Sessions(), 10)
	require.Equal(t, clock.Instant(6*time.Second), n.sessionDue())
}

// A follower that is not heard any more goes on answering its clients for a while. Their sessions live
// as long, also those that have written nothing.
func TestSessionsOutliveTheSilenceOfTheirServer(t *testing.T) {
	for _, first := range []string{"get /", "create /a"} {
		c := newCluster(t)
		for _, r := range c.servers {
			r.cfg.SyncLimit = 2
		}
		c.tell("elect")
		c.tell("client 1 connect 1")
		c.tell("run")
		c.tell("client 1 " + first)
		c.tell("run")
		c.tell("hold 1->3")
		answered := c.now.Mono
		for range 30 {
			c.tell("client 1 get /")
			if u := c.user(1); u.conn != 0 && len(u.asked) == 0 {
				answered = c.now.Mono
			}
			session := c.servers[3].node.leader.sessions.known[c.user(1).session]
			require.True(t, session != nil && !session.closing || c.now.Mono.Sub(answered) >= 4*time.Second, "behind %q, at %v; it was answered at %v", first, c.now.Mono, answered)
			c.tell("wait 500ms")
		}
		require.Greater(t, answered, clock.Instant(0))
		require.Nil(t, c.servers[3].node.leader.sessions.known[c.user(1).session], "it ends in the end")
	}
}

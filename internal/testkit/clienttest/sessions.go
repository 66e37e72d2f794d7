package clienttest

import (
	"context"
	"errors"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
)

// sessionStories are about sessions, and calls that are not answered.
var sessionStories = map[string]story{
	"a session outlives its connection": {tell: func(s *Stage) {
		a, b := s.open(), s.open()
		c, edge := s.edge(client.Default)
		s.create(c, "/e", "", client.Ephemeral)
		session := c.Session()
		require.Equal(s, client.Connected, session.State())
		require.NotZero(s, session.ID())
		require.Positive(s, session.Timeout())
		require.NotEqual(s, session.ID(), a.Session().ID())
		changed := session.Changed()
		edge.Break()
		s.wait(changed)
		s.until(c, client.Connected)
		require.Same(s, session, c.Session())
		require.False(s, session.Lost().Fired())
		_, there, err := b.Exists(s.ctx, s.at("/e"))
		require.NoError(s, err)
		require.True(s, there)
		s.set(c, "/e", "1")
	}},

	"a write whose answer is lost may have taken effect": {needs: []string{"policy"}, tell: func(s *Stage) {
		c, edge := s.edge(client.Default)
		unknown := func(err error, op string) {
			s.Helper()
			require.ErrorIs(s, err, client.ErrUnknownOutcome)
			require.ErrorIs(s, err, client.ErrConnectionLoss)
			require.True(s, client.Retryable(err))
			var e *client.Error
			require.True(s, errors.As(err, &e))
			require.Equal(s, op, e.Op)
		}
		edge.LoseReply()
		_, _, err := c.Create(s.ctx, s.at("/n"), []byte("1"), client.Persistent)
		unknown(err, "create")
		data, stat, err := c.Get(s.ctx, s.at("/n"))
		require.NoError(s, err, "it did")
		require.Equal(s, "1", string(data))
		edge.LoseReply()
		_, err = c.Set(s.ctx, s.at("/n"), []byte("2"), stat.Version)
		unknown(err, "set")
		edge.LoseReply()
		_, err = c.Multi(s.ctx, client.Check(s.at("/n"), 1), client.Delete(s.at("/n"), 1))
		unknown(err, "multi")
		_, there, err := c.Exists(s.ctx, s.at("/n"))
		require.NoError(s, err)
		require.False(s, there)
	}},

	"a lost refusal is unknown too": {needs: []string{"policy"}, tell: func(s *Stage) {
		c, edge := s.edge(client.Default)
		edge.LoseReply()
		err := c.Delete(s.ctx, s.at("/n"), client.AnyVersion)
		require.ErrorIs(s, err, client.ErrUnknownOutcome)
		require.NotErrorIs(s, err, client.ErrNoNode)
	}},

	"a read whose answer is lost is made again": {needs: []string{"policy"}, tell: func(s *Stage) {
		c, edge := s.edge(client.Default)
		s.create(c, "/n", "1", client.Persistent)
		edge.LoseReply()
		data, _, w, err := c.GetW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		require.Equal(s, "1", string(data))
		s.set(c, "/n", "2")
		s.told(w, client.NodeDataChanged, "/n")
	}},

	"what was never sent never happens": {needs: []string{"policy"}, tell: func(s *Stage) {
		a := s.open()
		c, edge := s.edge(client.Default)
		changed := c.Session().Changed()
		edge.Hold()
		s.wait(changed) // it has given up the silent server
		require.Equal(s, client.Disconnected, c.Session().State())
		ctx, cancel := s.within(s.Timeout / 20)
		defer cancel()
		_, _, err := c.Create(ctx, s.at("/n"), nil, client.Persistent)
		require.ErrorIs(s, err, context.DeadlineExceeded)
		require.NotErrorIs(s, err, client.ErrUnknownOutcome)
		over, cancel := s.within(0)
		cancel()
		_, err = c.Set(over, s.root, nil, client.AnyVersion)
		require.Error(s, err)
		require.NotErrorIs(s, err, client.ErrUnknownOutcome)
		edge.Release()
		s.create(c, "/behind", "", client.Persistent)
		_, there, err := a.Exists(s.ctx, s.at("/n"))
		require.NoError(s, err)
		require.False(s, there)
	}},

	"who gives up waiting does not know": {needs: []string{"policy"}, tell: func(s *Stage) {
		c, edge := s.edge(client.Default)
		edge.Hold()
		ctx, cancel := s.within(s.Timeout / 20)
		defer cancel()
		_, _, err := c.Create(ctx, s.at("/n"), nil, client.Persistent)
		require.ErrorIs(s, err, context.DeadlineExceeded)
		require.ErrorIs(s, err, client.ErrUnknownOutcome)
		edge.Release()
	}},

	"a session that the service has ended": {needs: []string{"policy"}, tell: func(s *Stage) {
		a := s.open()
		c, edge := s.edge(client.Default)
		s.create(c, "/e", "", client.Ephemeral)
		_, _, w, err := c.GetW(s.ctx, s.at("/e"))
		require.NoError(s, err)
		session := c.Session()
		s.expire(a, edge, "/e")
		s.until(c, client.Expired)
		require.Same(s, session, c.Session(), "by the default policy there is no other")
		require.True(s, session.Lost().Fired())
		s.told(w, client.WatchGone, "/e")
		_, err = c.Set(s.ctx, s.root, nil, client.AnyVersion)
		require.ErrorIs(s, err, client.ErrSessionExpired)
		require.NotErrorIs(s, err, client.ErrUnknownOutcome)
	}},

	// B17: from when on a session cannot be counted on.
	"a session is lost before the service ends it": {needs: []string{"policy", "virtual time"}, tell: func(s *Stage) {
		a := s.open()
		c, edge := s.edge(client.Default)
		s.create(c, "/e", "", client.Ephemeral)
		_, _, gone, err := a.ExistsW(s.ctx, s.at("/e"))
		require.NoError(s, err)
		lost := c.Session().Lost()
		begin := c.Runtime().Now()
		edge.Hold()
		s.wait(lost)
		after := c.Runtime().Now().Sub(begin)
		require.LessOrEqual(s, after, s.Timeout+s.Timeout/4)
		require.Greater(s, after, s.Timeout/2)
		require.NotEqual(s, client.Expired, c.Session().State(), "nobody has said so")
		s.told(gone, client.NodeDeleted, "/e")
		edge.Release()
		s.until(c, client.Expired)
	}},

	// (1) A task closes the client; (2) another does, which is too late, and must not end the
	// connection; (3) who is told that the session has ended can rely on it.
	"two close one client": {tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/e", "", client.Ephemeral)
		var ends [2]error
		second := a.Runtime().Spawn("close", func() { ends[1] = a.Close(s.ctx) }) // when the first waits
		ends[0] = a.Close(s.ctx)
		require.NoError(s, second.Wait(s.ctx))
		require.NoError(s, ends[0])
		if ends[1] != nil { // or it has waited for the same end
			require.ErrorIs(s, ends[1], client.ErrClosed)
		}
		require.NoError(s, b.Sync(s.ctx, s.root))
		_, there, err := b.Exists(s.ctx, s.at("/e"))
		require.NoError(s, err)
		require.False(s, there)
	}},

	"nothing happens after Close": {tell: func(s *Stage) {
		a, c := s.open(), s.open()
		s.create(c, "/e", "", client.Ephemeral)
		_, _, w, err := c.GetW(s.ctx, s.root)
		require.NoError(s, err)
		session := c.Session()
		require.NoError(s, c.Close(s.ctx))
		require.Equal(s, client.Closed, session.State())
		require.True(s, session.Lost().Fired())
		for {
			ev, err := w.Wait(s.ctx) // of its own node, perhaps, and then its last
			require.NoError(s, err)
			if ev.Type == client.WatchGone {
				break
			}
		}
		s.over(w)
		_, _, err = c.Get(s.ctx, s.root)
		require.ErrorIs(s, err, client.ErrClosed)
		require.NotErrorIs(s, err, client.ErrUnknownOutcome)
		require.NoError(s, a.Sync(s.ctx, s.root))
		_, there, err := a.Exists(s.ctx, s.at("/e"))
		require.NoError(s, err)
		require.False(s, there)
	}},
}

// expire lets the service end the session of a client that has made an ephemeral node, and then
// lets the client learn of it.
func (s *Stage) expire(a client.Client, edge Edge, node string) {
	require.NoError(s, a.Sync(s.ctx, s.root))
	_, there, gone, err := a.ExistsW(s.ctx, s.at(node))
	require.NoError(s, err)
	require.True(s, there)
	edge.Hold()
	s.told(gone, client.NodeDeleted, node)
	edge.Release()
}

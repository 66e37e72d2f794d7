package clienttest

import (
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
)

// policyStories are about what libraries do differently: a story for each difference, told for
// each policy.
var policyStories = map[string]story{
	"what a disconnect does to watches": {needs: []string{"policy"}, tell: func(s *Stage) {
		s.each(func(p client.Policy) {
			c, edge := s.edge(p)
			_, _, w, err := c.ExistsW(s.ctx, s.at("/"+p.Name))
			require.NoError(s, err)
			changed := c.Session().Changed()
			edge.Break()
			s.wait(changed)
			s.until(c, client.Connected)
			switch p.OnDisconnect {
			case client.WatchesStay:
			case client.WatchesTell:
				s.state(w, client.Disconnected)
				s.state(w, client.Connected)
			case client.WatchesEnded:
				s.state(w, client.Disconnected)
				s.over(w)
			}
			s.create(c, "/"+p.Name, "", client.Persistent)
			if p.OnDisconnect != client.WatchesEnded {
				s.told(w, client.NodeCreated, "/"+p.Name)
			}
		})
	}},

	"what the end of a session does to its client": {needs: []string{"policy"}, tell: func(s *Stage) {
		a := s.open()
		s.each(func(p client.Policy) {
			c, edge := s.edge(p)
			e := "/e-" + p.Name
			s.create(c, e, "", client.Ephemeral)
			_, _, w, err := c.ExistsW(s.ctx, s.at("/w-"+p.Name))
			require.NoError(s, err)
			old := c.Session()
			s.expire(a, edge, e)
			s.wait(old.Lost())
			for old.State() != client.Expired {
				s.wait(old.Changed())
			}
			if p.OnDisconnect == client.WatchesTell {
				s.state(w, client.Disconnected)
				s.state(w, client.Expired)
			}
			if p.OnDisconnect == client.WatchesStay {
				s.next(w, client.WatchGone, "/w-"+p.Name)
			}
			if p.OnDisconnect == client.WatchesEnded {
				s.state(w, client.Disconnected)
			}
			s.over(w)
			_, err = c.Set(s.ctx, s.root, nil, client.AnyVersion)
			if !p.NewSession {
				require.ErrorIs(s, err, client.ErrSessionExpired, p.Name)
				require.Same(s, old, c.Session())
				return
			}
			require.NoError(s, err, p.Name)
			require.NotEqual(s, old.ID(), c.Session().ID())
			require.False(s, c.Session().Lost().Fired())
		})
	}},

	"which calls are made again": {needs: []string{"policy"}, tell: func(s *Stage) {
		s.each(func(p client.Policy) {
			c, edge := s.edge(p)
			edge.LoseReply()
			_, _, err := c.Get(s.ctx, s.root)
			if p.Retry == client.RetryNothing {
				require.ErrorIs(s, err, client.ErrConnectionLoss, p.Name)
				require.NotErrorIs(s, err, client.ErrUnknownOutcome, "a read has no outcome")
			} else {
				require.NoError(s, err, p.Name)
			}
			s.until(c, client.Connected)
			edge.LoseReply()
			_, _, err = c.Create(s.ctx, s.at("/"+p.Name), nil, client.Persistent)
			require.ErrorIs(s, err, client.ErrUnknownOutcome, p.Name)
			if p.Retry == client.RetryLossAndExpiry {
				require.ErrorIs(s, err, client.ErrNodeExists, "the first try has made it")
				require.NotErrorIs(s, err, client.ErrConnectionLoss)
			} else {
				require.ErrorIs(s, err, client.ErrConnectionLoss, p.Name)
			}
		})
	}},

	// S14: a call goes on in another session than the one that the program knows.
	"a write whose session ended": {needs: []string{"policy"}, tell: func(s *Stage) {
		a := s.open()
		s.each(func(p client.Policy) {
			c, edge := s.edge(p)
			e := "/e-" + p.Name
			_, stat := s.create(c, e, "", client.Ephemeral)
			old := c.Session().ID()
			require.NoError(s, a.Sync(s.ctx, s.root))
			_, _, gone, err := a.ExistsW(s.ctx, s.at(e))
			require.NoError(s, err)
			edge.Hold()
			done := c.Runtime().Spawn("create", func() { // it leaves, and arrives nowhere
				_, stat, err = c.Create(s.ctx, s.at(e), nil, client.Ephemeral)
			})
			s.told(gone, client.NodeDeleted, e)
			edge.Release()
			require.NoError(s, done.Wait(s.ctx))
			if p.Retry == client.RetryLossAndExpiry {
				require.NoError(s, err, p.Name)
				require.NotEqual(s, old, stat.EphemeralOwner)
				require.Equal(s, c.Session().ID(), stat.EphemeralOwner)
				s.delete(c, e)
				return
			}
			require.ErrorIs(s, err, client.ErrUnknownOutcome, p.Name)
			require.ErrorIs(s, err, client.ErrConnectionLoss, p.Name)
		})
	}},

	// Curator counts from when it noticed that it was disconnected, which is later (B17).
	"when a session counts as lost": {needs: []string{"policy", "virtual time"}, tell: func(s *Stage) {
		s.each(func(p client.Policy) {
			c, edge := s.edge(p)
			s.set(c, "", "heard")
			session := c.Session()
			from := c.Runtime().Now()
			disconnected := session.Changed()
			edge.Hold()
			s.wait(disconnected)
			noticed := c.Runtime().Now().Sub(from)
			s.wait(session.Lost())
			lost := c.Runtime().Now().Sub(from)
			edge.Release()
			if p.LostTimer {
				require.GreaterOrEqual(s, lost, noticed+s.Timeout, p.Name)
			} else {
				require.Less(s, lost, noticed+s.Timeout*3/4, p.Name)
				require.GreaterOrEqual(s, lost, s.Timeout/2, p.Name)
			}
		})
	}},
}

// each does something for each policy, all at once: most of it is waiting.
func (s *Stage) each(do func(p client.Policy)) {
	rt := s.opened[0].Runtime()
	var all []client.Task
	for _, p := range client.Policies() {
		all = append(all, rt.Spawn(p.Name, func() { do(p) }))
	}
	for _, t := range all {
		require.NoError(s, t.Wait(s.ctx))
	}
}

// state is what a watch tells of the session.
func (s *Stage) state(w client.Watch, want client.State) {
	ctx, cancel := s.within(patience)
	defer cancel()
	ev, err := w.Wait(ctx)
	require.NoError(s, err)
	require.Equal(s, client.SessionChanged, ev.Type)
	require.Equal(s, want, ev.State)
}

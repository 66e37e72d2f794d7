package clienttest

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
)

// nodeStories are about nodes, and what is refused.
var nodeStories = map[string]story{
	"a node is made, read, changed and deleted": {tell: func(s *Stage) {
		c := s.open()
		path, made := s.create(c, "/a", "one", client.Persistent)
		require.Equal(s, s.at("/a"), path)
		require.NotZero(s, made.Czxid)
		data, stat, err := c.Get(s.ctx, path)
		require.NoError(s, err)
		require.Equal(s, "one", string(data))
		require.Equal(s, made.Czxid, stat.Czxid)
		require.Zero(s, stat.Version)
		require.Zero(s, stat.EphemeralOwner)
		require.EqualValues(s, 3, stat.DataLength)

		changed, err := c.Set(s.ctx, path, []byte("two"), 0)
		require.NoError(s, err)
		require.EqualValues(s, 1, changed.Version)
		require.Equal(s, made.Czxid, changed.Czxid)
		require.Greater(s, changed.Mzxid, made.Czxid)
		seen, there, err := c.Exists(s.ctx, path)
		require.NoError(s, err)
		require.True(s, there)
		require.Equal(s, changed, seen)

		require.NoError(s, c.Delete(s.ctx, path, 1))
		_, there, err = c.Exists(s.ctx, path)
		require.NoError(s, err)
		require.False(s, there)
	}},

	"what is refused says what, where and why": {tell: func(s *Stage) {
		c := s.open()
		s.create(c, "/a", "", client.Persistent)
		s.create(c, "/a/b", "", client.Persistent)
		s.create(c, "/e", "", client.Ephemeral)
		refused := func(err, want error, text string) {
			s.Helper()
			require.ErrorIs(s, err, want)
			require.NotErrorIs(s, err, client.ErrUnknownOutcome)
			require.False(s, client.Retryable(err))
			require.Equal(s, text, strings.ReplaceAll(err.Error(), string(s.root), ""))
			var e *client.Error
			require.True(s, errors.As(err, &e))
		}
		_, _, err := c.Create(s.ctx, s.at("/a"), nil, client.Persistent)
		refused(err, client.ErrNodeExists, `client: create "/a": node exists`)
		_, _, err = c.Create(s.ctx, s.at("/x/y"), nil, client.Persistent)
		refused(err, client.ErrNoNode, `client: create "/x/y": no node`)
		_, _, err = c.Create(s.ctx, s.at("/e/x"), nil, client.Persistent)
		refused(err, client.ErrNoChildrenForEphemerals, `client: create "/e/x": ephemerals have no children`)
		_, _, err = c.Create(s.ctx, s.at("/n"), nil, client.Persistent, client.WithACL([]client.ACL{}))
		refused(err, client.ErrInvalidACL, `client: create "/n": invalid ACL`)
		_, _, err = c.Create(s.ctx, s.at("/n/"), nil, client.Persistent)
		require.ErrorIs(s, err, client.ErrBadArguments)
		require.ErrorContains(s, err, "trailing slash")
		refused(c.Delete(s.ctx, s.at("/a"), client.AnyVersion), client.ErrNotEmpty, `client: delete "/a": not empty`)
		refused(c.Delete(s.ctx, s.at("/a/b"), 7), client.ErrBadVersion, `client: delete "/a/b": bad version`)
		refused(c.Delete(s.ctx, s.at("/x"), 7), client.ErrNoNode, `client: delete "/x": no node`)
		_, err = c.Set(s.ctx, s.at("/a"), nil, 7)
		refused(err, client.ErrBadVersion, `client: set "/a": bad version`)
		_, err = c.Set(s.ctx, s.at("/x"), nil, client.AnyVersion)
		refused(err, client.ErrNoNode, `client: set "/x": no node`)
		_, _, err = c.Get(s.ctx, s.at("/x"))
		refused(err, client.ErrNoNode, `client: get "/x": no node`)
		_, _, err = c.Children(s.ctx, s.at("/x"))
		refused(err, client.ErrNoNode, `client: children "/x": no node`)
		_, _, err = c.ACL(s.ctx, s.at("/x"))
		refused(err, client.ErrNoNode, `client: acl "/x": no node`)
		_, err = c.SetACL(s.ctx, s.at("/a"), []client.ACL{{Perms: 31, Scheme: "world", ID: "anyone"}}, 7)
		refused(err, client.ErrBadVersion, `client: setacl "/a": bad version`)
		_, _, _, err = c.GetW(s.ctx, s.at("/x"))
		refused(err, client.ErrNoNode, `client: getw "/x": no node`)
		_, _, _, err = c.ChildrenW(s.ctx, s.at("/x"))
		refused(err, client.ErrNoNode, `client: childrenw "/x": no node`)
	}},

	// S1: one counter for each parent, which counts every child that is made, of any name, and
	// which is not set back by deletes but with its parent.
	"the number of a sequential node": {tell: func(s *Stage) {
		c := s.open()
		number := func(p string, mode client.Mode) string {
			path, stat := s.create(c, p, "", mode)
			require.NotZero(s, stat.Czxid)
			return strings.TrimPrefix(string(path), string(s.at("")))
		}
		s.create(c, "/q", "", client.Persistent)
		require.Equal(s, "/q/a-0000000000", number("/q/a-", client.PersistentSequential))
		require.Equal(s, "/q/b-0000000001", number("/q/b-", client.EphemeralSequential))
		s.create(c, "/q/plain", "", client.Persistent)
		require.Equal(s, "/q/0000000003", number("/q/", client.PersistentSequential), "a plain child counts")
		s.delete(c, "/q/0000000003")
		require.Equal(s, "/q/a-0000000004", number("/q/a-", client.PersistentSequential), "a delete does not")
		names, stat, err := c.Children(s.ctx, s.at("/q"))
		require.NoError(s, err)
		slices.Sort(names)
		require.Equal(s, []string{"a-0000000000", "a-0000000004", "b-0000000001", "plain"}, names)
		require.EqualValues(s, 2*5-4, stat.Cversion, "five were made, four are there")
		for _, n := range names {
			s.delete(c, "/q/"+n)
		}
		s.delete(c, "/q")
		s.create(c, "/q", "", client.Persistent)
		require.Equal(s, "/q/a-0000000000", number("/q/a-", client.PersistentSequential))
	}},

	"an ephemeral node is its session's, and ends with it": {tell: func(s *Stage) {
		a, b := s.open(), s.open()
		_, stat := s.create(a, "/e", "mine", client.Ephemeral)
		require.Equal(s, a.Session().ID(), stat.EphemeralOwner)
		s.create(a, "/kept", "", client.Persistent)
		require.NoError(s, b.Sync(s.ctx, s.root))
		seen, there, w, err := b.ExistsW(s.ctx, s.at("/e"))
		require.NoError(s, err)
		require.True(s, there)
		require.Equal(s, stat, seen)
		require.NoError(s, a.Close(s.ctx))
		s.told(w, client.NodeDeleted, "/e")
		_, there, err = b.Exists(s.ctx, s.at("/kept"))
		require.NoError(s, err)
		require.True(s, there)
	}},

	"the ephemeral nodes of a session": {needs: []string{"ephemerals"}, tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/e1", "", client.Ephemeral)
		s.create(a, "/e2", "", client.EphemeralSequential)
		s.create(b, "/f", "", client.Ephemeral)
		mine, err := a.Ephemerals(s.ctx, s.root)
		require.NoError(s, err)
		slices.Sort(mine)
		require.Equal(s, []client.Path{s.at("/e1"), s.at("/e20000000001")}, mine)
		none, err := a.Ephemerals(s.ctx, s.at("/f"))
		require.NoError(s, err)
		require.Empty(s, none)
	}},

	"the nodes below one are counted": {needs: []string{"descendants"}, tell: func(s *Stage) {
		c := s.open()
		for _, p := range []string{"/a", "/a/b", "/a/b/c", "/d"} {
			s.create(c, p, "", client.Persistent)
		}
		n, err := c.Descendants(s.ctx, s.root)
		require.NoError(s, err)
		require.Equal(s, 4, n)
		n, err = c.Descendants(s.ctx, s.at("/a"))
		require.NoError(s, err)
		require.Equal(s, 2, n)
		_, err = c.Descendants(s.ctx, s.at("/x"))
		require.ErrorIs(s, err, client.ErrNoNode)
	}},

	"all of a multi happens, at one instant": {tell: func(s *Stage) {
		c := s.open()
		s.create(c, "/a", "1", client.Persistent)
		got, err := c.Multi(s.ctx,
			client.Check(s.at("/a"), 0),
			client.Create(s.at("/b"), []byte("b"), client.Persistent),
			client.Create(s.at("/b/c-"), nil, client.PersistentSequential),
			client.Set(s.at("/a"), []byte("2"), 0),
			client.Delete(s.at("/b/c-0000000000"), client.AnyVersion))
		require.NoError(s, err)
		require.Len(s, got, 5)
		require.Equal(s, s.at("/b"), got[1].Path)
		require.Equal(s, s.at("/b/c-0000000000"), got[2].Path)
		require.EqualValues(s, 1, got[3].Stat.Version)
		stat, there, err := c.Exists(s.ctx, s.at("/b"))
		require.NoError(s, err)
		require.True(s, there)
		require.Equal(s, got[3].Stat.Mzxid, stat.Czxid, "one zxid for all")
		require.Equal(s, stat.Czxid, stat.Pzxid)
	}},

	"of a multi that is refused nothing happens": {tell: func(s *Stage) {
		c := s.open()
		s.create(c, "/a", "1", client.Persistent)
		_, err := c.Multi(s.ctx,
			client.Set(s.at("/a"), []byte("2"), 0),
			client.Create(s.at("/b"), nil, client.Persistent),
			client.Check(s.at("/a"), 0), // it is 1 by now
			client.Delete(s.at("/a"), client.AnyVersion))
		var e *client.MultiError
		require.True(s, errors.As(err, &e), "%v", err)
		require.Equal(s, 2, e.Index)
		require.Equal(s, client.OpCheck, e.Op.Kind)
		require.ErrorIs(s, err, client.ErrBadVersion)
		require.NotErrorIs(s, err, client.ErrUnknownOutcome)
		_, there, err := c.Exists(s.ctx, s.at("/b"))
		require.NoError(s, err)
		require.False(s, there)
		data, _, err := c.Get(s.ctx, s.at("/a"))
		require.NoError(s, err)
		require.Equal(s, "1", string(data))
		_, err = c.Multi(s.ctx, client.Get(s.at("/a")))
		require.ErrorIs(s, err, client.ErrBadArguments)
	}},

	"reads at one instant": {needs: []string{"multiread"}, tell: func(s *Stage) {
		c := s.open()
		s.create(c, "/a", "1", client.Persistent)
		s.create(c, "/a/b", "", client.Persistent)
		got, err := c.MultiRead(s.ctx, client.Get(s.at("/a")), client.Get(s.at("/x")), client.Children(s.at("/a")))
		require.NoError(s, err)
		require.Len(s, got, 3)
		require.NoError(s, got[0].Err)
		require.Equal(s, "1", string(got[0].Data))
		require.EqualValues(s, 1, got[0].Stat.NumChildren)
		require.ErrorIs(s, got[1].Err, client.ErrNoNode)
		require.NoError(s, got[2].Err)
		require.Equal(s, []string{"b"}, got[2].Children)
		_, err = c.MultiRead(s.ctx, client.Delete(s.at("/a"), 0))
		require.ErrorIs(s, err, client.ErrBadArguments)
	}},

	"a read behind a sync sees what others were answered": {tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/n", "", client.Persistent)
		for i := range 20 {
			want := s.set(a, "/n", fmt.Sprint(i))
			require.NoError(s, b.Sync(s.ctx, s.at("/n")))
			data, stat, err := b.Get(s.ctx, s.at("/n"))
			require.NoError(s, err)
			require.Equal(s, fmt.Sprint(i), string(data))
			require.Equal(s, want, stat)
		}
	}},

	"who may do what": {tell: func(s *Stage) {
		a, b := s.open(), s.open()
		require.NoError(s, a.AddAuth(s.ctx, "digest", []byte("ann:secret")))
		s.create(a, "/a", "secret", client.Persistent, client.WithACL([]client.ACL{{Perms: 31, Scheme: "auth"}}))
		acl, stat, err := a.ACL(s.ctx, s.at("/a"))
		require.NoError(s, err)
		require.Len(s, acl, 1)
		require.Equal(s, "digest", acl[0].Scheme)
		require.NoError(s, b.Sync(s.ctx, s.root))
		_, _, err = b.Get(s.ctx, s.at("/a"))
		require.ErrorIs(s, err, client.ErrNoAuth)
		_, err = b.Set(s.ctx, s.at("/a"), nil, client.AnyVersion)
		require.ErrorIs(s, err, client.ErrNoAuth)
		_, err = b.SetACL(s.ctx, s.at("/a"), acl, client.AnyVersion)
		require.ErrorIs(s, err, client.ErrNoAuth)

		after, err := a.SetACL(s.ctx, s.at("/a"), append(acl, client.ACL{Perms: 1, Scheme: "world", ID: "anyone"}), stat.Aversion)
		require.NoError(s, err)
		require.Equal(s, stat.Aversion+1, after.Aversion)
		require.NoError(s, b.Sync(s.ctx, s.root))
		data, _, err := b.Get(s.ctx, s.at("/a"))
		require.NoError(s, err)
		require.Equal(s, "secret", string(data))
		require.NoError(s, b.AddAuth(s.ctx, "digest", []byte("ann:secret")))
		s.set(b, "/a", "ours")
	}},

	"an identity that is refused": {tell: func(s *Stage) {
		c := s.open()
		require.ErrorIs(s, c.AddAuth(s.ctx, "no such scheme", []byte("x")), client.ErrAuthFailed)
		_, _, err := s.open().Get(s.ctx, s.root)
		require.NoError(s, err)
	}},

	"a client is told who it is": {needs: []string{"whoami"}, tell: func(s *Stage) {
		c := s.open()
		require.NoError(s, c.AddAuth(s.ctx, "digest", []byte("ann:secret")))
		who, err := c.WhoAmI(s.ctx)
		require.NoError(s, err)
		require.Contains(s, who, client.Identity{Scheme: "digest", User: "ann"})
		require.True(s, slices.ContainsFunc(who, func(i client.Identity) bool { return i.Scheme == "ip" }))
	}},

	"containers and nodes with a time to live go by themselves": {tell: func(s *Stage) {
		c := s.open()
		_, _, err := c.Create(s.ctx, s.at("/t"), nil, client.PersistentTTL)
		require.ErrorIs(s, err, client.ErrBadArguments)
		_, _, err = c.Create(s.ctx, s.at("/t"), nil, client.Persistent, client.WithTTL(time.Second))
		require.ErrorIs(s, err, client.ErrBadArguments)
		s.create(c, "/c", "", client.Container)
		s.create(c, "/c/x", "", client.Persistent)
		s.create(c, "/t", "", client.PersistentTTL, client.WithTTL(50*time.Millisecond))
		seq, _ := s.create(c, "/u-", "", client.PersistentSequentialTTL, client.WithTTL(time.Hour))
		require.Equal(s, s.at("/u-0000000002"), seq)
		if !s.Reaps {
			return
		}
		_, there, gone, err := c.ExistsW(s.ctx, s.at("/t"))
		require.NoError(s, err)
		if there {
			s.told(gone, client.NodeDeleted, "/t")
		}
		_, there, gone, err = c.ExistsW(s.ctx, s.at("/c"))
		require.NoError(s, err)
		require.True(s, there, "it has a child")
		s.delete(c, "/c/x")
		s.told(gone, client.NodeDeleted, "/c")
	}},

	"the configuration of the ensemble": {tell: func(s *Stage) {
		c := s.open()
		_, stat, err := c.Config(s.ctx)
		require.NoError(s, err)
		require.Zero(s, stat.EphemeralOwner)
		_, _, err = c.Reconfig(s.ctx, client.Reconfig{Leaving: "99", FromVersion: -1})
		require.ErrorIs(s, err, client.ErrReconfigDisabled)
	}},

	"no two nonces are equal": {tell: func(s *Stage) {
		seen := map[string]bool{}
		for _, c := range []client.Client{s.open(), s.open()} {
			for range 100 {
				n := c.Nonce()
				require.Regexp(s, "^[0-9A-Za-z]+$", n)
				require.False(s, seen[n])
				seen[n] = true
			}
		}
	}},

	// What a client cannot do it says, and does nothing.
	"what the client lacks": {tell: func(s *Stage) {
		c := s.open()
		calls := map[string]func() error{
			"multiread":   func() error { _, err := c.MultiRead(s.ctx, client.Get(s.root)); return err },
			"addwatch":    func() error { _, err := c.AddWatch(s.ctx, s.root, client.WatchNode); return err },
			"ephemerals":  func() error { _, err := c.Ephemerals(s.ctx, s.root); return err },
			"descendants": func() error { _, err := c.Descendants(s.ctx, s.root); return err },
			"whoami":      func() error { _, err := c.WhoAmI(s.ctx); return err },
			"remove": func() error {
				_, _, w, err := c.ExistsW(s.ctx, s.at("/n"))
				require.NoError(s, err)
				return w.Remove(s.ctx)
			},
		}
		for _, name := range slices.Sorted(maps.Keys(calls)) {
			call := calls[name]
			if slices.Contains(s.lacks, name) {
				require.ErrorIs(s, call(), client.ErrUnimplemented, name)
			} else {
				require.NoError(s, call(), name)
			}
		}
	}},
}

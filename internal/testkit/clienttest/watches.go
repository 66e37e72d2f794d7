package clienttest

import (
	"fmt"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
)

// watchStories are about watches while the connection holds.
var watchStories = map[string]story{
	"a watch of data tells of one change": {tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/n", "1", client.Persistent)
		require.NoError(s, b.Sync(s.ctx, s.root))
		data, _, w, err := b.GetW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		require.Equal(s, "1", string(data))
		s.silent(b, w)
		s.set(a, "/n", "2")
		s.set(a, "/n", "3")
		s.told(w, client.NodeDataChanged, "/n")
	}},

	"a watch of data tells of the deletion": {tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/n", "1", client.Persistent)
		require.NoError(s, b.Sync(s.ctx, s.root))
		_, _, w, err := b.GetW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		s.delete(a, "/n")
		s.told(w, client.NodeDeleted, "/n")
	}},

	"exists watches what is there, and what is not": {tell: func(s *Stage) {
		a, b := s.open(), s.open()
		_, there, w, err := b.ExistsW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		require.False(s, there)
		s.create(a, "/n", "", client.Persistent)
		s.told(w, client.NodeCreated, "/n")
		_, there, w, err = b.ExistsW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		require.True(s, there)
		s.set(a, "/n", "1")
		s.told(w, client.NodeDataChanged, "/n")
	}},

	"a watch of children tells that one comes or goes, or that their node does": {tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/n", "", client.Persistent)
		require.NoError(s, b.Sync(s.ctx, s.root))
		watched := func() client.Watch {
			_, _, w, err := b.ChildrenW(s.ctx, s.at("/n"))
			require.NoError(s, err)
			return w
		}
		w := watched()
		s.set(a, "/n", "1")
		s.create(a, "/n/c", "", client.Persistent)
		s.told(w, client.NodeChildrenChanged, "/n")
		w = watched()
		s.set(a, "/n/c", "1")
		s.delete(a, "/n/c")
		s.told(w, client.NodeChildrenChanged, "/n")
		w = watched()
		s.delete(a, "/n")
		s.told(w, client.NodeDeleted, "/n")
	}},

	"a call that fails leaves no watch": {tell: func(s *Stage) {
		a := s.open()
		_, _, w, err := a.GetW(s.ctx, s.at("/n"))
		require.ErrorIs(s, err, client.ErrNoNode)
		require.Nil(s, w)
		_, _, w, err = a.ChildrenW(s.ctx, s.at("/n"))
		require.ErrorIs(s, err, client.ErrNoNode)
		require.Nil(s, w)
	}},

	"each of several watches of a path is told": {tell: func(s *Stage) {
		c := s.open()
		s.create(c, "/n", "", client.Persistent)
		var all []client.Watch
		for range 3 {
			_, _, w, err := c.GetW(s.ctx, s.at("/n"))
			require.NoError(s, err)
			_, _, x, err := c.ExistsW(s.ctx, s.at("/n"))
			require.NoError(s, err)
			all = append(all, w, x)
		}
		s.set(c, "/n", "1")
		for _, w := range all {
			s.told(w, client.NodeDataChanged, "/n")
		}
	}},

	// The value of a read and what its watch tells are one instant: whoever reads what it
	// got, and waits for the watch, misses no last change.
	"no change falls between a read and its watch": {tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/n", "", client.Persistent)
		require.NoError(s, b.Sync(s.ctx, s.root))
		const last = "30"
		writer := a.Runtime().Spawn("writer", func() {
			for i := range 31 {
				if _, err := a.Set(s.ctx, s.at("/n"), []byte(fmt.Sprint(i)), client.AnyVersion); err != nil {
					return
				}
			}
		})
		for data := []byte(nil); string(data) != last; {
			var w client.Watch
			var err error
			data, _, w, err = b.GetW(s.ctx, s.at("/n"))
			require.NoError(s, err)
			if string(data) != last {
				s.told(w, client.NodeDataChanged, "/n")
			}
		}
		require.NoError(s, writer.Wait(s.ctx))
	}},

	"an event comes before an answer that shows its change": {needs: []string{"order"}, tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/n", "", client.Persistent)
		require.NoError(s, b.Sync(s.ctx, s.root))
		_, _, w, err := b.GetW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		s.set(a, "/n", "1")
		for data := []byte(nil); string(data) != "1"; {
			data, _, err = b.Get(s.ctx, s.at("/n"))
			require.NoError(s, err)
		}
		over, cancel := s.within(0)
		defer cancel()
		ev, err := w.Wait(over)
		require.NoError(s, err, "it is there already")
		require.Equal(s, client.NodeDataChanged, ev.Type)
	}},

	"a watch that stays": {needs: []string{"addwatch"}, tell: func(s *Stage) {
		a, b := s.open(), s.open()
		w, err := b.AddWatch(s.ctx, s.at("/n"), client.WatchNode)
		require.NoError(s, err)
		s.create(a, "/n", "", client.Persistent)
		s.next(w, client.NodeCreated, "/n")
		for range 3 {
			s.set(a, "/n", "1")
			s.next(w, client.NodeDataChanged, "/n")
		}
		s.create(a, "/n/c", "", client.Persistent)
		s.next(w, client.NodeChildrenChanged, "/n")
		s.set(a, "/n/c", "1")
		s.delete(a, "/n/c")
		s.next(w, client.NodeChildrenChanged, "/n")
		s.delete(a, "/n")
		s.next(w, client.NodeDeleted, "/n")
		s.silent(b, w)
	}},

	"a watch of all below": {needs: []string{"addwatch"}, tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/n", "", client.Persistent)
		w, err := b.AddWatch(s.ctx, s.at("/n"), client.WatchRecursive)
		require.NoError(s, err)
		s.create(a, "/n/c", "", client.Persistent)
		s.create(a, "/n/c/d", "", client.Persistent)
		s.set(a, "/n/c/d", "1")
		s.create(a, "/nix", "", client.Persistent)
		s.delete(a, "/n/c/d")
		s.set(a, "/n", "1")
		s.next(w, client.NodeCreated, "/n/c")
		s.next(w, client.NodeCreated, "/n/c/d")
		s.next(w, client.NodeDataChanged, "/n/c/d")
		s.next(w, client.NodeDeleted, "/n/c/d")
		s.next(w, client.NodeDataChanged, "/n")
		s.silent(b, w)
	}},

	"a watch that is removed": {needs: []string{"remove"}, tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/n", "", client.Persistent)
		require.NoError(s, b.Sync(s.ctx, s.root))
		_, _, w, err := b.GetW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		_, _, kept, err := b.GetW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		_, _, children, err := b.ChildrenW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		require.NoError(s, w.Remove(s.ctx))
		require.NoError(s, children.Remove(s.ctx))
		s.told(w, client.WatchGone, "/n")
		s.told(children, client.WatchGone, "/n")
		require.NoError(s, w.Remove(s.ctx), "again")
		s.create(a, "/n/c", "", client.Persistent)
		s.set(a, "/n", "1")
		s.told(kept, client.NodeDataChanged, "/n")
		_, _, w, err = b.GetW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		require.NoError(s, w.Remove(s.ctx))
		_, _, w, err = b.GetW(s.ctx, s.at("/n"))
		require.NoError(s, err, "and one that is left anew")
		s.set(a, "/n", "2")
		s.told(w, client.NodeDataChanged, "/n")
	}},

	"a watch that is on its way when another is removed": {needs: []string{"remove"}, tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/n", "", client.Persistent)
		require.NoError(s, b.Sync(s.ctx, s.root))
		_, _, first, err := b.ChildrenW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		removing := b.Runtime().Spawn("remove", func() { require.NoError(s, first.Remove(s.ctx)) }) // when the next is sent
		_, _, second, err := b.ChildrenW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		require.NoError(s, removing.Wait(s.ctx))
		s.create(a, "/n/c", "", client.Persistent)
		s.told(second, client.NodeChildrenChanged, "/n")
	}},

	"a watch of all below is removed beside one of children": {needs: []string{"remove", "addwatch"}, tell: func(s *Stage) {
		a, b := s.open(), s.open()
		s.create(a, "/n", "", client.Persistent)
		require.NoError(s, b.Sync(s.ctx, s.root))
		below, err := b.AddWatch(s.ctx, s.at("/n"), client.WatchRecursive)
		require.NoError(s, err)
		_, _, children, err := b.ChildrenW(s.ctx, s.at("/n"))
		require.NoError(s, err)
		require.NoError(s, below.Remove(s.ctx))
		s.told(below, client.WatchGone, "/n")
		s.create(a, "/n/c", "", client.Persistent)
		s.told(children, client.NodeChildrenChanged, "/n")
	}},

	"a watch that stays is removed": {needs: []string{"remove", "addwatch"}, tell: func(s *Stage) {
		a, b := s.open(), s.open()
		for _, mode := range []client.WatchMode{client.WatchNode, client.WatchRecursive} {
			p := fmt.Sprint("/n", mode)
			w, err := b.AddWatch(s.ctx, s.at(p), mode)
			require.NoError(s, err)
			s.create(a, p, "", client.Persistent)
			s.next(w, client.NodeCreated, p)
			require.NoError(s, w.Remove(s.ctx))
			s.set(a, p, "1")
			s.told(w, client.WatchGone, p)
		}
	}},
}

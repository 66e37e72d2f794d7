package clienttest

import (
	"fmt"
	"strings"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
)

// againStories are about what a client sets again at the next server.
var againStories = map[string]story{
	// S4: what a watch is told of what it has missed.
	"watches are told what they have missed": {tell: func(s *Stage) {
		a := s.open()
		b, edge := s.edge(client.Default)
		for _, p := range []string{"/changed", "/gone", "/again", "/same", "/parent", "/orphan", "/seen"} {
			s.create(a, p, "", client.Persistent)
		}
		require.NoError(s, b.Sync(s.ctx, s.root))
		get := func(p string) client.Watch {
			_, _, w, err := b.GetW(s.ctx, s.at(p))
			require.NoError(s, err)
			return w
		}
		exists := func(p string) client.Watch {
			_, _, w, err := b.ExistsW(s.ctx, s.at(p))
			require.NoError(s, err)
			return w
		}
		children := func(p string) client.Watch {
			_, _, w, err := b.ChildrenW(s.ctx, s.at(p))
			require.NoError(s, err)
			return w
		}
		changed, gone, again, same, seen := get("/changed"), get("/gone"), get("/again"), get("/same"), exists("/seen")
		made, blink := exists("/made"), exists("/blink")
		parent, orphan, quiet := children("/parent"), children("/orphan"), children("/same")

		edge.Hold()
		s.set(a, "/changed", "1")
		s.delete(a, "/gone")
		s.delete(a, "/again")
		s.create(a, "/again", "", client.Persistent)
		s.create(a, "/made", "", client.Persistent)
		s.create(a, "/blink", "", client.Persistent)
		s.delete(a, "/blink")
		s.create(a, "/parent/c", "", client.Persistent)
		s.delete(a, "/parent/c")
		s.delete(a, "/orphan")
		edge.Release()

		s.told(changed, client.NodeDataChanged, "/changed")
		s.told(gone, client.NodeDeleted, "/gone")
		s.told(again, client.NodeDataChanged, "/again") // another node, and nothing says so
		s.told(made, client.NodeCreated, "/made")
		s.told(parent, client.NodeChildrenChanged, "/parent")
		s.told(orphan, client.NodeDeleted, "/orphan")
		for _, w := range []client.Watch{same, quiet, seen, blink} { // of blink nobody is ever told
			s.silent(b, w)
		}
		s.set(a, "/same", "1")
		s.create(a, "/same/c", "", client.Persistent)
		s.delete(a, "/seen")
		s.create(a, "/blink", "", client.Persistent)
		s.told(same, client.NodeDataChanged, "/same")
		s.told(quiet, client.NodeChildrenChanged, "/same")
		s.told(seen, client.NodeDeleted, "/seen")
		s.told(blink, client.NodeCreated, "/blink")
	}},

	"watches that stay are not told what they have missed": {needs: []string{"addwatch"}, tell: func(s *Stage) {
		a := s.open()
		b, edge := s.edge(client.Default)
		s.create(a, "/n", "", client.Persistent)
		node, err := b.AddWatch(s.ctx, s.at("/n"), client.WatchNode)
		require.NoError(s, err)
		below, err := b.AddWatch(s.ctx, s.at("/n/c"), client.WatchRecursive)
		require.NoError(s, err)
		edge.Hold()
		s.set(a, "/n", "1")
		s.create(a, "/n/c", "", client.Persistent)
		edge.Release()
		s.silent(b, node)
		s.silent(b, below)
		s.set(a, "/n", "2")
		s.next(node, client.NodeDataChanged, "/n")
		s.create(a, "/n/c/d", "", client.Persistent)
		s.next(below, client.NodeCreated, "/n/c/d")
		s.silent(b, node)
	}},

	// More paths than fit into one packet.
	"very many watches": {tell: func(s *Stage) {
		a := s.open()
		b, edge := s.edge(client.Default)
		var all []client.Watch
		name := func(i int) string { return fmt.Sprintf("/%s-%d", strings.Repeat("n", 1000), i) }
		for i := range 300 {
			_, _, w, err := b.ExistsW(s.ctx, s.at(name(i)))
			require.NoError(s, err)
			all = append(all, w)
		}
		edge.Hold()
		for i := 0; i < 300; i += 50 {
			s.create(a, name(i), "", client.Persistent)
		}
		edge.Release()
		s.create(a, name(299), "", client.Persistent)
		for i := 0; i < 300; i += 50 {
			s.told(all[i], client.NodeCreated, name(i))
		}
		s.told(all[299], client.NodeCreated, name(299))
		s.silent(b, all[1])
	}},

	"identities are given again": {tell: func(s *Stage) {
		c, edge := s.edge(client.Default)
		require.NoError(s, c.AddAuth(s.ctx, "digest", []byte("ann:secret")))
		s.create(c, "/a", "secret", client.Persistent, client.WithACL([]client.ACL{{Perms: 31, Scheme: "auth"}}))
		for range 3 {
			session := c.Session().ID()
			changed := c.Session().Changed()
			edge.Break()
			s.wait(changed)
			s.until(c, client.Connected)
			require.Equal(s, session, c.Session().ID())
			s.set(c, "/a", "again")
		}
		require.NoError(s, c.Delete(s.ctx, s.at("/a"), client.AnyVersion))
	}},
}

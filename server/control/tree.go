package control

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/wire"
)

// Znode is one node of a Tree.
type Znode = server.Znode

// Tree is all nodes of the service at a moment.
type Tree struct {
	Zxid   wire.Zxid // the last transaction
	Znodes []Znode   // a node before those below it, and those below one sorted by name
}

// TreeOf returns the nodes as one server has them.
func TreeOf(s *server.Server) (t Tree, err error) {
	t.Znodes, t.Zxid, err = s.Znodes()
	return t, err
}

// Find returns the node at a path.
func (t Tree) Find(path string) (z Znode, ok bool) {
	i := slices.IndexFunc(t.Znodes, func(z Znode) bool { return z.Path == wire.Path(path) })
	if i < 0 {
		return z, false
	}
	return t.Znodes[i], true
}

// Below returns what is at a path and below it.
func (t Tree) Below(path string) Tree {
	below := Tree{Zxid: t.Zxid}
	for _, z := range t.Znodes {
		if rest, ok := strings.CutPrefix(string(z.Path), path); ok && (rest == "" || rest[0] == '/' || path == "/") {
			below.Znodes = append(below.Znodes, z)
		}
	}
	return below
}

// unique is what clients put into names so that nobody has the like: a GUID, with hyphens or
// without.
var unique = regexp.MustCompile(`[0-9a-fA-F]{32}|[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}`)

// String is a line for each node, the same in every run of a test that does the same:
//
//	/jobs
//	/jobs/1 "data" version 3 ephemeral of 2
//
// GUIDs in names are written as GUID, sessions are numbered in the order of their ids, which is
// that in which they began, times and zxids are left out, and so is what ZooKeeper keeps for
// itself below /zookeeper. What is as it mostly is, such as an open ACL, is not said.
func (t Tree) String() string {
	type line struct {
		path, text string
		made       wire.Zxid
	}
	var lines []line
	owners := t.owners()
	for _, z := range t.Znodes {
		if z.Path == "/" || z.Path == "/zookeeper" || strings.HasPrefix(string(z.Path), "/zookeeper/") {
			continue
		}
		path := unique.ReplaceAllString(string(z.Path), "GUID")
		lines = append(lines, line{path, path + describe(z, owners), z.Stat.Czxid})
	}
	sorting.Stable(lines, func(a, b line) int {
		return cmp.Or(slices.Compare(strings.Split(a.path, "/"), strings.Split(b.path, "/")), cmp.Compare(a.made, b.made))
	})
	var out strings.Builder
	for _, l := range lines {
		out.WriteString(l.text + "\n")
	}
	return out.String()
}

// owners returns the sessions that own something, sorted.
func (t Tree) owners() (all []wire.SessionID) {
	for _, z := range t.Znodes {
		if s := z.Stat.EphemeralOwner; s != 0 && !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	sorting.Func(all, func(a, b wire.SessionID) int { return cmp.Compare(uint64(a), uint64(b)) })
	return all
}

func describe(z Znode, owners []wire.SessionID) (text string) {
	if len(z.Data) > 0 {
		text += fmt.Sprintf(" %q", z.Data)
	}
	if z.Stat.Version != 0 {
		text += fmt.Sprintf(" version %d", z.Stat.Version)
	}
	switch {
	case z.Stat.EphemeralOwner != 0:
		text += fmt.Sprintf(" ephemeral of %d", slices.Index(owners, z.Stat.EphemeralOwner)+1)
	case z.Container:
		text += " container"
	case z.TTL != 0:
		text += fmt.Sprintf(" ttl %v", z.TTL)
	}
	if !slices.Equal(z.ACL, wire.WorldACL(wire.PermAll)) {
		for _, a := range z.ACL {
			text += fmt.Sprintf(" %s:%s:%s", a.Scheme, a.ID, permissions(a.Perms))
		}
	}
	return text
}

func permissions(p int32) (text string) {
	for i, letter := range "rwcda" {
		if p&(1<<i) != 0 {
			text += string(letter)
		}
	}
	return text
}

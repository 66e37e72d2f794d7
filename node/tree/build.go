package tree

import (
	"bytes"
	"errors"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// Stored is a znode with the fields that ZooKeeper persists.
type Stored struct {
	Path                wire.Path
	Data                []byte
	ACL                 []wire.ACL
	Czxid, Mzxid, Pzxid wire.Zxid
	Ctime, Mtime        int64
	Version, Aversion   int32
	Created             int32 // children ever created: the next sequence number
	Owner               int64 // see OwnerOf
}

// Build returns a tree without sessions that holds the nodes, as of transaction last. The root
// must be first, every parent before its children, and no node ephemeral. /zookeeper/config is
// reset, since it describes another ensemble, and the usage of quotas is counted again.
func Build(last wire.Zxid, nodes []Stored) (*Tree, error) {
	t := empty()
	t.last = last
	for i := range nodes {
		s := &nodes[i]
		if s.Path == ConfigPath {
			continue
		}
		if err := t.restore(s); err != nil {
			return nil, fmt.Errorf("the znode %q %w", s.Path, err)
		}
	}
	if t.quota == nil {
		return nil, fmt.Errorf("the znode %s is missing", QuotaRoot)
	}
	t.putConfig()
	for i := range nodes {
		if of, ok := Recounted(nodes[i].Path); ok {
			t.recount(of, nodes[i].Path)
		}
	}
	return t, nil
}

func (t *Tree) restore(s *Stored) error {
	var parent *Node
	switch first := t.root == nil; {
	case OwnerOf(s.Owner) != 0:
		return errors.New("is ephemeral")
	case s.Czxid > t.last:
		return errors.New("is newer than the last transaction")
	case first != (s.Path == Root):
		return errors.New("is out of order")
	case !first:
		var existing *Node
		if existing, parent = t.find(s.Path); parent == nil || existing != nil || !strings.HasPrefix(string(s.Path), "/") || s.Path.Base() == "" {
			return errors.New("has no parent, or occurs twice")
		}
	}
	t.put(s.Path, &Node{
		Data: bytes.Clone(s.Data), acl: t.acls.take(s.ACL), owner: s.Owner, czxid: s.Czxid, mzxid: s.Mzxid, pzxid: s.Pzxid,
		ctime: s.Ctime, mtime: s.Mtime, version: s.Version, aversion: s.Aversion, created: s.Created,
	}, parent)
	return nil
}

package zkdata

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"hash/adler32"
	"io"
	"os"
	"path/filepath"

	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// Both kinds of file begin with a magic word, the format version 2 and a database id.
const (
	snapshotMagic = "ZKSN\x00\x00\x00\x02"
	logMagic      = "ZKLG\x00\x00\x00\x02"
	headerSize    = 16
)

// maxSnapshot bounds what a compressed snapshot may expand to.
const maxSnapshot = 1<<31 - 1

var (
	errTruncated = errors.New("the snapshot is truncated or damaged")
	errTooLarge  = errors.New("the snapshot expands to more than 2 GiB")
)

func readSnapshot(f file) (*state, error) {
	content, err := os.ReadFile(f.path)
	if err != nil {
		return nil, err
	}
	switch filepath.Ext(f.path) {
	case ".gz":
		content, err = gunzip(content)
	case ".snappy":
		content, err = unsnap(content)
	}
	if err != nil {
		return nil, err
	}
	return parseSnapshot(content, f.zxid)
}

func gunzip(content []byte) ([]byte, error) {
	r, err := gzip.NewReader(bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	plain, err := io.ReadAll(io.LimitReader(r, maxSnapshot))
	if len(plain) == maxSnapshot {
		return nil, errTooLarge
	}
	return plain, err
}

// IsSnapshot reports whether content is a whole, uncompressed snapshot.
func IsSnapshot(content []byte) bool {
	_, err := parseSnapshot(content, 0)
	return err == nil && bytes.HasSuffix(content, []byte("\x00\x00\x00\x01/")) // each checksum is followed by that
}

// parseSnapshot reads the sessions, the ACLs, the nodes up to the path "/", and a checksum of all
// that. Newer versions append a digest and a zxid, which are not needed.
func parseSnapshot(content []byte, zxid wire.Zxid) (*state, error) {
	if len(content) < headerSize || !bytes.HasPrefix(content, []byte(snapshotMagic)) {
		return nil, errors.New("it is not a snapshot of Apache ZooKeeper")
	}
	d := wire.NewDecoder(content[headerSize:])
	for sessions := d.Int32(); sessions > 0 && d.Err() == nil; sessions-- {
		d.Int64()
		d.Int32()
	}
	acls := map[int64][]wire.ACL{-1: wire.WorldACL(wire.PermAll)}
	for count := d.Int32(); count > 0 && d.Err() == nil; count-- {
		id := d.Int64()
		acls[id] = readACL(d)
	}
	s := newState()
	s.last = zxid
	for path := d.JavaString(); path != "/" && d.Err() == nil; path = d.JavaString() {
		// The ACL stays nil if it is newer than the list above. Replaying the log then sets it.
		n := &tree.Stored{Path: cmp.Or(wire.Path(path), tree.Root), Data: d.View(), ACL: acls[d.Int64()]}
		n.Czxid, n.Mzxid, n.Ctime, n.Mtime = wire.Zxid(d.Int64()), wire.Zxid(d.Int64()), d.Int64(), d.Int64()
		n.Version, n.Created, n.Aversion, n.Owner, n.Pzxid = d.Int32(), d.Int32(), d.Int32(), d.Int64(), wire.Zxid(d.Int64())
		if !validPath(n.Path) {
			return nil, errTruncated
		}
		s.put(n)
	}
	sum := adler32.Checksum(content[:len(content)-len(d.Rest())])
	if stored := d.Int64(); d.Err() != nil {
		return nil, errTruncated
	} else if stored != int64(sum) {
		return nil, fmt.Errorf("the checksum of the snapshot is %x, and should be %x", sum, stored)
	}
	return s, nil
}

// readACL never returns nil. ZooKeeper treats an empty list as open to all, and so does zoobreak.
func readACL(d *wire.Decoder) []wire.ACL {
	acl := []wire.ACL{}
	for count := d.Int32(); count > 0 && d.Err() == nil; count-- {
		acl = append(acl, wire.ACL{Perms: d.Int32(), Scheme: d.JavaString(), ID: d.JavaString()})
	}
	return acl
}

package zkdata

import (
	"bytes"
	"encoding/binary"
	"hash/adler32"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

const databaseID = "\x00\x00\x00\x00\x00\x00\x00\x00"

// snapshotOf returns a snapshot with nodes that have only a path and a czxid.
func snapshotOf(czxid wire.Zxid, paths ...string) []byte {
	e := wire.Encoder{Buf: []byte(snapshotMagic + databaseID)}
	e.Int64(0) // no sessions, no ACLs
	for _, p := range paths {
		e.String(p)
		e.Bytes([]byte("snapshot"))
		e.Int64(-1)
		e.Int64(int64(czxid))
		e.Buf = append(e.Buf, make([]byte, 52)...)
	}
	e.String("/")
	return sealed(e.Buf)
}

func sealed(b []byte) []byte {
	return binary.BigEndian.AppendUint64(bytes.Clone(b), uint64(adler32.Checksum(b)))
}

func txn(z wire.Zxid, op wire.OpCode, path string) []byte {
	e := wire.Encoder{Buf: make([]byte, 12)}
	e.Int64(int64(z))
	e.Int64(0)
	e.Int32(int32(op))
	e.String(path)
	e.Bytes([]byte("log"))
	e.ACLs(wire.WorldACL(wire.PermAll))
	e.Bool(false)
	e.Int32(int32(z))
	return e.Buf
}

func logOf(txns ...[]byte) []byte {
	e := wire.Encoder{Buf: []byte(logMagic + databaseID)}
	for _, x := range txns {
		e.Int64(int64(adler32.Checksum(x)))
		e.Bytes(x)
		e.Buf = append(e.Buf, 'B')
	}
	return e.Buf
}

func changed(b []byte, at int, to byte) []byte {
	b = bytes.Clone(b)
	b[at] = to
	return b
}

func TestIncompleteAndDamagedDirectories(t *testing.T) {
	t.Parallel()
	a, b, c := txn(1, wire.OpCreate, "/a"), txn(2, wire.OpCreate, "/a/b"), txn(3, wire.OpCreate, "/c")
	empty, whole, zeros := snapshotOf(0), logOf(a, b, c), make([]byte, 200)
	type files = map[string][]byte
	for _, c := range []struct {
		name          string
		files         files
		logDir        string
		last          wire.Zxid
		nodes         int // besides the three that every tree has
		warning, fail string
	}{
		{name: "preallocated", files: files{"snapshot.0": empty, "log.1": append(bytes.Clone(whole), zeros...), "log.4": nil}, last: 3, nodes: 3},
		{name: "no snapshot, as in 3.4", files: files{"log.1": whole}, last: 3, nodes: 3},
		{name: "new epoch", files: files{"snapshot.0": empty, "log.1": whole, "log.200000001": logOf(txn(2<<32|1, wire.OpDelete, "/c"))}, last: 2<<32 | 1, nodes: 2},
		{name: "fuzzy", files: files{"snapshot.1": snapshotOf(4, "/a"), "log.1": logOf(a, b, txn(3, wire.OpDelete, "/a/b"), txn(4, wire.OpDelete, "/a"), txn(5, wire.OpCreate, "/a"))}, last: 5, nodes: 1},
		{name: "cut short", files: files{"snapshot.0": empty, "log.1": whole[:len(whole)-9]}, last: 2, nodes: 2, warning: "is incomplete"},
		{name: "torn", files: files{"snapshot.0": empty, "log.1": append(bytes.Clone(whole[:len(whole)-9]), zeros...)}, last: 2, nodes: 2, warning: "is incomplete"},
		{name: "logs elsewhere", files: files{"snapshot.1": snapshotOf(1, "/a")}, fail: "has no transaction log"},
		{name: "log waived", files: files{"snapshot.1": snapshotOf(1, "/a")}, logDir: NoLog, last: 1, nodes: 1, warning: "has no transaction log"},
		{name: "log waived, but present", files: files{"snapshot.0": empty, "log.1": whole}, logDir: NoLog, last: 3, nodes: 3},
		{name: "only an older log", files: files{"snapshot.9": snapshotOf(9, "/a"), "log.1": whole}, fail: "end at 0x3, and the snapshot has changes up to 0x9"},
		{name: "log ends within a fuzzy snapshot", files: files{"snapshot.1": snapshotOf(4, "/a"), "log.1": whole}, fail: "end at 0x3"},
		{name: "snapshot of a new epoch", files: files{"snapshot.200000000": snapshotOf(1, "/a"), "log.1": whole}, last: 2 << 32, nodes: 1},
		{name: "damaged record", files: files{"snapshot.0": empty, "log.1": changed(whole, 40, 9)}, fail: "log.1: the record at byte 16, after zxid 0x0, is damaged"},
		{name: "damaged last record", files: files{"snapshot.0": empty, "log.1": changed(whole, len(whole)-9, 9)}, fail: "after zxid 0x2, is damaged"},
		{name: "damaged length", files: files{"snapshot.0": empty, "log.1": changed(whole, 24, 9)}, fail: "is damaged"},
		{name: "length into the zeros", files: files{"snapshot.0": empty, "log.1": append(changed(whole, 26, 1), zeros...)}, fail: "is damaged"},
		{name: "missing log", files: files{"snapshot.0": empty, "log.3": logOf(c)}, fail: "between 0x0 and 0x3 are missing"},
		{name: "damaged snapshot", files: files{"snapshot.1": changed(snapshotOf(1, "/a"), 36, 9)}, fail: "snapshot.1: the checksum"},
		{name: "orphan", files: files{"snapshot.1": snapshotOf(1, "/a/b")}, fail: `"/a/b" has no parent`},
		{name: "unknown type", files: files{"snapshot.0": empty, "log.1": logOf(txn(1, 77, "/a"))}, fail: "unknown transaction type 77"},
		{name: "zoobreak's own", files: files{"snapshot.0000000000000001": empty}, fail: "has no snapshot of Apache ZooKeeper"},
	} {
		dir := t.TempDir()
		for name, content := range c.files {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), content, 0o400))
		}
		data, err := Read(dir, c.logDir)
		if c.fail != "" {
			require.ErrorContains(t, err, c.fail, c.name)
			continue
		}
		require.NoError(t, err, c.name)
		require.Equal(t, c.last, data.Last, c.name)
		require.Len(t, data.Nodes, 3+c.nodes, c.name)
		if c.warning == "" {
			require.Empty(t, data.Warnings, c.name)
		} else {
			require.Len(t, data.Warnings, 1, c.name)
			require.Contains(t, data.Warnings[0], c.warning, c.name)
		}
	}
}

// Any bytes give an error or a tree that survives a snapshot. Checksums are added here, or the
// fuzzer would never get past them.
func FuzzFiles(f *testing.F) {
	snapshot := snapshotOf(1, "/a", "/a/b", "/zookeeper/quota/a", "/zookeeper/quota/a/zookeeper_stats")
	f.Add(snapshot[:len(snapshot)-8], txn(2, wire.OpCreate, "/a/c"), logOf(txn(3, wire.OpDelete, "/a/b")))
	f.Add([]byte("\x82SNAPPY\x00"+databaseID+"\x00\x00\x00\x03\x01\x00a"), txn(2, wire.OpMulti, ""), logOf())
	f.Fuzz(func(t *testing.T, snapshot, record, log []byte) {
		if plain, err := unsnap(snapshot); err == nil {
			snapshot = plain
		}
		s, err := parseSnapshot(sealed(snapshot), 1)
		if err != nil || s.replay("a", logOf(record)) != nil || s.replay("b", log) != nil {
			return
		}
		data, err := s.finish()
		if err != nil {
			return
		}
		built, err := tree.Build(data.Last, data.Nodes)
		if err != nil {
			return
		}
		loaded, err := tree.Load(built.Snapshot())
		require.NoError(t, err)
		require.Equal(t, built.Digest(), loaded.Digest())
	})
}

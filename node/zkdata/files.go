package zkdata

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/wire"
)

// file is a snapshot, which has at least the transactions up to zxid, or a log that begins at zxid.
type file struct {
	path string
	zxid wire.Zxid
}

// fileName leaves out zoobreak's own files, whose zxids are padded to 16 digits.
var fileName = regexp.MustCompile(`^(snapshot|log)\.(0|[1-9a-f][0-9a-f]{0,14})(\.gz|\.snappy)?$`)

// ParseName returns the zxid in the name of a log or a snapshot.
func ParseName(name string) (zxid wire.Zxid, isLog, ok bool) {
	m := fileName.FindStringSubmatch(name)
	if m == nil {
		return 0, false, false
	}
	n, _ := strconv.ParseInt(m[2], 16, 64) // 15 digits fit
	return wire.Zxid(n), m[1] == "log", true
}

// listing is the files of one directory, each kind in ascending order.
type listing struct {
	dir             string
	snapshots, logs []file
}

// list takes a dataDir or dataLogDir, or the directory version-2 in it.
func list(dir string) (listing, error) {
	l := listing{dir: dir}
	if info, err := os.Stat(filepath.Join(dir, "version-2")); err == nil && info.IsDir() {
		l.dir = filepath.Join(dir, "version-2")
	}
	entries, err := os.ReadDir(l.dir)
	for _, e := range entries {
		zxid, isLog, ok := ParseName(e.Name())
		if !ok {
			continue
		}
		if f := (file{filepath.Join(l.dir, e.Name()), zxid}); isLog {
			l.logs = append(l.logs, f)
		} else {
			l.snapshots = append(l.snapshots, f)
		}
	}
	for _, files := range [][]file{l.snapshots, l.logs} {
		slices.SortStableFunc(files, func(a, b file) int { return cmp.Compare(a.zxid, b.zxid) })
	}
	return l, err
}

// Find returns the directory that holds snapshots or logs of Apache ZooKeeper: dir/version-2 or dir.
func Find(dir string) (where string, found bool) {
	l, _ := list(dir) // a directory that cannot be listed has none
	return l.dir, len(l.snapshots)+len(l.logs) > 0
}

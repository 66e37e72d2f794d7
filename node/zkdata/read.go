package zkdata

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// Data is what a ZooKeeper would serve after a restart, once all its sessions have expired.
type Data struct {
	Last       wire.Zxid
	Nodes      []tree.Stored // sorted by path
	Ephemerals int           // how many were left out
	Warnings   []string      // about anything that may make the data older than expected
}

// NoLog as the dataLogDir of Read accepts a snapshot whose log is missing.
const NoLog = "none"

// MissingLogError says that the log of a snapshot is missing, and with it an unknown number of the latest writes.
type MissingLogError struct{ Problem string }

func (e *MissingLogError) Error() string {
	return fmt.Sprintf("%s; name ZooKeeper's dataLogDir as the directory of the logs, or %q to do without those changes", e.Problem, NoLog)
}

// Read loads the newest readable snapshot in dataDir and replays the logs after it. dataLogDir
// is empty if the logs are in dataDir. It fails if transactions are missing or damaged.
func Read(dataDir, dataLogDir string) (*Data, error) {
	snapshots, err := list(dataDir)
	if err != nil {
		return nil, err
	}
	logs := snapshots
	if dataLogDir != "" && dataLogDir != NoLog {
		if logs, err = list(dataLogDir); err != nil {
			return nil, err
		}
	}
	s, err := newestSnapshot(snapshots, logs)
	if err != nil {
		return nil, err
	}
	if err := s.replayAll(logs.logs); err != nil {
		return nil, err
	}
	data, err := s.finish()
	if err != nil {
		return nil, fmt.Errorf("%s: %w; the snapshot and the logs do not fit together", snapshots.dir, err)
	}
	if problem := s.missingLog(logs, data.Last); problem != "" {
		if dataLogDir != NoLog {
			return nil, &MissingLogError{problem}
		}
		data.Warnings = append(data.Warnings, problem)
	}
	return data, nil
}

func (s *state) replayAll(logs []file) error {
	for i, f := range logs {
		s.logged = max(s.logged, f.zxid-1)
		if i+1 < len(logs) && logs[i+1].zxid <= s.last+1 {
			continue // the snapshot has all of it
		}
		content, err := os.ReadFile(f.path)
		if err != nil {
			return err
		}
		if err := s.replay(f.path, content); err != nil {
			return fmt.Errorf("%s: %w", f.path, err)
		}
	}
	return nil
}

// missingLog says why the logs cannot be complete, or returns "". changed is the last zxid in the snapshot and the logs.
// The first zxid of an epoch, which may name a snapshot, is that of no transaction.
func (s *state) missingLog(logs listing, changed wire.Zxid) string {
	switch {
	case len(logs.logs) == 0:
		return logs.dir + " has no transaction log, so all changes after the snapshot are missing"
	case s.logged < changed && changed.Counter() != 0:
		return fmt.Sprintf("the logs in %s end at %v, and the snapshot has changes up to %v, so later ones may be missing", logs.dir, s.logged, changed)
	}
	return ""
}

// newestSnapshot falls back to older snapshots, as ZooKeeper does.
func newestSnapshot(snapshots, logs listing) (*state, error) {
	var failures []error
	for _, f := range slices.Backward(snapshots.snapshots) {
		s, err := readSnapshot(f)
		if err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", f.path, err))
			continue
		}
		for _, err := range failures {
			s.warn("%v; an older snapshot is used", err)
		}
		return s, nil
	}
	switch {
	case len(failures) > 0:
		return nil, failures[0]
	case len(logs.logs) > 0 && (logs.logs[0].zxid == 1 || logs.logs[0].zxid == wire.MakeZxid(1, 1)):
		return newState(), nil // ZooKeeper 3.4 writes no snapshot of an empty tree
	}
	return nil, fmt.Errorf("%s has no snapshot of Apache ZooKeeper; name its dataDir, which contains version-2/snapshot.*", snapshots.dir)
}

// state is a flat set of nodes. A fuzzy snapshot need not be a tree until the log is replayed.
type state struct {
	last     wire.Zxid
	logged   wire.Zxid // where the logs end; it may be before the snapshot
	nodes    map[wire.Path]*tree.Stored
	owned    map[wire.SessionID]map[wire.Path]bool // the paths at which each has created an ephemeral node
	warnings []string
}

func newState() *state {
	s := &state{nodes: map[wire.Path]*tree.Stored{}, owned: map[wire.SessionID]map[wire.Path]bool{}}
	for _, p := range []wire.Path{tree.Root, tree.OwnRoot, tree.QuotaRoot} {
		s.nodes[p] = &tree.Stored{Path: p, Data: []byte{}, ACL: wire.WorldACL(wire.PermAll)}
	}
	return s
}

func (s *state) warn(format string, args ...any) {
	s.warnings = append(s.warnings, fmt.Sprintf(format, args...))
}

func (s *state) finish() (*Data, error) {
	d := &Data{Last: s.last, Warnings: s.warnings}
	for _, p := range slices.Sorted(maps.Keys(s.nodes)) {
		n := s.nodes[p]
		d.Last = max(d.Last, n.Czxid, n.Mzxid, n.Pzxid)
		switch parent := s.nodes[p.Parent()]; {
		case sessionOf(n.Owner) != 0 && p != tree.Root:
			d.Ephemerals++
		case parent == nil || sessionOf(parent.Owner) != 0:
			return nil, fmt.Errorf("the znode %q has no parent", p)
		case n.ACL == nil:
			return nil, fmt.Errorf("the ACL of the znode %q is missing", p)
		default:
			d.Nodes = append(d.Nodes, *n)
		}
	}
	return d, nil
}

// validPath is more lenient than wire.Path.Valid, because old versions allowed more characters.
func validPath(p wire.Path) bool {
	return p == tree.Root || strings.HasPrefix(string(p), "/") && !strings.Contains(string(p)+"/", "//")
}

// sessionOf returns the session in a znode's ephemeralOwner, or 0 if the znode is not ephemeral. In ZooKeeper,
// the sessions of server 255 have the top byte of a TTL, but the 16 bits after it are zero only in a TTL.
func sessionOf(owner int64) wire.SessionID {
	if owner>>56 == -1 && uint16(owner>>40) != 0 {
		return wire.SessionID(owner)
	}
	return tree.OwnerOf(owner)
}

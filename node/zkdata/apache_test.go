package zkdata

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
	"github.com/zoobreak/zoobreak/wire"
)

// dump prints a subtree with every field of its Stats.
func dump(t *tree.Tree, p wire.Path) string {
	n := t.Node(p)
	s, data := n.Stat(), fmt.Sprintf("%x", n.Data)
	if n.Data == nil {
		data = "null"
	}
	if p == tree.Root { // the ephemeral node /live was created after ZooKeeper's dump, and is left out
		s.Cversion, s.Pzxid = s.Cversion-2, 0
	}
	acl := t.ACL(n)[0]
	text := fmt.Sprintf("%s %s %d,%d,%d,%d,%d,%d,%d,%d,%d,%d,%d [%d:%s]\n", p, data, s.Czxid, s.Mzxid, s.Ctime, s.Mtime,
		s.Version, s.Cversion, s.Aversion, s.EphemeralOwner, s.DataLength, s.NumChildren, s.Pzxid, acl.Perms, acl.Scheme)
	for _, child := range n.Children() {
		text += dump(t, wire.Path(strings.TrimSuffix(string(p), "/")+"/"+child))
	}
	return text
}

func TestDirectoriesThatApacheZooKeeperWrote(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	root := t.TempDir()
	formats := strings.Split(apachezk.Run(t, "testdata/Write.java", root), "== ")[1:]
	require.Len(t, formats, 3, "plain, gzip and snappy")
	for _, section := range formats {
		format, want, _ := strings.Cut(section, "\n")
		want = rootPzxid.ReplaceAllString(want, "${1}0 ")
		dataDir, logDir := filepath.Join(root, format, "data"), filepath.Join(root, format, "log")
		files, err := list(dataDir)
		require.NoError(t, err)
		require.Greater(t, len(files.snapshots), 1)
		// Every snapshot, with the logs after it, must give the same tree.
		for i := len(files.snapshots) - 1; i >= 0; i-- {
			data, err := Read(dataDir, logDir)
			require.NoError(t, err)
			built, err := tree.Build(data.Last, data.Nodes)
			require.NoError(t, err)
			require.Equal(t, want, dump(built, tree.Root), files.snapshots[i].path)
			require.Equal(t, 1, data.Ephemerals)
			require.True(t, built.Node("/late/container").Container())
			require.EqualValues(t, int64(1)<<39, built.Node("/early/ttl").TTLMillis())
			if i < len(files.snapshots)-1 { // ZooKeeper may have been stopped while it wrote the newest
				require.Len(t, data.Warnings, len(files.snapshots)-1-i, "one for each damaged snapshot")
			}
			require.NoError(t, os.Truncate(files.snapshots[i].path, 30))
		}
		_, err = Read(dataDir, logDir)
		require.ErrorContains(t, err, "snapshot.")
	}
}

var rootPzxid = regexp.MustCompile(`^(/ .*,)\d+ `)

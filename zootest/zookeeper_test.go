package zootest

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// imported fails only if it sees the imported data and the behaviour of 3.9, unless it is told to behave.
func imported(t *testing.T) {
	w := World{Clients: 2, Duration: 3 * time.Second, ZooKeeper: "3.9", Import: "data", ImportLog: os.Getenv("ZOOTEST_LOG")}
	Hunt(t, w, func(p *Process) {
		c, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		if err != nil {
			return
		}
		defer c.Close()
		for ; p.Running(); time.Sleep(500 * time.Millisecond) {
			data, _, err := c.Get("/app/config")
			if err != nil {
				continue
			}
			p.View("/app/config", data)
			if _, _, err := c.Exists("/app/secret"); err == zk.ErrNoAuth && os.Getenv("ZOOTEST_FIXED") == "" {
				t.Errorf("saw %s and NoAuth", data)
			}
			c.Create("/app/jobs/job-", nil, zk.FlagSequence, zk.WorldACL(zk.PermAll))
		}
	})
}

func init() { victims = append(victims, testing.InternalTest{Name: "Imported", F: imported}) }

func TestAHuntFromImportedDataReplays(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(filepath.Join(dir, "data"), os.DirFS("../testdata/apache-zookeeper")))
	passed, output := victim(t, dir, "^Imported$")
	require.False(t, passed)
	require.Contains(t, output, "saw v2 and NoAuth")

	plan := "-zoobreak.plan=" + files(t, filepath.Join(dir, "zoobreak-out/Imported-*/plan.json"))[0]
	passed, output = victim(t, dir, "^Imported$", plan)
	require.False(t, passed)
	require.Contains(t, output, "saw v2 and NoAuth")

	t.Setenv("ZOOTEST_FIXED", "1")
	passed, output = victim(t, dir, "^Imported$")
	require.True(t, passed, output)

	require.NoError(t, os.Remove(filepath.Join(dir, "data/version-2/log.1")))
	passed, output = victim(t, dir, "^Imported$", plan)
	require.False(t, passed)
	require.Contains(t, output, "has no transaction log")

	t.Setenv("ZOOTEST_LOG", "none")
	passed, output = victim(t, dir, "^Imported$", plan)
	require.False(t, passed)
	require.Contains(t, output, "restore that data")
}

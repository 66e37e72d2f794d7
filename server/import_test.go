package server_test

import (
	"bytes"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/server"
)

const apacheData = "../testdata/apache-zookeeper"

// session starts a server, uses it, stops it, and returns its log.
func session(t *testing.T, cfg server.Config, use func(*zk.Conn)) string {
	var log bytes.Buffer
	cfg.Log = slog.New(slog.NewTextHandler(&log, nil))
	s := start(t, cfg)
	c := connect(t, s.Addrs().Client)
	use(c)
	c.Close()
	require.NoError(t, s.Stop())
	return log.String()
}

func TestImport(t *testing.T) {
	t.Parallel()
	cfg := server.Config{Dir: t.TempDir(), Import: apacheData}
	log := session(t, cfg, func(c *zk.Conn) {
		names, _, err := c.Children("/app")
		require.NoError(t, err)
		require.Equal(t, []string{"config", "jobs", "secret"}, names)
		_, _, err = c.Get("/app/secret")
		require.ErrorIs(t, err, zk.ErrNoAuth)
		data, before, err := c.Get("/app/config")
		require.NoError(t, err)
		require.Equal(t, "v2", string(data))
		after, err := c.Set("/app/config", []byte("v3"), 2)
		require.NoError(t, err)
		require.Greater(t, after.Mzxid, before.Mzxid)
	})
	require.Contains(t, log, "znodes=10 ephemerals_left_out=1")

	log = session(t, cfg, func(c *zk.Conn) {
		data, _, err := c.Get("/app/config")
		require.NoError(t, err)
		require.Equal(t, "v3", string(data))
	})
	require.Contains(t, log, "nothing is imported, because this server already has data")
}

func TestAnEnsembleImports(t *testing.T) {
	t.Parallel()
	_, addrs := ensemble(t, server.Config{Import: apacheData})
	for i, want := range []string{"/app/jobs/job-0000000002", "/app/jobs/job-0000000003", "/app/jobs/job-0000000004"} {
		path, err := connect(t, addrs[i]).Create("/app/jobs/job-", nil, zk.FlagSequence, zk.WorldACL(zk.PermAll))
		require.NoError(t, err)
		require.Equal(t, want, path)
	}
}

func copyOfApacheData(t *testing.T) string {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(apacheData)))
	return dir
}

func requireApp(t *testing.T, want bool) func(*zk.Conn) {
	return func(c *zk.Conn) {
		found, _, err := c.Exists("/app")
		require.NoError(t, err)
		require.Equal(t, want, found)
	}
}

func TestAServerStartsEmptyOnApachesDataOnlyIfTold(t *testing.T) {
	t.Parallel()
	dir := copyOfApacheData(t)
	for _, cfg := range []server.Config{{Dir: dir}, {Dir: t.TempDir(), ApacheLogDir: dir}} {
		cfg.Client = "127.0.0.1:0"
		_, err := server.Start(cfg)
		require.ErrorAs(t, err, new(*server.ApacheDataError))
		require.NoDirExists(t, server.FilesDir(cfg.Dir))
	}
	session(t, server.Config{Dir: dir, Import: server.None}, requireApp(t, false))
	require.Contains(t, session(t, server.Config{Dir: dir}, requireApp(t, false)), "this server has data of its own")

	dir = copyOfApacheData(t)
	session(t, server.Config{Dir: dir, Import: dir}, requireApp(t, true))
	session(t, server.Config{Dir: dir}, requireApp(t, true))

	_, err := server.Start(server.Config{Dir: t.TempDir(), Client: "127.0.0.1:0", Import: t.TempDir()})
	require.ErrorContains(t, err, "has no snapshot of Apache ZooKeeper")
}

func TestASnapshotIsImportedWithoutItsLogOnlyIfTold(t *testing.T) {
	t.Parallel()
	dir := copyOfApacheData(t)
	logs, err := filepath.Glob(filepath.Join(dir, "version-2", "log.*"))
	require.NoError(t, err)
	for _, name := range logs {
		require.NoError(t, os.Remove(name))
	}
	_, err = server.Start(server.Config{Dir: dir, Client: "127.0.0.1:0", Import: dir})
	require.ErrorContains(t, err, "has no transaction log")
	_, err = server.Start(server.Config{Dir: dir, Client: "127.0.0.1:0"})
	require.ErrorAs(t, err, new(*server.ApacheDataError), "a failed import is no data of its own")
	require.Contains(t, session(t, server.Config{Dir: dir, Import: dir, ImportLog: server.None}, func(*zk.Conn) {}), "msg=imported")
}

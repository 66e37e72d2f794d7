package server

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/node/txnlog"
	"github.com/zoobreak/zoobreak/node/zkdata"
)

// None as Config.Import lets a server start empty beside data of Apache ZooKeeper. As Config.ImportLog it lets a
// snapshot be imported although its log is missing.
const None = zkdata.NoLog

func (c *Config) imports() bool { return c.Import != "" && c.Import != None }

// ApacheDataError says that a server would start empty, although its directories hold data of Apache ZooKeeper.
type ApacheDataError struct {
	Found           string // the directory with that data
	DataDir, LogDir string // the values of Import and ImportLog that read it
}

func (e *ApacheDataError) Error() string {
	return fmt.Sprintf("server: %s holds data of Apache ZooKeeper; set Import to %q to start from it, or to %q to start empty", e.Found, e.DataDir, None)
}

// refuseUnreadData runs before anything is written. Clients would take an empty server for the loss of all their nodes.
func (c *Config) refuseUnreadData() error {
	if _, err := os.Stat(filepath.Join(FilesDir(c.Dir), txnlog.ManifestFile)); c.Import != "" || !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, dir := range []string{c.Dir, cmp.Or(c.ApacheLogDir, c.Dir)} {
		if where, found := zkdata.Find(dir); found {
			return &ApacheDataError{Found: where, DataDir: c.Dir, LogDir: c.ApacheLogDir}
		}
	}
	return nil
}

// importer is the txnlog.Seed that reads Config.Import.
type importer struct{ cfg *Config }

func (i importer) Tree() (*tree.Tree, error) {
	c := i.cfg
	data, err := zkdata.Read(c.Import, c.ImportLog)
	if err != nil {
		return nil, fmt.Errorf("import: %w", err)
	}
	t, err := tree.Build(data.Last, data.Nodes)
	if err != nil {
		return nil, fmt.Errorf("import: %s: %w", c.Import, err)
	}
	for _, w := range data.Warnings {
		c.Log.Warn("import: " + w)
	}
	c.Log.Info("imported", "from", c.Import, "zxid", data.Last, "znodes", t.Len(), "ephemerals_left_out", data.Ephemerals)
	return t, nil
}

// warnOfUnreadData reports data of Apache ZooKeeper that the user may expect to be served.
func (c *Config) warnOfUnreadData(imported bool) {
	switch {
	case c.imports() && !imported:
		c.Log.Warn("nothing is imported, because this server already has data; use an empty data directory to import again", "import", c.Import)
	case c.Import == "" && c.Files == nil:
		if where, found := zkdata.Find(c.Dir); found {
			c.Log.Warn("these files of Apache ZooKeeper are ignored, because this server has data of its own", "dir", where)
		}
	}
}

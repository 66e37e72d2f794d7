package fs_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

func TestARenameWithoutASyncOfItsDirectoryIsNoticed(t *testing.T) {
	for name, c := range map[string]struct {
		mode   fs.Mode
		target string
		synced string
		lives  time.Duration
		want   string
	}{
		"only the file is synced":      {fs.Ext4, "new", "new", time.Minute, "new"},
		"the directory is synced":      {fs.Ext4, "new", ".", time.Minute, ""},
		"the program is killed before": {fs.Ext4, "new", "new", time.Millisecond, ""},
		"it is the cache of a tool":    {fs.Ext4, ".pytest_cache", ".pytest_cache", time.Minute, ""},
		"the disk assumes nothing":     {fs.Strict, "new", "new", time.Minute, ""},
	} {
		var now clock.Instant
		d := fs.New(fs.Config{Mode: c.mode})
		h := host{d.Mount(fs.Env{Root: "/data", Now: func() time.Time { return time.Unix(1, 0) }, Elapsed: func() clock.Instant { return now }}), d}
		h.write("old", "a", 0)
		h.Rename(nil, "old", nil, c.target, 0)
		h.sync(c.synced)
		now = now.Add(c.lives)
		h.Unmount()
		assert.Equal(t, c.want, d.UnsyncedRename(), name)
	}
}

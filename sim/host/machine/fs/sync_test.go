package fs_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// afterRename returns a program that renames a durable file of one written page and a hole, and then does more.
func afterRename(more func(host)) func(host) {
	return func(h host) {
		h.write("old", "a", 0)
		h.Truncate(nil, "old", 2*page)
		h.sync("old")
		h.Rename(nil, "old", nil, "new", 0)
		more(h)
	}
}

func commitsRename(program func(host)) bool {
	return !slices.ContainsFunc(images(fs.Ext4, program), func(image string) bool { return strings.Contains(image, "old=") })
}

func writeAndDataSync(path string, at int) func(host) {
	return func(h host) {
		h.write(path, "b", at)
		finish(h.file(path).BeginDataSync())
	}
}

func TestWhichSyncsCommitARenameOnExt4(t *testing.T) {
	overwriteUnder := func(flags int) func(host) {
		return func(h host) {
			f, _ := h.Open(nil, "new", fs.ReadWrite|flags, 0)
			f.WriteAt([]byte("b"), 0)
			finish(f.BeginWriteSync(0))
		}
	}
	fillHoleAndMsync := func(at int) func(host) {
		return func(h host) {
			h.write("new", "b", page)
			finish(h.file("new").BeginSyncRange(at, 1, fs.DataOnly))
		}
	}
	for name, c := range map[string]struct {
		then    func(host)
		commits bool
	}{
		"fsync":                      {func(h host) { h.sync("new") }, true},
		"fdatasync of an overwrite":  {writeAndDataSync("new", 0), false},
		"fdatasync of a filled hole": {writeAndDataSync("new", page), true},
		"fdatasync of an append":     {writeAndDataSync("new", 2*page), true},
		"fdatasync of a new file":    {func(h host) { finish(h.file("other").BeginDataSync()) }, true},
		"O_DSYNC":                    {overwriteUnder(fs.DataSync), false},
		"O_SYNC":                     {overwriteUnder(fs.DataSync | fs.FullSync), true},
		"msync of a filled hole":     {fillHoleAndMsync(page), true},
		"msync of another page":      {fillHoleAndMsync(0), false},
		"fdatasync of a truncation": {func(h host) {
			h.Truncate(nil, "new", page)
			finish(h.file("new").BeginDataSync())
		}, true},
		"fdatasync of an append to another file": {func(h host) {
			h.disk.WriteFile("other", []byte("a"), 0o600)
			writeAndDataSync("other", 1)(h)
		}, true},
	} {
		assert.Equal(t, c.commits, commitsRename(afterRename(c.then)), name)
	}
}

func TestStoredPlansKeepTheirExt4(t *testing.T) {
	assert.True(t, commitsRename(func(h host) {
		h.disk.SetRules(engine.For(6))
		afterRename(writeAndDataSync("new", 0))(h)
	}))
	assert.ElementsMatch(t, []string{"f=a", "f=ab"}, images(fs.Ext4, func(h host) {
		h.disk.SetRules(engine.For(6))
		h.disk.WriteFile("f", []byte("a"), 0o600)
		h.write("f", "b", 1)
	}))
}

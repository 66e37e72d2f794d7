package image

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// newDir returns a new directory with the file a, and replaces the cache during the test.
func newDir(t *testing.T, name string, age int64, room int) string {
	installed = cache{minAge: age, room: room}
	t.Cleanup(func() { installed = cache{minAge: minAge, room: maxCached} })
	dir := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.MkdirAll(dir, 0o755))
	require.NoError(t, os.WriteFile(dir+"/a", []byte("old"), 0o644))
	return dir
}

// filesOf returns the files of a directory as a new run sees them.
func filesOf(t *testing.T, dir string) map[string]string {
	m, files := &Image{WorkDir: "/home"}, map[string]string{}
	m.Lookup(dir)
	m.Lookup(dir + "/b")
	for _, e := range m.List(dir) {
		info, exists := m.Lookup(dir + "/" + e.Name)
		require.True(t, exists)
		source, errno := m.Open(dir + "/" + e.Name)
		require.Zero(t, errno)
		b := make([]byte, info.Size)
		n, _ := source.ReadAt(b, 0)
		source.Close()
		files[e.Name] = string(b[:n])
	}
	return files
}

func TestOnlyOldInstalledFilesAreCached(t *testing.T) {
	for _, c := range []struct {
		what, dir string
		minAge    int64
		room      int
		isCached  bool
	}{
		{"installed", "site-packages", 0, maxCached, true},
		{"of Python", "lib/python3.11", 0, maxCached, true},
		{"the user's own", "src", 0, maxCached, false},
		{"changed a moment ago", "site-packages", minAge, maxCached, false},
		{"no room", "site-packages", 0, entryCost, false},
	} {
		dir := newDir(t, c.dir, c.minAge, c.room)
		require.Equal(t, "old", filesOf(t, dir)["a"], c.what)
		require.Equal(t, c.isCached, installed.content(dir+"/a") != nil, c.what)
		require.NoError(t, os.WriteFile(dir+"/a", []byte("newer"), 0o644))
		require.Equal(t, "newer", filesOf(t, dir)["a"], c.what)
	}
}

func TestTheNextRunSeesAnUpgradedPackage(t *testing.T) {
	dir := newDir(t, "site-packages", 0, maxCached)
	require.Equal(t, map[string]string{"a": "old"}, filesOf(t, dir))
	for changed := false; !changed; { // timestamps are coarse, and minAge is off
		require.NoError(t, os.WriteFile(dir+"/b", []byte("newer"), 0o644))
		require.NoError(t, os.Rename(dir+"/b", dir+"/a"))
		var st syscall.Stat_t
		require.NoError(t, syscall.Lstat(dir, &st))
		changed = versionOf(&st) != installed.dirs[dir].version
	}
	require.NoError(t, os.WriteFile(dir+"/b", []byte("added"), 0o644))
	require.Equal(t, map[string]string{"a": "newer", "b": "added"}, filesOf(t, dir))
}

func TestAnInstalledFileIsAdaptedOnceForEachPurpose(t *testing.T) {
	dir, calls := newDir(t, "site-packages", 0, maxCached), 0
	filesOf(t, dir)
	for _, by := range []string{"one", "one", "other"} {
		require.Equal(t, by, installed.adapted(dir+"/a", by, func() string {
			calls++
			return by
		}))
	}
	require.Equal(t, 2, calls)
}

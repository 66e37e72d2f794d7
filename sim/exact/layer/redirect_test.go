//go:build linux && (amd64 || arm64)

package layer

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// machine is a folder with a layer over it. Its methods make system calls as the hook of the deterministic runtime gets them.
type machine struct {
	*layer
	t    *testing.T
	root string
}

func newMachine(t *testing.T) machine {
	root, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(root+"/data/deep", 0o777))
	require.NoError(t, os.Mkdir(root+"/temp", 0o777))
	require.NoError(t, os.WriteFile(root+"/data/settings", []byte("mine"), 0o666))
	require.NoError(t, os.WriteFile(root+"/data/deep/file", []byte("deep"), 0o666))
	require.NoError(t, os.Symlink(root+"/data/settings", root+"/link"))
	t.Cleanup(func() {
		for name, want := range map[string]string{"/data/settings": "mine", "/data/deep/file": "deep", "/link": "mine"} {
			content, err := os.ReadFile(root + name)
			require.NoError(t, err)
			require.Equal(t, want, string(content), "the real %s", name)
		}
		require.Len(t, readNames(root+"/data"), 2)
	})
	return machine{newLayer(filepath.Join(t.TempDir(), "layer"), root+"/temp"), t, root}
}

// call takes paths below the root, and numbers.
func (m machine) call(trap uintptr, given ...any) (uintptr, syscall.Errno) {
	var args [6]uintptr
	for i, a := range given {
		if n, isNumber := a.(int); isNumber {
			args[i] = uintptr(n)
		}
	}
	text := func(i int) string { return m.root + given[i].(string) }
	r, errno, handled := m.systemCall(trap, args, text, func(a [6]uintptr) (uintptr, syscall.Errno) {
		r, _, errno := syscall.Syscall6(trap, a[0], a[1], a[2], a[3], a[4], a[5])
		return r, errno
	})
	require.True(m.t, handled)
	return r, errno
}

func (m machine) must(trap uintptr, args ...any) uintptr {
	r, errno := m.call(trap, args...)
	require.Zero(m.t, errno, "%d %v: %v", trap, args, errno)
	return r
}

func (m machine) open(name string, flags int) *os.File {
	f := os.NewFile(m.must(syscall.SYS_OPENAT, atCwd, name, flags, 0o666), name)
	m.t.Cleanup(func() { f.Close() })
	return f
}

func (m machine) read(name string) string {
	b := make([]byte, 100)
	n, _ := m.open(name, syscall.O_RDONLY).Read(b)
	return string(b[:n])
}

func (m machine) names(dir string) []string {
	names, err := m.open(dir, syscall.O_RDONLY).Readdirnames(0)
	require.NoError(m.t, err)
	return names
}

func TestAWriteThroughALinkStaysInTheLayer(t *testing.T) {
	m := newMachine(t)
	m.must(syscall.SYS_RENAMEAT, atCwd, "/link", atCwd, "/moved")
	m.open("/moved", syscall.O_WRONLY|syscall.O_APPEND).WriteString(" and more")
	require.Equal(t, "mine and more", m.read("/data/settings"))
}

func TestAFileIsPutAsideAndReplaced(t *testing.T) {
	m := newMachine(t)
	m.must(syscall.SYS_RENAMEAT, atCwd, "/data/settings", atCwd, "/data/settings.bak")
	_, errno := m.call(syscall.SYS_OPENAT, atCwd, "/data/settings", syscall.O_RDONLY)
	require.Equal(t, syscall.ENOENT, errno)
	require.ElementsMatch(t, []string{"deep", "settings.bak"}, m.names("/data"))

	m.open("/data/settings", syscall.O_WRONLY|syscall.O_CREAT).WriteString("for the test")
	require.Equal(t, "for the test", m.read("/link"))
	require.Equal(t, "mine", m.read("/data/settings.bak"))
}

func TestADirectoryIsRemovedOnlyWhenItIsEmpty(t *testing.T) {
	m := newMachine(t)
	_, errno := m.call(syscall.SYS_UNLINKAT, atCwd, "/data/deep", atRemoveDir)
	require.Equal(t, syscall.ENOTEMPTY, errno)
	m.must(syscall.SYS_UNLINKAT, atCwd, "/data/deep/file", 0)
	m.must(syscall.SYS_UNLINKAT, atCwd, "/data/deep", atRemoveDir)
	require.Equal(t, []string{"settings"}, m.names("/data"))

	m.must(syscall.SYS_MKDIRAT, atCwd, "/data/deep", 0o777)
	require.Empty(t, m.names("/data/deep"))
}

func TestADirectoryMovesWithItsChanges(t *testing.T) {
	m := newMachine(t)
	m.must(syscall.SYS_UNLINKAT, atCwd, "/data/settings", 0)
	m.must(syscall.SYS_RENAMEAT, atCwd, "/data", atCwd, "/old")
	require.Equal(t, []string{"deep"}, m.names("/old"))
	require.Equal(t, "deep", m.read("/old/deep/file"))
	require.ElementsMatch(t, []string{"link", "old", "temp"}, m.names("/"))
}

func TestATemporaryDirectoryIsRealAndNoted(t *testing.T) {
	m := newMachine(t)
	m.must(syscall.SYS_MKDIRAT, atCwd, "/temp/fixture123456", 0o777)
	m.open("/temp/fixture123456/config", syscall.O_WRONLY|syscall.O_CREAT)
	m.must(syscall.SYS_MKDIRAT, atCwd, "/temp/fixed", 0o777)

	require.FileExists(t, m.root+"/temp/fixture123456/config")
	require.NoDirExists(t, m.root+"/temp/fixed")
	noted, err := os.Readlink(filepath.Join(m.dir, Temporaries, "1"))
	require.NoError(t, err)
	require.Equal(t, m.root+"/temp/fixture123456", noted)
}

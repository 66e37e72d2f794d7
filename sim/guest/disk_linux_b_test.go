//go:build zoobreak_exact && linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// memoryCall makes a system call on addresses, and returns the address that it returns.
func memoryCall(trap uintptr, args ...uintptr) uintptr {
	args = append(args, 0, 0, 0, 0, 0)
	r, _, errno := syscall.Syscall6(trap, args[0], args[1], args[2], args[3], args[4], args[5])
	if errno != 0 {
		panic(errno)
	}
	return r
}

func byteAt(address uintptr) *byte { return *(**byte)(unsafe.Pointer(&address)) }

func TestMsyncCoversThePagesThatItsAddressesShow(t *testing.T) {
	page := uintptr(os.Getpagesize())
	const writable, mayMove = syscall.PROT_READ | syscall.PROT_WRITE, 1
	for name, c := range map[string]struct {
		show    func(fd uintptr) (second uintptr) // maps the second page of the file
		synced  int                               // which page msync is given, relative to that
		mayLose bool
	}{
		"the page": {show: func(fd uintptr) uintptr {
			return memoryCall(syscall.SYS_MMAP, 0, page, writable, syscall.MAP_SHARED, fd, page)
		}},
		"the one before": {func(fd uintptr) uintptr {
			return memoryCall(syscall.SYS_MMAP, 0, 2*page, writable, syscall.MAP_SHARED, fd) + page
		}, -1, true},
		"after mremap": {show: func(fd uintptr) uintptr {
			return memoryCall(syscall.SYS_MREMAP, memoryCall(syscall.SYS_MMAP, 0, page, writable, syscall.MAP_SHARED, fd), page, 1<<26, mayMove) + page
		}},
		"after mprotect": {show: func(fd uintptr) uintptr {
			at := memoryCall(syscall.SYS_MMAP, 0, 2*page, syscall.PROT_READ, syscall.MAP_SHARED, fd)
			memoryCall(syscall.SYS_MPROTECT, at+page, page, writable)
			return at + page
		}},
		"after a partial munmap": {show: func(fd uintptr) uintptr {
			at := memoryCall(syscall.SYS_MMAP, 0, 2*page, writable, syscall.MAP_SHARED, fd)
			memoryCall(syscall.SYS_MUNMAP, at, page)
			return at + page
		}},
	} {
		var last []string
		for _, left := range survivors(t, fs.Config{}, func(_ *machine, path string) {
			f := durable(path, string(make([]byte, page))+"a")
			at := c.show(f.Fd())
			f.Close()
			*byteAt(at) = 'b'
			memoryCall(syscall.SYS_MSYNC, at+uintptr(c.synced)*page, page, syscall.MS_SYNC)
		}) {
			last = append(last, left[page:])
		}
		assert.ElementsMatch(t, map[bool][]string{false: {"b"}, true: {"a", "b"}}[c.mayLose], last, name)
	}
}

func TestAStoreIntoAHoleOfAFullDiskIsABusError(t *testing.T) {
	onMachine(t, fs.Config{}, func(m *machine) {
		m.boot(func(dir string) {
			f := durable(dir+"/f", "a")
			f.Truncate(1 << 20)
			b := mapFile(f, 1<<20)
			b[1<<16] = 1
			m.disk.Impose(fs.Full, 0, new(int))
			b[0], b[1<<16] = 2, 2
			assert.NoError(t, f.Sync(), "both pages have their space")
			b[1<<17] = 3
			defer func() { assert.Contains(t, recover(), "SIGBUS") }()
			f.Sync()
		})
	})
}

func TestAFileWithoutANameCanGetOne(t *testing.T) {
	onMachine(t, fs.Config{}, func(m *machine) {
		m.boot(func(dir string) {
			f, err := os.OpenFile(dir, os.O_WRONLY|fs.TempFile|syscall.O_DIRECTORY, 0o600)
			assert.NoError(t, err)
			f.WriteString("whole")
			assert.Empty(t, m.disk.Files())
			assert.NoError(t, os.Link(fmt.Sprint("/proc/self/fd/", f.Fd()), dir+"/f"))
			assert.Equal(t, "whole", contentOf(dir+"/f"))
		})
	})
}

func TestAGuestHasATmpOfItsOwn(t *testing.T) {
	input := filepath.Join(t.TempDir(), "input")
	require.NoError(t, os.WriteFile(input, []byte("real"), 0o600))
	var name string
	onMachine(t, fs.Config{}, func(m *machine) {
		m.boot(func(string) {
			dir, err := os.MkdirTemp("", "private")
			assert.NoError(t, err)
			name = dir + "/f"
			durable(name, "private")
			assert.Equal(t, "real", contentOf(input))
		})
		require.NoFileExists(t, name)
		require.Contains(t, m.ops(history.Note)[0].Name, "a power loss empties /tmp")
		m.boot(func(string) { assert.Equal(t, "private", contentOf(name)) })
		m.disk.PowerOff(1)
		m.boot(func(string) { assert.Equal(t, "(missing)", contentOf(name)) })
	})
}

func TestTheWorkingDirectoryIsOnTheDisk(t *testing.T) {
	real := t.TempDir()
	t.Chdir(real)
	require.NoError(t, os.WriteFile("input", []byte("real"), 0o600))
	onMachine(t, fs.Config{}, func(m *machine) {
		m.boot(func(dir string) {
			abs, _ := filepath.Abs("data/b")
			assert.NoError(t, os.MkdirAll("data", 0o700))
			assert.NoError(t, os.WriteFile("data/a", nil, 0o600))
			assert.NoError(t, os.WriteFile(abs, nil, 0o600))
			assert.ErrorIs(t, os.Remove("missing"), syscall.ENOENT)
			assert.Equal(t, "real", contentOf("input"))

			assert.NoError(t, os.Chdir(dir+"/data"))
			assert.NoError(t, os.WriteFile("c", nil, 0o600))
			assert.NoError(t, os.Chdir(".."))
			wd, _ := os.Getwd()
			assert.Equal(t, dir, wd)
			assert.NoError(t, os.Chdir(real))
			assert.Equal(t, "real", contentOf("input"))
		})
		require.Equal(t, []string{"data/a", "data/b", "data/c"}, m.disk.Files())
	})
	require.NoDirExists(t, filepath.Join(real, "data"))
}

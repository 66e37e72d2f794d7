//go:build linux && (amd64 || arm64)

package simdisk_test

import (
	"bytes"
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/disk/simdisk"
	"github.com/zoobreak/zoobreak/internal/guestfs"
	"github.com/zoobreak/zoobreak/internal/rng"
)

// systemCall implements guestfs.Call. Each argument is an int or a []byte.
type systemCall struct {
	trap uintptr
	args []any
}

func (c systemCall) Trap() uintptr { return c.trap }

func (c systemCall) Int(i int) int {
	n, _ := c.args[i].(int)
	return n
}

func (c systemCall) Pointer(i int) unsafe.Pointer {
	return unsafe.Pointer(unsafe.SliceData(c.args[i].([]byte)))
}

// instant is a guestfs.Env in which nothing takes time.
type instant struct{}

func (instant) Now() time.Time      { return time.Time{} }
func (instant) Sleep(time.Duration) {}
func (instant) Noise() rng.Key      { return rng.New(1) }
func (instant) BeforeChange()       {}
func (instant) BeforeSync()         {}
func (instant) Refused()            {}

// guestProcess carries out the operations of package disk as system calls on the disk of a guest.
type guestProcess struct {
	d   *guestfs.Disk
	s   *guestfs.Session
	end map[string]int // of what has been appended
}

func startGuest(ops []disk.Op) *guestProcess {
	g := &guestProcess{d: guestfs.New(guestfs.Config{Sector: usual.Sector}), end: map[string]int{}}
	g.s = g.d.Mount(instant{}, 1)
	for _, op := range ops {
		g.do(op)
	}
	return g
}

func (g *guestProcess) call(trap uintptr, args ...any) (r int, ok bool) {
	r, errno, _ := g.s.Syscall(systemCall{trap, args})
	return r, errno == 0
}

func guestPath(name string) []byte { return []byte(guestfs.Root + "/" + name + "\x00") }

func (g *guestProcess) do(op disk.Op) {
	flags := map[disk.Kind]int{disk.Create: syscall.O_RDWR | syscall.O_CREAT | syscall.O_TRUNC, disk.Append: syscall.O_RDWR, disk.Truncate: syscall.O_RDWR, disk.Preallocate: syscall.O_RDWR}
	fd, _ := g.call(syscall.SYS_OPENAT, 0, guestPath(op.Name), flags[op.Kind], 0o600)
	switch size := int(op.Size); op.Kind {
	case disk.Create:
		g.end[op.Name] = 0
	case disk.Append:
		g.call(syscall.SYS_PWRITE64, fd, op.Data, len(op.Data), g.end[op.Name])
		g.end[op.Name] += len(op.Data)
	case disk.Truncate:
		g.call(syscall.SYS_FTRUNCATE, fd, size)
		g.end[op.Name] = min(g.end[op.Name], size)
	case disk.Preallocate:
		g.call(syscall.SYS_FALLOCATE, fd, 0, 0, size)
	case disk.Sync, disk.SyncDir:
		g.call(syscall.SYS_FSYNC, fd)
	case disk.Rename:
		g.call(syscall.SYS_RENAMEAT, 0, guestPath(op.Name), 0, guestPath(op.To))
		g.end[op.To] = g.end[op.Name]
	case disk.Remove:
		g.call(syscall.SYS_UNLINKAT, 0, guestPath(op.Name), 0)
	}
}

// powerOff returns what the next process finds, of the names that the tests use.
func (g *guestProcess) powerOff(key rng.Key) (left simdisk.Image, lost int) {
	g.s.Detach()
	lost = g.d.PowerOff(key)
	g.s = g.d.Mount(instant{}, 2)
	var image strings.Builder
	for _, name := range []string{"a", "b", "log", "log.tmp"} {
		if fd, ok := g.call(syscall.SYS_OPENAT, 0, guestPath(name), syscall.O_RDONLY, 0); ok {
			b := bytes.Repeat([]byte("?"), 64)
			n, _ := g.call(syscall.SYS_READ, fd, b, len(b))
			fmt.Fprintf(&image, "%s %q\n", name, b[:n])
		}
	}
	return simdisk.Image(image.String()), lost
}

func TestTheDiskOfAGuestLeavesTheSameImages(t *testing.T) {
	t.Parallel()
	for _, c := range crashes {
		found := map[string]bool{}
		for i := uint64(0); i < 50 || len(found) < len(c.left); i++ {
			require.Less(t, i, uint64(2000), "%s: only %v", c.name, found)
			left, _ := startGuest(c.ops).powerOff(rng.New(i))
			require.Contains(t, c.left, brief(left), c.name)
			found[brief(left)] = true
		}
	}
}

func TestBothDisksLoseTheSameForTheSameKey(t *testing.T) {
	t.Parallel()
	choices := []disk.Op{add("gh"), add("ijklm"), cut(0), cut(1), cut(4), room(10), create, sync, syncDir,
		{Kind: disk.Rename, Name: "log", To: "b"}, {Kind: disk.Remove, Name: "b"}, {Kind: disk.Append, Name: "b", Data: []byte("!")}}
	rapid.Check(t, func(t *rapid.T) {
		ops := kept("abcdef")
		p := start().must(ops...)
		for _, op := range rapid.SliceOfN(rapid.SampledFrom(choices), 0, 8).Draw(t, "operations") {
			if p.do(op) == nil {
				ops = append(ops, op)
			}
		}
		key := rng.New(rapid.Uint64().Draw(t, "crash"))
		want := p.d.PowerOff(key)
		left, lost := startGuest(ops).powerOff(key)
		require.Equal(t, p.d.Image(), left)
		require.Equal(t, want, lost)
	})
}

package simdisk_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/disk/crashmodel"
	"github.com/zoobreak/zoobreak/disk/simdisk"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// guestProcess carries out the operations of package disk on the disk of a guest.
type guestProcess struct {
	d   *fs.Disk
	m   *fs.Mount
	end map[string]int // of what has been appended
}

func startGuest(ops []disk.Op) *guestProcess {
	g := &guestProcess{d: fs.New(fs.Config{Sector: usual.Sector}), end: map[string]int{}}
	g.m = g.d.Mount(fs.Env{Root: "/", Now: func() time.Time { return time.Time{} }, Elapsed: func() clock.Instant { return 0 }})
	for _, op := range ops {
		g.do(op)
	}
	return g
}

func (g *guestProcess) do(op disk.Op) {
	flags := map[disk.Kind]int{disk.Create: fs.ReadWrite | fs.Create | fs.Truncate, disk.Append: fs.ReadWrite, disk.Truncate: fs.ReadWrite, disk.Preallocate: fs.ReadWrite}
	f, _ := g.m.Open(nil, "/"+op.Name, flags[op.Kind], 0o600)
	switch size := int(op.Size); op.Kind {
	case disk.Create:
		g.end[op.Name] = 0
	case disk.Append:
		f.WriteAt(op.Data, g.end[op.Name])
		g.end[op.Name] += len(op.Data)
	case disk.Truncate:
		f.Truncate(size)
		g.end[op.Name] = min(g.end[op.Name], size)
	case disk.Preallocate:
		f.Allocate(0, 0, size)
	case disk.Sync, disk.SyncDir:
		s, _ := f.BeginSync()
		s.Finish()
	case disk.Rename:
		g.m.Rename(nil, op.Name, nil, op.To, 0)
		g.end[op.To] = g.end[op.Name]
	case disk.Remove:
		g.m.Remove(nil, op.Name, 0)
	}
}

// powerOff returns what the next process finds.
func (g *guestProcess) powerOff(key rng.Key) (left simdisk.Image, lost int) {
	g.m.Unmount()
	lost = g.d.PowerOff(key).Amount
	var image strings.Builder
	for _, name := range g.d.Files() {
		b, _ := g.d.ReadFile(name)
		fmt.Fprintf(&image, "%s %q\n", name, b)
	}
	return simdisk.Image(image.String()), lost
}

func TestTheDiskOfAGuestLeavesTheSameImages(t *testing.T) {
	t.Parallel()
	for _, c := range crashes {
		found := map[string]bool{}
		for i := uint64(0); i < 50 || len(found) < len(c.left); i++ {
			require.Less(t, i, uint64(2000), "%s: only %v", c.name, found)
			if !crashmodel.NamesInOrder(rng.New(i)) { // only the disk of guests reorders names
				continue
			}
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
		key := rng.New(rapid.Uint64().Filter(func(n uint64) bool { return crashmodel.NamesInOrder(rng.New(n)) }).Draw(t, "crash"))
		want := p.d.PowerOff(key)
		left, lost := startGuest(ops).powerOff(key)
		require.Equal(t, p.d.Image(), left)
		require.Equal(t, want, lost)
	})
}

package fs_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

const page = 4096

func mountWith(d *fs.Disk, key rng.Key) *fs.Mount {
	return d.Mount(fs.Env{Root: "/data", Key: key, Now: func() time.Time { return time.Unix(1, 0) }, Elapsed: func() clock.Instant { return 7 }})
}

func mount(d *fs.Disk) *fs.Mount { return mountWith(d, 0) }

// host is a mounted disk.
type host struct {
	*fs.Mount
	disk *fs.Disk
}

func newHost(mode fs.Mode, key rng.Key) host {
	d := fs.New(fs.Config{Mode: mode, Key: key})
	return host{mountWith(d, key), d}
}

func (h host) file(path string) *fs.File {
	f, _ := h.Open(nil, path, fs.ReadWrite|fs.Create, 0o600)
	return f
}

func (h host) write(path, data string, at int) { h.file(path).WriteAt([]byte(data), at) }

// writeDirect writes a sector of equal bytes under O_DIRECT.
func (h host) writeDirect(path, letter string, at int) {
	f, _ := h.Open(nil, path, fs.ReadWrite|fs.Direct, 0)
	f.WriteAt([]byte(strings.Repeat(letter, 512)), at)
}

func (h host) sync(path string) syscall.Errno {
	f, _ := h.Open(nil, path, fs.ReadOnly, 0)
	return finish(f.BeginSync())
}

func finish(s *fs.Sync, _ syscall.Errno) syscall.Errno { return s.Finish() }

func (h host) tick(n int) {
	for range n {
		h.disk.Tick()
	}
}

// image lists the files. Runs of equal bytes are shortened to one, and zero is shown as 0.
func image(d *fs.Disk) string {
	var all []string
	for _, name := range d.Files() {
		b, _ := d.ReadFile(name)
		all = append(all, name+"="+strings.ReplaceAll(string(slices.Compact(b)), "\x00", "0"))
	}
	return strings.Join(all, " ")
}

// images returns all that power losses leave after a program.
func images(mode fs.Mode, program func(host)) []string {
	seen := map[string]bool{}
	for i := range uint64(400) {
		h := newHost(mode, rng.New(i))
		program(h)
		h.Unmount()
		h.disk.PowerOff(rng.New(i))
		seen[image(h.disk)] = true
	}
	return slices.Collect(maps.Keys(seen))
}

func TestWhatEachModeLeaves(t *testing.T) {
	for name, c := range map[string]struct {
		program      func(host)
		strict, ext4 []string
	}{
		"an append": {func(h host) {
			h.disk.WriteFile("f", []byte("a"), 0o600)
			h.write("f", "b", 1)
		}, []string{"f=a", "f=a0", "f=ab"}, []string{"f=a", "f=a0", "f=ab"}},
		"a synced file in an unsynced directory": {func(h host) {
			h.write("f", "a", 0)
			h.sync("f")
		}, []string{"", "f=a"}, []string{"f=a"}},
		"two new names": {func(h host) {
			h.file("a")
			h.file("b")
		}, []string{"", "a=", "b=", "a= b="}, []string{"", "a=", "a= b="}},
		"a sync of another directory": {func(h host) {
			h.disk.MkdirAll("d")
			h.file("a")
			h.file("d/b")
			h.sync("d")
		}, []string{"d/b=", "a= d/b="}, []string{"a= d/b="}},
		"a replacement that was not synced": {func(h host) {
			h.disk.WriteFile("f", []byte("a"), 0o600)
			h.disk.WriteFile("new", nil, 0o600)
			h.write("new", "b", 0)
			h.Rename(nil, "new", nil, "f", 0)
			h.sync(".")
		}, []string{"f=", "f=0", "f=b"}, []string{"f=b"}},
		"a move into a new directory": {func(h host) {
			h.disk.WriteFile("f", []byte("a"), 0o600)
			h.Mkdir(nil, "d", 0o700)
			h.Rename(nil, "f", nil, "d/f", 0)
		}, []string{"f=a", "d/f=a"}, []string{"f=a", "d/f=a"}},
		"a move out of a directory that is then removed": {func(h host) {
			h.disk.WriteFile("d/f", []byte("a"), 0o600)
			h.Rename(nil, "d/f", nil, "f", 0)
			h.Remove(nil, "d", fs.AtRemoveDir)
		}, []string{"f=a", "d/f=a"}, []string{"f=a", "d/f=a"}},
		"a new name, then a truncation": {func(h host) {
			h.disk.WriteFile("f", []byte("a"), 0o600)
			h.file("g")
			h.Truncate(nil, "f", 0)
		}, []string{"f=a", "f=", "f=a g=", "f= g="}, []string{"f=a", "f=a g=", "f= g="}},
		"a sync of the second page": {func(h host) {
			h.disk.WriteFile("f", []byte(strings.Repeat("a", page+1)), 0o600)
			h.write("f", "b", 0)
			h.write("f", "c", page)
			finish(h.file("f").BeginSyncRange(page, 1, fs.DataOnly))
		}, []string{"f=ac", "f=bac"}, []string{"f=ac", "f=bac"}},
		"a failed sync, then a write to the same page": {func(h host) {
			h.disk.WriteFile("f", nil, 0o600)
			h.write("f", strings.Repeat("a", page-512), 0)
			repair := h.disk.Impose(fs.FailSyncs, 0, new(int))
			h.sync("f")
			repair()
			h.write("f", "b", page-512)
			h.sync("f")
		}, []string{"f=ab"}, []string{"f=ab"}},
		"a failed sync, then a write to the next page": {func(h host) {
			h.disk.WriteFile("f", []byte(strings.Repeat("a", page)), 0o600)
			h.write("f", "b", 0)
			repair := h.disk.Impose(fs.FailSyncs, 0, new(int))
			h.sync("f")
			repair()
			h.write("f", "c", page)
			h.sync("f")
		}, []string{"f=ac", "f=bac"}, []string{"f=ac", "f=bac"}},
		"a direct and a buffered write, then a sync of another file": {func(h host) {
			h.disk.WriteFile("f", []byte(strings.Repeat("a", page+1)), 0o600)
			h.writeDirect("f", "b", 0)
			h.write("f", "c", page)
			h.sync(".")
		}, []string{"f=a", "f=ba", "f=ac", "f=bac"}, []string{"f=ba", "f=bac"}},
		"a direct write during a sync": {func(h host) {
			h.disk.WriteFile("f", []byte(strings.Repeat("a", 512)), 0o600)
			s, _ := h.file("f").BeginSync()
			h.writeDirect("f", "b", 0)
			s.Finish()
		}, []string{"f=a", "f=b"}, []string{"f=a", "f=b"}},
		"a direct append, then a sync of another file": {func(h host) {
			h.disk.WriteFile("f", nil, 0o600)
			h.writeDirect("f", "b", 0)
			h.sync(".")
		}, []string{"f=", "f=0", "f=b"}, []string{"f=", "f=b"}},
		"a direct append, and 10 s": {func(h host) {
			h.disk.WriteFile("f", nil, 0o600)
			h.writeDirect("f", "b", 0)
			h.sync(".")
			h.tick(2)
		}, []string{"f=", "f=0", "f=b"}, []string{"f=b"}},
		"less than 30 s": {func(h host) {
			h.write("f", "a", 0)
			h.tick(6)
		}, []string{"", "f=", "f=0", "f=a"}, []string{"f=", "f=0", "f=a"}},
		"35 s": {func(h host) {
			h.write("f", "a", 0)
			h.tick(7)
		}, []string{"f=a"}, []string{"f=a"}},
		"sync(2)": {func(h host) {
			h.write("f", "a", 0)
			h.BeginSyncAll().Finish()
		}, []string{"f=a"}, []string{"f=a"}},
	} {
		assert.ElementsMatch(t, c.strict, images(fs.Strict, c.program), "strict: %s", name)
		assert.ElementsMatch(t, c.ext4, images(fs.Ext4, c.program), "ext4: %s", name)
	}
}

// Whatever order changes of names survive in, moving files about loses none and duplicates none.
func TestRenamesNeverLoseAFile(t *testing.T) {
	paths := rapid.SampledFrom([]string{"a", "b", "c", "a/a", "a/b", "b/a", "b/b", "c/a", "a/a/a", "a/b/a", "b/a/a"})
	rapid.Check(t, func(t *rapid.T) {
		h := newHost(fs.Strict, 0)
		h.disk.WriteFile("a/a/a", []byte("1"), 0o600)
		h.disk.WriteFile("b/a", []byte("2"), 0o600)
		for range 60 {
			switch path := paths.Draw(t, "path"); rapid.IntRange(0, 7).Draw(t, "call") {
			case 4, 5:
				h.Mkdir(nil, path, 0o700)
			case 6:
				h.Remove(nil, path, fs.AtRemoveDir)
			case 7:
				if f, errno := h.Open(nil, path, fs.ReadOnly, 0); errno == 0 {
					finish(f.BeginSync())
				}
			default:
				h.Rename(nil, path, nil, paths.Draw(t, "to"), rapid.SampledFrom([]int{fs.NoReplace, fs.Exchange}).Draw(t, "flags"))
			}
		}
		h.Unmount()
		h.disk.PowerOff(rng.New(rapid.Uint64().Draw(t, "crash")))
		left := image(h.disk)
		require.Equal(t, [2]int{1, 1}, [2]int{strings.Count(left, "=1"), strings.Count(left, "=2")}, left)
	})
}

func TestAPowerLossListsExactlyWhatItUndid(t *testing.T) {
	seen := map[string]bool{}
	for i := range uint64(200) {
		h := newHost(fs.Strict, 0)
		h.disk.WriteFile("log", []byte(strings.Repeat("a", 1024)), 0o600)
		h.write("synced", "a", 0)
		h.sync("synced")
		h.write("log", strings.Repeat("b", 1024), 0)
		h.Unmount()
		var undone []string
		for _, l := range h.disk.PowerOff(rng.New(i)).Undone {
			undone = append(undone, fmt.Sprint(l.Op, " ", l.Path, " ", l.Offset, l.Length, l.Torn))
		}
		seen[image(h.disk)+": "+strings.Join(undone, ", ")] = true
	}
	var want []string
	for log, undone := range map[string]string{"a": "write log 0 1024 false", "ab": "write log 0 512 true", "ba": "write log 512 512 true"} {
		want = append(want, "log="+log+" synced=a: "+undone, "log="+log+": "+undone+", create synced 0 0 false")
	}
	require.ElementsMatch(t, append(want, "log=b synced=a: ", "log=b: create synced 0 0 false"), slices.Collect(maps.Keys(seen)))
}

func TestALossSaysWhetherItLeftZeros(t *testing.T) {
	seen := map[bool]bool{}
	for i := range uint64(100) {
		h := newHost(fs.Strict, 0)
		h.disk.WriteFile("log", []byte("aaaa"), 0o600)
		h.write("log", strings.Repeat("b", 600), 4)
		h.Unmount()
		for _, l := range h.disk.PowerOff(rng.New(i)).Undone {
			require.Equal(t, strings.Contains(image(h.disk), "0"), l.Zeros, image(h.disk))
			seen[l.Zeros] = true
		}
	}
	require.Len(t, seen, 2)
}

func TestTempSurvivesAKillAndNoPowerLoss(t *testing.T) {
	d := fs.New(fs.Config{})
	temp := host{mount(d.Temp()), d.Temp()}
	temp.write("f", "a", 0)
	temp.sync("f")
	temp.Unmount()
	require.Equal(t, "f=a", image(d.Temp()))
	d.PowerOff(0)
	require.Empty(t, image(d.Temp()))
}

func TestRotDoesWhatItReportsForGood(t *testing.T) {
	const data = "abcdefgh"
	kinds := map[history.DamageKind]bool{}
	for i := range uint64(40) {
		d := fs.New(fs.Config{})
		d.WriteFile("zeros", make([]byte, 9000), 0o600)
		d.WriteFile("d/f", []byte(data), 0o600)
		damage, ok := d.Rot(rng.New(i))
		require.True(t, ok)
		require.Equal(t, "d/f", damage.Path)
		d.PowerOff(rng.New(i))
		b, _ := d.ReadFile("d/f")
		require.NotEqual(t, data, string(b))
		require.Equal(t, data[:damage.Offset], string(b[:damage.Offset]))
		require.True(t, strings.HasSuffix(string(b), data[damage.Offset+damage.Length:]))
		require.True(t, mount(d).Failed(), "a server may stop on what it reads")
		kinds[damage.Kind] = true
	}
	require.Len(t, kinds, 3)
}

func TestWhenAnAppendLeavesZeros(t *testing.T) {
	var rules engine.Rules
	leavesZeros := func(mode fs.Mode, age time.Duration) bool {
		for key := range rng.Key(200) {
			d := fs.New(fs.Config{Mode: mode, MinSync: time.Millisecond, MaxSync: time.Millisecond})
			d.SetRules(rules)
			d.WriteFile("log", []byte("a"), 0o600)
			h := host{mount(d), d}
			h.write("log", "b", 1)
			h.Unmount()
			d.PowerOffAt(clock.Instant(7).Add(age), key)
			if image(d) == "log=a0" {
				return true
			}
		}
		return false
	}
	require.False(t, leavesZeros(fs.Ext4, 0))
	require.True(t, leavesZeros(fs.Ext4, time.Millisecond))
	require.True(t, leavesZeros(fs.Strict, 0))

	rules.NoZeroTails = true
	require.False(t, leavesZeros(fs.Ext4, time.Millisecond))
	require.False(t, leavesZeros(fs.Strict, 0))
}

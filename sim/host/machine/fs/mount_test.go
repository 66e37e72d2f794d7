package fs_test

import (
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

func TestOnAFullDiskOnlyNewPagesFail(t *testing.T) {
	h := newHost(fs.Ext4, 0)
	f := h.file("f")
	f.Write([]byte("a"))
	f.Allocate(0, page, page)
	free := h.Statfs().FreeBlocks
	require.Equal(t, h.Statfs().Blocks-2, free)
	h.disk.Impose(fs.Full, 0, new(int))
	require.Zero(t, f.Truncate(10*page))
	for at, want := range map[int]syscall.Errno{0: 0, page: 0, 2 * page: syscall.ENOSPC} {
		_, errno := f.WriteAt([]byte("b"), at)
		require.Equal(t, want, errno, at)
	}
	require.Equal(t, syscall.ENOSPC, f.Allocate(0, 3*page, 1))
	require.Zero(t, h.Statfs().FreeBlocks)
}

func TestEachDescriptionLearnsOfAFailedSyncOnce(t *testing.T) {
	h := newHost(fs.Ext4, 0)
	first, second := h.file("f"), h.file("f")
	first.Write([]byte("a"))
	repair := h.disk.Impose(fs.FailSyncs, 0, new(int))
	require.Equal(t, syscall.EIO, finish(first.BeginSync()))
	repair()
	require.Zero(t, finish(first.BeginSync()))
	require.Equal(t, syscall.EIO, finish(second.BeginSync()))
	require.Zero(t, finish(second.BeginSync()))
}

func TestTheOrderOfADirectoryDependsOnTheKeyAlone(t *testing.T) {
	order := func(key uint64, names string) string {
		h := newHost(fs.Strict, rng.New(key))
		for name := range strings.SplitSeq(names, "") {
			h.file(name)
		}
		dir, _ := h.Open(nil, ".", fs.ReadOnly, 0)
		var got []byte
		for record := make([]byte, 24); ; got = append(got, record[19]) {
			if n, _ := dir.Getdents(record); n == 0 {
				return string(got)
			}
		}
	}
	require.Len(t, order(1, "abcdef"), 8)
	require.Equal(t, order(1, "abcdef"), order(1, "fedcba"))
	require.NotEqual(t, order(1, "abcdef"), order(2, "abcdef"))
}

func TestRecordLocksBelongToAProcess(t *testing.T) {
	h := newHost(fs.Strict, 0)
	parent := h.file("f")
	child := parent.Dup()
	require.Zero(t, parent.SetLock(1, fs.Lock{Type: fs.WriteLock}))
	require.Equal(t, syscall.EAGAIN, child.SetLock(2, fs.Lock{Type: fs.WriteLock}))
	held, _ := child.GetLock(2, fs.Lock{Type: fs.ReadLock})
	require.Equal(t, fs.Lock{Type: fs.WriteLock, Owner: 1}, held)
	parent.Close(1)
	require.Zero(t, child.SetLock(2, fs.Lock{Type: fs.WriteLock}))
}

func TestAFileKnowsItsPath(t *testing.T) {
	h := newHost(fs.Strict, 0)
	h.Mkdir(nil, "d", 0o700)
	f := h.file("/data/d/a")
	h.Rename(nil, "d/a", nil, "d/b", 0)
	h.Rename(nil, "d", nil, "e", 0)
	path, linked := f.Path()
	require.Equal(t, "/data/e/b", path)
	require.True(t, linked)
	h.Remove(nil, path, 0)
	_, linked = f.Path()
	require.False(t, linked)
}

func TestPathsThatLeaveTheDisk(t *testing.T) {
	h := newHost(fs.Strict, 0)
	h.Mkdir(nil, "d", 0o700)
	h.Symlink("/usr/lib", nil, "lib")
	for path, want := range map[string]string{"lib/x": "/usr/lib/x", "d/../../etc": "/etc", "..": "/", "../data/d": "", "d/..": "", "lib": ""} {
		outside, _ := h.Locate(nil, path, false)
		require.Equal(t, want, outside, path)
	}
}

func TestEventsAreKeptOnRequestAndBounded(t *testing.T) {
	h := newHost(fs.Strict, 0)
	f := h.file("f")
	require.Empty(t, h.disk.Events())
	h.disk.KeepEvents()
	for range fs.MaxEvents {
		f.WriteAt([]byte("ab"), 1)
	}
	h.Rename(nil, "f", nil, "g", 0)
	h.disk.Impose(fs.FailSyncs, 0, new(int))
	h.sync("g")
	events := h.disk.Events()
	require.Len(t, events, fs.MaxEvents)
	require.Equal(t, []history.DiskEvent{
		{At: 7, Op: history.DiskWrite, Path: "f", Offset: 1, Length: 2},
		{At: 7, Op: history.DiskRename, Path: "f", To: "g"},
		{At: 7, Op: history.DiskSync, Path: "g", Error: syscall.EIO.Error()},
	}, events[len(events)-3:])
}

func TestTheReadsOfAFileAreOneEvent(t *testing.T) {
	h := newHost(fs.Strict, 0)
	f := h.file("log")
	f.WriteAt([]byte("0123456789"), 0)
	h.disk.KeepEvents()
	f.ReadAt(make([]byte, 4), 2)
	f.ReadAt(make([]byte, 64), 6)
	require.Equal(t, []history.DiskEvent{{At: 7, Op: history.DiskRead, Path: "log", Offset: 2, Length: 8}}, h.disk.Events())
}

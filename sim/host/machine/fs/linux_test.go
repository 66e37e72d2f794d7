//go:build linux && (amd64 || arm64)

package fs_test

import (
	"encoding/binary"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	installed "github.com/zoobreak/zoobreak/sim/host/internal/image"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// TestFilesAgreeWithLinux makes the same calls on the real kernel and on a Disk, and compares results and error
// numbers. For other and more sequences: -rapid.seed=0 -rapid.checks=10000.
func TestFilesAgreeWithLinux(t *testing.T) { agreeWithLinux(t, "") }

// TestALayerAgreesWithLinux does the same with files that the real directory has at first, and the Disk in its Lower.
func TestALayerAgreesWithLinux(t *testing.T) {
	lower, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	populate(t, lower)
	agreeWithLinux(t, lower)
}

func populate(t require.TestingT, dir string) {
	require.NoError(t, errors.Join(
		os.Chmod(dir, 0o755), os.MkdirAll(dir+"/d/e", 0o750), os.Symlink("d/a", dir+"/b"), os.WriteFile(dir+"/d/e/b", nil, 0o640),
		os.WriteFile(dir+"/a", []byte(strings.Repeat("real", 1500)), 0o640), os.WriteFile(dir+"/d/a", append(make([]byte, 9000), 'x'), 0o640),
	))
}

func agreeWithLinux(t *testing.T, lower string) {
	seeded := false
	flag.Visit(func(f *flag.Flag) { seeded = seeded || f.Name == "rapid.seed" })
	if !seeded {
		require.NoError(t, flag.Set("rapid.seed", "1"))
	}
	defer syscall.Umask(syscall.Umask(0))
	parent := t.TempDir()
	var st syscall.Statfs_t
	require.NoError(t, syscall.Statfs(parent, &st))
	ext4 := st.Type == 0xef53
	direct := ext4 && writesSectors(parent+"/probe")
	rapid.Check(t, func(t *rapid.T) {
		dir, err := os.MkdirTemp(parent, "")
		require.NoError(t, err)
		require.NoError(t, os.Chmod(dir, 0o755))
		root, err := syscall.Open(dir, syscall.O_RDONLY, 0)
		require.NoError(t, err)
		d := fs.New(fs.Config{Mode: fs.Ext4})
		if lower != "" {
			populate(t, dir)
			d.Overlay(&installed.Image{}, lower, "")
		}
		p := &pair{t: t, root: root, dir: dir, mount: mount(d), ext4: ext4, direct: direct}
		defer p.cleanUp()
		for range rapid.IntRange(30, 120).Draw(t, "calls") {
			calls[p.pick("call", len(calls))](p)
		}
		p.compareTree(".")
	})
}

func writesSectors(path string) bool {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|syscall.O_DIRECT, 0o600)
	if err == nil {
		_, err = f.Write(aligned(512))
		f.Close()
	}
	return err == nil
}

// pair is a real directory and a Disk, with the same files open.
type pair struct {
	t      *rapid.T
	dir    string
	root   int
	mount  *fs.Mount
	open   []opened
	direct bool // O_DIRECT has blocks of 512 bytes
	ext4   bool // O_TMPFILE and the modes of fallocate differ between file systems
}

type opened struct {
	fd   int
	file *fs.File
}

var calls = []func(*pair){
	(*pair).openFile, (*pair).openFile, (*pair).openFile, (*pair).mkdir, (*pair).mkdir, (*pair).remove, (*pair).rename, (*pair).rename,
	(*pair).link, (*pair).symlink, (*pair).readlink, (*pair).stat, (*pair).truncate, (*pair).chmod,
	onFile((*pair).read), onFile((*pair).write), onFile((*pair).write), onFile((*pair).seek), onFile((*pair).resize), onFile((*pair).allocate),
	onFile((*pair).sync), onFile((*pair).list), onFile((*pair).flock), onFile((*pair).lock), onFile((*pair).lock), onFile((*pair).fstat),
	onFile((*pair).close), onFile((*pair).dup), onFile((*pair).linkOpen),
}

func onFile(call func(*pair, opened)) func(*pair) {
	return func(p *pair) {
		if len(p.open) == 0 {
			p.openFile()
		} else {
			call(p, p.open[p.pick("file", len(p.open))])
		}
	}
}

// pick is uniform, because rapid's preference for small numbers would leave most calls out.
func (p *pair) pick(label string, n int) int {
	return int(rng.New(rapid.Uint64().Draw(p.t, label)).Below(uint64(n)))
}

func oneOf[T any](p *pair, label string, all ...T) T { return all[p.pick(label, len(all))] }

func (p *pair) sometimes(flag, oneIn int) int {
	if p.pick("flag", oneIn) == 0 {
		return flag
	}
	return 0
}

func (p *pair) size() int {
	return oneOf(p, "size", 0, 1, 7, 511, 512, 1024, 4095, 4096, 5000, 8192, 20000)
}

// place is a path and where it starts. No path leaves the directory, also after renames.
type place struct {
	opened
	path string
}

func (p *pair) place() place {
	at := place{opened{fd: p.root}, oneOf(p, "path", "a", "a", "a", "b", "b", "d", "d", "d/a", "d/e", "d/e/b", "a/", "d/", "b/a", "d/.", "d/./b", "d//a")}
	switch n := p.pick("start", 40); {
	case n == 0:
		at.path = oneOf(p, "long name", strings.Repeat("x", 256), strings.Repeat("x", 255))
	case n < 5 && len(p.open) > 0:
		at.opened = p.open[p.pick("directory", len(p.open))]
	}
	return at
}

func (at place) String() string { return fmt.Sprintf("%d:%.20q", at.fd, at.path) }

func errnoOf(err error) syscall.Errno {
	errno, _ := err.(syscall.Errno)
	return errno
}

// agree compares two outcomes, and reports whether the calls succeeded.
func (p *pair) agree(real error, simulated syscall.Errno, call ...any) bool {
	p.t.Log(append(call, "=>", errnoOf(real))...)
	if errnoOf(real) != simulated {
		p.t.Fatalf("%v: Linux: %v, simulated: %v", call, errnoOf(real), simulated)
	}
	return simulated == 0
}

// atCall makes a system call with two paths, each after its directory.
func atCall(trap uintptr, from, to place, flags int) error {
	a, b := []byte(from.path+"\x00"), []byte(to.path+"\x00")
	_, _, errno := syscall.Syscall6(trap, uintptr(from.fd), uintptr(unsafe.Pointer(&a[0])), uintptr(to.fd), uintptr(unsafe.Pointer(&b[0])), uintptr(flags), 0)
	return errno
}

// call makes a system call that takes a directory and a path, then perhaps some memory, and a number.
func (at place) call(trap uintptr, memory unsafe.Pointer, number int) (int, error) {
	name := []byte(at.path + "\x00")
	var r uintptr
	var errno syscall.Errno
	if memory == nil {
		r, _, errno = syscall.Syscall(trap, uintptr(at.fd), uintptr(unsafe.Pointer(&name[0])), uintptr(number))
	} else {
		r, _, errno = syscall.Syscall6(trap, uintptr(at.fd), uintptr(unsafe.Pointer(&name[0])), uintptr(memory), uintptr(number), 0, 0)
	}
	return int(r), errno
}

func (p *pair) openFile() {
	at := p.place()
	flags := oneOf(p, "access", fs.ReadOnly, fs.WriteOnly, fs.ReadWrite, fs.ReadWrite) | p.sometimes(fs.Create, 2) | p.sometimes(fs.Exclusive, 6) |
		p.sometimes(fs.Truncate, 6) | p.sometimes(fs.Append, 6) | p.sometimes(fs.NoFollow, 8) | p.sometimes(fs.PathOnly, 16)
	if flags&fs.Create == 0 { // what O_CREAT does with these depends on the kernel's release
		flags |= p.sometimes(fs.Directory, 8)
		if p.ext4 {
			flags |= p.sometimes(fs.TempFile|fs.Directory, 8)
		}
	}
	if p.direct {
		flags |= p.sometimes(fs.Direct, 10)
	}
	fd, err := syscall.Openat(at.fd, at.path, abi.NativeFlags(flags), 0o640)
	f, errno := p.mount.Open(at.file, at.path, flags, 0o640)
	if p.agree(err, errno, "open", at, fmt.Sprintf("%#x", flags), fd) {
		p.open = append(p.open, opened{fd, f})
	}
}

func (p *pair) mkdir() {
	at := p.place()
	p.agree(syscall.Mkdirat(at.fd, at.path, 0o750), p.mount.Mkdir(at.file, at.path, 0o750), "mkdir", at)
}

func (p *pair) remove() {
	at, flags := p.place(), p.sometimes(fs.AtRemoveDir, 2)
	_, err := at.call(syscall.SYS_UNLINKAT, nil, flags)
	p.agree(err, p.mount.Remove(at.file, at.path, flags), "remove", at, flags)
}

func (p *pair) rename() {
	from, to, flags := p.place(), p.place(), oneOf(p, "flags", 0, 0, 0, fs.NoReplace, fs.Exchange)
	err, errno := atCall(abi.SysRenameat2, from, to, flags), p.mount.Rename(from.file, from.path, to.file, to.path, flags)
	nested := errnoOf(err) == syscall.EINVAL || errnoOf(err) == syscall.ENOTEMPTY
	if nested && errno == syscall.ENOTDIR && (strings.HasSuffix(from.path, "/") || strings.HasSuffix(to.path, "/")) { // both apply, and releases differ in which they report
		return
	}
	p.agree(err, errno, "rename", from, to, flags)
}

func (p *pair) link() {
	from, to, flags := p.place(), p.place(), p.sometimes(fs.AtFollow, 2)
	p.agree(atCall(syscall.SYS_LINKAT, from, to, flags), p.mount.Link(from.file, from.path, to.file, to.path, flags), "link", from, to, flags)
}

func (p *pair) linkOpen(o opened) {
	if o.file.Stat().Mode&fs.TypeMask != fs.TypeRegular {
		return
	}
	from, to := place{opened{fd: p.root}, fmt.Sprint("/proc/self/fd/", o.fd)}, p.place()
	p.agree(atCall(syscall.SYS_LINKAT, from, to, fs.AtFollow), p.mount.Link(o.file, "", to.file, to.path, fs.AtEmptyPath), "link", o.fd, to)
}

func (p *pair) symlink() {
	target, at := oneOf(p, "target", "a", "b", "d", "e/b", "d/", "."), p.place()
	a, b := []byte(target+"\x00"), []byte(at.path+"\x00")
	_, _, err := syscall.Syscall(syscall.SYS_SYMLINKAT, uintptr(unsafe.Pointer(&a[0])), uintptr(at.fd), uintptr(unsafe.Pointer(&b[0])))
	p.agree(err, p.mount.Symlink(target, at.file, at.path), "symlink", target, at)
}

func (p *pair) readlink() {
	at, b := p.place(), make([]byte, 100)
	n, err := at.call(syscall.SYS_READLINKAT, unsafe.Pointer(&b[0]), len(b))
	if target, errno := p.mount.Readlink(at.file, at.path); p.agree(err, errno, "readlink", at) {
		require.Equal(p.t, string(b[:n]), target)
	}
}

func (p *pair) truncate() {
	at, size := p.place(), p.size()
	p.agree(syscall.Truncate(p.dir+"/"+at.path, int64(size)), p.mount.Truncate(nil, "./"+at.path, size), "truncate", at, size)
}

func (p *pair) chmod() {
	at, perm := p.place(), oneOf[uint32](p, "permissions", 0o700, 0o755)
	_, err := at.call(syscall.SYS_FCHMODAT, nil, int(perm))
	p.agree(err, p.mount.Chmod(at.file, at.path, perm, 0), "chmod", at)
}

func (p *pair) stat() {
	at, flags := p.place(), p.sometimes(fs.AtNoFollow, 2)
	if p.pick("empty", 20) == 0 { // for other calls, it is not promised which of two errors comes first
		at.path = ""
	}
	var want syscall.Stat_t
	_, err := at.call(abi.SysFstatat, unsafe.Pointer(&want), flags)
	if got, errno := p.mount.Stat(at.file, at.path, flags); p.agree(err, errno, "stat", at, flags) {
		p.compareStat(want, got)
	}
}

func (p *pair) fstat(o opened) {
	var want syscall.Stat_t
	require.NoError(p.t, syscall.Fstat(o.fd, &want))
	p.compareStat(want, o.file.Stat())
}

func (p *pair) compareStat(want syscall.Stat_t, got fs.Stat) {
	require.Equal(p.t, want.Mode, got.Mode)
	if !got.IsDir() || p.ext4 && got.Links != 1 { // a directory of the Lower has one
		require.EqualValues(p.t, want.Nlink, got.Links, "links")
	}
	if !got.IsDir() {
		require.EqualValues(p.t, want.Size, got.Size, "size")
	}
}

// aligned returns memory that O_DIRECT accepts.
func aligned(n int) []byte {
	b := make([]byte, n+4096)
	return b[-uintptr(unsafe.Pointer(&b[0]))%4096:][:n]
}

func (p *pair) read(o opened) {
	want, at := aligned(p.size()), p.size()-1+p.sometimes(1, 2)
	got := make([]byte, len(want))
	var n, m int
	var err error
	var errno syscall.Errno
	if p.pick("positional", 2) == 0 {
		n, err = syscall.Pread(o.fd, want, int64(at))
		m, errno = o.file.ReadAt(got, at)
	} else if !o.file.Stat().IsDir() {
		n, err = syscall.Read(o.fd, want)
		m, errno = o.file.Read(got)
	}
	if errno == syscall.EINVAL && err == nil && o.file.Flags()&fs.Direct != 0 { // Linux accepts a misaligned read of a hole
		syscall.Seek(o.fd, int64(offsetOf(o.file)), 0)
		return
	}
	if p.agree(err, errno, "read", o.fd, len(want), at) {
		require.Equal(p.t, want[:n], got[:m])
	}
}

func offsetOf(f *fs.File) int {
	at, _ := f.Seek(0, 1)
	return at
}

func (p *pair) write(o opened) {
	b, at := aligned(p.size()), p.size()
	if o.file.Flags()&fs.Direct != 0 && len(b)%512 != 0 { // Linux may write the aligned part, and then fail
		b = b[:len(b)%512]
	}
	copy(b, strings.Repeat(oneOf(p, "data", "abc", "defgh"), len(b)))
	var n, m int
	var err error
	var errno syscall.Errno
	if p.pick("positional", 2) == 0 {
		n, err = syscall.Pwrite(o.fd, b, int64(at))
		m, errno = o.file.WriteAt(b, at)
	} else {
		n, err = syscall.Write(o.fd, b)
		m, errno = o.file.Write(b)
	}
	if p.agree(err, errno, "write", o.fd, len(b), at) {
		require.Equal(p.t, n, m)
	}
}

func (p *pair) seek(o opened) {
	if o.file.Stat().IsDir() { // its offsets are opaque
		return
	}
	offset, whence := p.size()*oneOf(p, "sign", 1, 1, -1), oneOf(p, "whence", 0, 1, 2, 9)
	want, err := syscall.Seek(o.fd, int64(offset), whence)
	if got, errno := o.file.Seek(offset, whence); p.agree(err, errno, "seek", o.fd, offset, whence) {
		require.EqualValues(p.t, want, got)
	}
}

func (p *pair) resize(o opened) {
	size := p.size() - p.sometimes(1, 4)
	p.agree(syscall.Ftruncate(o.fd, int64(size)), o.file.Truncate(size), "ftruncate", o.fd, size)
}

func (p *pair) allocate(o opened) {
	if !p.ext4 {
		return
	}
	mode, at, size := oneOf(p, "mode", 0, 0, fs.KeepSize, fs.PunchHole, fs.PunchHole|fs.KeepSize, fs.ZeroRange, fs.ZeroRange|fs.KeepSize), p.size(), p.size()
	p.agree(syscall.Fallocate(o.fd, uint32(mode), int64(at), int64(size)), o.file.Allocate(mode, at, size), "fallocate", o.fd, mode, at, size)
}

func (p *pair) sync(o opened) {
	s, errno := o.file.BeginSync()
	if errno == 0 {
		require.Zero(p.t, s.Finish()) // a real one would only take time
	} else {
		p.agree(syscall.Fsync(o.fd), errno, "fsync", o.fd)
	}
}

func (p *pair) flock(o opened) {
	op := oneOf(p, "operation", fs.FlockShared, fs.FlockExclusive, fs.FlockUnlock) | fs.FlockNoWait
	p.agree(syscall.Flock(o.fd, op), o.file.Flock(op), "flock", o.fd, op)
}

// lock sets or tests a record lock, of the process or of the description.
func (p *pair) lock(o opened) {
	if o.file.Stat().IsDir() {
		return
	}
	l := fs.Lock{Type: fs.LockType(p.pick("type", 3)), Whence: p.pick("whence", 3), Start: oneOf(p, "start", 0, 0, 5, 10), Len: oneOf(p, "length", 0, 5, 10, -5)}
	real := syscall.Flock_t{Type: int16(l.Type), Whence: int16(l.Whence), Start: int64(l.Start), Len: int64(l.Len)}
	owner, get, set := fs.Owner(1), syscall.F_GETLK, syscall.F_SETLK
	if p.pick("owner", 2) == 0 {
		owner, get, set = fs.OpenFile, 36, 37
	}
	if p.pick("test", 3) > 0 || l.Type == fs.Unlock {
		p.agree(syscall.FcntlFlock(uintptr(o.fd), set, &real), o.file.SetLock(owner, l), "lock", o.fd, owner, l)
	} else if got, errno := o.file.GetLock(owner, l); p.agree(syscall.FcntlFlock(uintptr(o.fd), get, &real), errno, "test lock", o.fd, owner, l) {
		require.Equal(p.t, real.Type == syscall.F_UNLCK, got.Type == fs.Unlock) // which of several conflicts is reported is not promised
	}
}

func (p *pair) dup(o opened) {
	fd, err := syscall.Dup(o.fd)
	require.NoError(p.t, err)
	p.open = append(p.open, opened{fd, o.file.Dup()})
}

func (p *pair) close(o opened) {
	p.agree(syscall.Close(o.fd), 0, "close", o.fd)
	o.file.Close(1)
	p.open = slices.DeleteFunc(p.open, func(other opened) bool { return other == o })
}

func (p *pair) list(o opened) { p.compareEntries(o) }

// compareEntries reads a directory from its start, and returns its names and types.
func (p *pair) compareEntries(o opened) map[string]byte {
	want, got := make([]byte, 8192), make([]byte, 8192)
	if o.file.Stat().IsDir() {
		syscall.Seek(o.fd, 0, 0)
		o.file.Seek(0, 0)
	}
	n, err := syscall.Getdents(o.fd, want)
	m, errno := o.file.Getdents(got)
	if !p.agree(err, errno, "getdents", o.fd) {
		return nil
	}
	require.Equal(p.t, entries(want[:n]), entries(got[:m]))
	return entries(got[:m])
}

func entries(b []byte) map[string]byte {
	all := map[string]byte{}
	for ; len(b) > 0; b = b[binary.LittleEndian.Uint16(b[16:]):] {
		name, _, _ := strings.Cut(string(b[19:]), "\x00")
		all[name] = b[18]
	}
	return all
}

func (p *pair) compareTree(path string) {
	fd, err := syscall.Openat(p.root, path, syscall.O_RDONLY, 0)
	f, errno := p.mount.Open(nil, path, fs.ReadOnly, 0)
	require.True(p.t, p.agree(err, errno, "open", path))
	defer syscall.Close(fd)
	if !f.Stat().IsDir() {
		want, _ := os.ReadFile(p.dir + "/" + path)
		got := make([]byte, f.Stat().Size)
		f.Read(got)
		require.Equal(p.t, string(want), string(got), path)
		return
	}
	for name, kind := range p.compareEntries(opened{fd, f}) {
		if name != "." && name != ".." && kind != syscall.DT_LNK {
			p.compareTree(path + "/" + name)
		}
	}
}

func (p *pair) cleanUp() {
	for _, o := range p.open {
		syscall.Close(o.fd)
	}
	p.mount.Unmount()
	syscall.Close(p.root)
	os.RemoveAll(p.dir)
}

//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// file is anything that a simulated descriptor can refer to. No method waits: read and write fail with EAGAIN instead.
type file interface {
	read(b []byte) (int, syscall.Errno)
	write(t *thread, b []byte) (int, syscall.Errno)
	// ready returns the poll bits, and a number that grows whenever one of them may have been raised.
	ready() (events uint32, edge uint64)
	stat() syscall.Stat_t
	close()
}

// inert is the part of a file that supports nothing and is always ready.
type inert struct{}

func (inert) read([]byte) (int, syscall.Errno)           { return 0, syscall.EINVAL }
func (inert) write(*thread, []byte) (int, syscall.Errno) { return 0, syscall.EINVAL }
func (inert) ready() (uint32, uint64)                    { return pollIn | pollOut, 1 }
func (inert) stat() syscall.Stat_t                       { return statOf(0o600) }
func (inert) close()                                     {}

func statOf(mode uint32) syscall.Stat_t {
	return syscall.Stat_t{Mode: mode, Nlink: 1, Ino: 1, Blksize: 4096, Uid: nobody, Gid: nobody}
}

// Programs compare inode numbers: grep prints nothing if its output has that of /dev/null, and diff does not read two
// pipes that have the same. Those of devices are their minor numbers, and those of special files come from their paths.
const firstPipeInode, firstSpecialInode = 1 << 8, 1 << 32

func statWithInode(mode uint32, inode uint64) syscall.Stat_t {
	st := statOf(mode)
	st.Ino = inode
	return st
}

// newInode returns the number of a new pipe or socket.
func (h *host) newInode() uint64 {
	h.inodes++
	return firstPipeInode + h.inodes
}

// description is an open file description, which duplicated and inherited descriptors share.
type description struct {
	file
	flags      int
	references int
}

type descriptor struct {
	*description
	closeOnExec bool
}

// available reports whether a file can get a descriptor.
func (p *process) available(fd int, d *description) bool {
	_, used := p.descriptors[fd]
	if used || fd < firstUnused || fd >= endReal || !p.host.rules.RealDescriptorRange {
		return !used
	}
	f, onDisk := d.file.(*diskFile)
	return fd >= firstReal && onDisk && f.Real()
}

// diskFile returns the file of a descriptor if that is one of a file system, or nil.
func (p *process) diskFile(fd int) *diskFile {
	if d, open := p.descriptors[fd]; open {
		f, _ := d.file.(*diskFile)
		return f
	}
	return nil
}

// lowestFor returns the number from which a new descriptor is chosen, for a file that is real or not.
func (h *host) lowestFor(real bool) int {
	if real && h.rules.RealDescriptorRange {
		return firstReal
	}
	return 0
}

// open gives a file the lowest free descriptor.
func (p *process) open(f file, flags int) result {
	return p.install(&description{file: f, flags: flags &^ syscall.O_CLOEXEC}, 0, flags&syscall.O_CLOEXEC != 0)
}

func (p *process) install(d *description, from int, closeOnExec bool) result {
	for p.descriptors[p.usedBelow].description != nil {
		p.usedBelow++
	}
	for fd, end := max(from, p.usedBelow), p.descriptorLimit(); fd < end; fd++ {
		if p.available(fd, d) {
			d.references++
			p.descriptors[fd] = descriptor{d, closeOnExec}
			return result(fd)
		}
	}
	if d.references == 0 {
		d.close()
	}
	return fail(syscall.EMFILE)
}

func (p *process) close(fd int) result {
	d, open := p.descriptors[fd]
	if !open {
		return fail(syscall.EBADF)
	}
	delete(p.descriptors, fd)
	p.usedBelow = min(p.usedBelow, fd)
	if f, ok := d.file.(*diskFile); ok && (!f.Real() || f.Locked()) {
		f.releaseLocks(p)
		p.host.changed()
	}
	if d.references--; d.references == 0 {
		d.close()
	}
	return 0
}

func (p *process) closeIf(chosen func(fd int, d descriptor) bool) {
	for _, fd := range slices.Sorted(maps.Keys(p.descriptors)) {
		if chosen(fd, p.descriptors[fd]) {
			p.close(fd)
		}
	}
}

// onDescriptor makes the handler of a call whose first argument is a simulated descriptor.
func onDescriptor(handle func(t *thread, d *description) result) func(*thread) result {
	return func(t *thread) result {
		if d, open := t.process.descriptors[t.int(0)]; open {
			return handle(t, d.description)
		}
		return fail(syscall.EBADF)
	}
}

// on is onDescriptor for one kind of file. On others the call fails with an error number.
func on[F file](otherwise syscall.Errno, handle func(t *thread, d *description, f F) result) func(*thread) result {
	return func(t *thread) result {
		d, open := t.process.descriptors[t.int(0)]
		if !open {
			return fail(syscall.EBADF)
		}
		if f, ok := d.file.(F); ok {
			return handle(t, d.description, f)
		}
		return fail(otherwise)
	}
}

func (t *thread) close() result {
	if d, open := t.process.descriptors[t.int(0)]; open {
		if _, isEpoll := d.file.(*epoll); isEpoll {
			t.learn(closingEpoll, arg0, [3]uint64{})
		}
	}
	return t.process.close(t.int(0))
}

func (t *thread) closeRange() result {
	const onlyOnExec = 4
	p, first, last := t.process, int(uint32(t.Args[0])), int(uint32(t.Args[1]))
	p.closeIf(func(fd int, d descriptor) bool {
		if first <= fd && fd <= last && t.has(2, onlyOnExec) {
			p.descriptors[fd] = descriptor{d.description, true}
			return false
		}
		return first <= fd && fd <= last
	})
	return 0
}

// original returns what a descriptor that is being duplicated refers to.
func (t *thread) original(fd int) (*description, syscall.Errno) {
	if d, open := t.process.descriptors[fd]; open {
		return d.description, 0
	}
	return nil, syscall.EBADF
}

func (t *thread) dup() result { return t.duplicate(0, false) }

func (t *thread) duplicate(from int, closeOnExec bool) result {
	d, errno := t.original(t.int(0))
	if errno != 0 {
		return fail(errno)
	}
	if from <= 3 { // the caller wants any number
		from = max(from, t.host.lowestFor(t.process.isReal(t.int(0))))
	}
	return t.process.install(d, from, closeOnExec)
}

func (t *thread) dup2() result { return t.replace(false) }

func (t *thread) dup3() result {
	if t.int(0) == t.int(1) || t.has(2, ^syscall.O_CLOEXEC&math.MaxInt32) {
		return fail(syscall.EINVAL)
	}
	return t.replace(t.has(2, syscall.O_CLOEXEC))
}

func (t *thread) replace(closeOnExec bool) result {
	p, from, to := t.process, t.int(0), t.int(1)
	switch _, open := p.descriptors[from]; {
	case to < 0 || to >= t.process.descriptorLimit():
		return fail(syscall.EBADF)
	case from == to && open:
		return result(to)
	}
	d, errno := t.original(from)
	if errno != 0 {
		return fail(errno)
	}
	d.references++
	p.close(to)
	p.descriptors[to] = descriptor{d, closeOnExec}
	return result(to)
}

func (t *thread) fcntl() result {
	const setPipeSize, getPipeSize = 1031, 1032
	const settable = syscall.O_APPEND | syscall.O_NONBLOCK | syscall.O_DIRECT
	fd, command := t.int(0), t.int(1)
	d, open := t.process.descriptors[fd]
	if command <= syscall.F_GETFL || command == syscall.F_DUPFD_CLOEXEC {
		t.charge(fd, realLookup)
	}
	switch {
	case command == syscall.F_DUPFD || command == syscall.F_DUPFD_CLOEXEC:
		return t.duplicate(t.int(2), command == syscall.F_DUPFD_CLOEXEC)
	case !open:
		return fail(syscall.EBADF)
	}
	switch f, onDisk := d.file.(*diskFile); {
	case command == syscall.F_GETFD && d.closeOnExec:
		return syscall.FD_CLOEXEC
	case command == syscall.F_GETFD || command == syscall.F_SETOWN:
	case command == syscall.F_SETFD:
		t.process.descriptors[fd] = descriptor{d.description, t.has(2, syscall.FD_CLOEXEC)}
	case command == syscall.F_GETFL:
		return result(d.flags)
	case command == syscall.F_SETFL:
		if d.flags = d.flags&^settable | t.int(2)&settable; onDisk {
			f.SetFlags(abi.PortableFlags(d.flags))
		}
	case command == setPipeSize || command == getPipeSize:
		return pipeSize
	case onDisk && isLockCommand(command):
		return t.recordLock(f, command)
	case command == syscall.F_GETLK || command == ofdGetLock:
		return store(t, t.Args[2], int16(syscall.F_UNLCK))
	case isLockCommand(command): // etcd tries one on /dev/null, to learn what the kernel supports
	case command == addSeals || command == getSeals:
		return on(syscall.EINVAL, (*thread).seals)(t)
	default:
		return t.refuse(fmt.Sprint("fcntl command ", command), syscall.EINVAL)
	}
	return 0
}

func (t *thread) ioctl() result {
	const pendingInput, nonBlocking, keepOnExec, closeOnExec, asynchronous = 0x541b, 0x5421, 0x5450, 0x5451, 0x5452
	fd, request := t.int(0), t.int(1)
	d, open := t.process.descriptors[fd]
	if slices.Contains([]int{pendingInput, nonBlocking, keepOnExec, closeOnExec}, request) {
		t.charge(fd, realLookup)
	}
	switch {
	case !open:
		return fail(syscall.EBADF)
	case request == keepOnExec || request == closeOnExec:
		t.process.descriptors[fd] = descriptor{d.description, request == closeOnExec}
		return 0
	case request == asynchronous: // SIGIO is never sent. nginx asks for it, and polls all the same.
		return 0
	case request == nonBlocking:
		if d.flags &^= syscall.O_NONBLOCK; load[int32](t, t.Args[2]) != 0 {
			d.flags |= syscall.O_NONBLOCK
		}
		return 0
	}
	if f, ok := d.file.(interface{ Pending() (int, syscall.Errno) }); ok && request == pendingInput {
		n, errno := f.Pending()
		if errno != 0 {
			return fail(errno)
		}
		return store(t, t.Args[2], int32(n))
	}
	switch f := d.file.(type) {
	case *socketFile:
		return t.socketRequest(f, request)
	case *terminalFile:
		return t.terminalRequest(f, uint32(request))
	}
	if request == syscall.TCGETS { // Python asks about each file that it opens
		t.charge(fd, realRead)
		return fail(syscall.ENOTTY)
	}
	return t.unknownIoctl(request)
}

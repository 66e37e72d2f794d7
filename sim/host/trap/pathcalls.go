//go:build linux && (amd64 || arm64)

package trap

import (
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

func (t *thread) open() result   { return t.openPath(path0, t.int(1), t.int(2)) }
func (t *thread) openat() result { return t.openPath(at0, t.int(2), t.int(3)) }

func (t *thread) creat() result {
	return t.openPath(path0, syscall.O_WRONLY|syscall.O_CREAT|syscall.O_TRUNC, t.int(1))
}

func (t *thread) openPath(a pathArg, flags, mode int) result {
	const exclusive = syscall.O_CREAT | syscall.O_EXCL
	at, errno := t.locateArg(a, flags&syscall.O_NOFOLLOW == 0 && flags&exclusive != exclusive)
	changes := flags&(syscall.O_CREAT|syscall.O_TRUNC|fs.TempFile) != 0
	writes := changes || flags&syscall.O_ACCMODE != syscall.O_RDONLY
	switch {
	case errno != 0:
		return fail(errno)
	case flags&syscall.O_DIRECTORY != 0 && t.hidesListing(at):
		return fail(syscall.ENOENT)
	case at.mount == nil && (!writes || t.mayWriteSpecial(at.absolute)):
		d, errno := t.openSpecial(at.absolute, flags)
		if errno != 0 {
			return fail(errno)
		}
		return t.process.install(d, 0, flags&syscall.O_CLOEXEC != 0)
	case at.mount == nil: // tuning the kernel is for root
		return fail(syscall.EACCES)
	case flags&(syscall.O_ACCMODE|syscall.O_TRUNC|exclusive) == syscall.O_CREAT && t.isMountedReadOnly(at):
		if _, errno := t.statAt(at, true); errno != 0 { // a file that exists can be opened so, as flock(1) does
			return t.refuseWrite(at)
		}
	case writes && t.readOnly(at) && flags&exclusive == syscall.O_CREAT:
		return t.refuseWrite(at)
	case writes && t.readOnly(at):
		return t.refuseChange(at, flags&syscall.O_CREAT != 0)
	case changes:
		return t.change(at, func() result { return t.openOnDisk(at, t.prepareOpen(at, flags), mode) })
	case at.real && !writes:
		t.cost = realLookup
		t.host.loads(at.name())
	}
	return t.openOnDisk(at, flags, mode)
}

func (t *thread) openOnDisk(at location, flags, mode int) result {
	f, errno := at.mount.Open(at.dir, at.path, abi.PortableFlags(flags), t.permissions(mode))
	if errno != 0 {
		return fail(errno)
	}
	opened, closeOnExec := &diskFile{File: f}, flags&syscall.O_CLOEXEC
	if f.Writable() {
		opened.sdk = t.host.guest.sdkStream(at.name())
	}
	if f.IsFIFO() && flags&fs.PathOnly == 0 {
		return t.openFIFO(opened, abi.NativeFlags(f.Flags())|closeOnExec)
	}
	return t.process.install(&description{file: opened, flags: abi.NativeFlags(f.Flags())}, t.host.lowestFor(f.Real()), closeOnExec != 0)
}

func (t *thread) permissions(mode int) uint32 { return uint32(mode & 0o7777 &^ t.process.umask) }

// change makes a call that changes or syncs a file system. On the disk that is a crash point, and a rename or
// a deletion has a second one after it.
func (t *thread) change(at location, do func() result) result {
	if at.mount != t.host.disk || t.host.points == nil {
		return do()
	}
	name := at.name()
	return t.atPoint(fault.OnDiskCall, name, func() result {
		r := do()
		if r != 0 || !t.row().has(unlinks) {
			return r
		}
		return t.atPoint(fault.OnRenamed, name, func() result { return r })
	})
}

func (t *thread) stat() result  { return t.statPath(path0, t.Args[1], true) }
func (t *thread) lstat() result { return t.statPath(path0, t.Args[1], false) }

func (t *thread) fstatat() result {
	switch d, open := t.process.descriptors[t.int(0)]; {
	case t.int(0) == atCwd && t.has(3, fs.AtEmptyPath) && t.namesDescriptor(t.int(3)):
		at, _ := t.resolve(atCwd, ".", true)
		return t.storeStat(at, t.Args[2], true)
	case t.int(0) == atCwd || !t.namesDescriptor(t.int(3)):
		return t.statPath(at0, t.Args[2], !t.has(3, fs.AtNoFollow))
	case open:
		t.charge(t.int(0), realRead)
		return store(t, t.Args[2], t.withOwner(d.stat()))
	}
	return fail(syscall.EBADF)
}

// namesDescriptor reports whether a call with these flags is about its directory descriptor itself.
func (t *thread) namesDescriptor(flags int) bool {
	if t.Args[1] == 0 { // since Linux 6.11 that counts as an empty path
		return flags&fs.AtEmptyPath != 0 || t.host.rules.NullPointersIgnored
	}
	return flags&fs.AtEmptyPath != 0 && t.text(t.Args[1]) == ""
}

func (t *thread) statPath(a pathArg, to uint64, follow bool) result {
	if follow && t.host.program.IsDump {
		if st, isJar := t.statOfJar(a); isJar {
			t.cost = realLookup
			return store(t, to, st)
		}
	}
	return t.inspect(a, follow, func(at location) result { return t.storeStat(at, to, follow) })
}

func (t *thread) storeStat(at location, to uint64, follow bool) result {
	st, errno := t.statAt(at, follow)
	if errno != 0 {
		return fail(errno)
	}
	return store(t, to, t.withOwner(st))
}

// inspect makes a call that changes nothing.
func (t *thread) inspect(a pathArg, follow bool, do func(location) result) result {
	at, errno := t.locateArg(a, follow)
	if errno != 0 {
		return fail(errno)
	}
	if at.real {
		t.cost = realLookup
	}
	return do(at)
}

func noFollow(follow bool) int { return int(bitIf(!follow, fs.AtNoFollow)) }

func (t *thread) statAt(at location, follow bool) (syscall.Stat_t, syscall.Errno) {
	if at.mount != nil {
		st, errno := at.mount.Stat(at.dir, at.path, noFollow(follow))
		return linuxStat(st), errno
	}
	if _, isLink := t.specialLink(at.absolute); isLink && !follow {
		return statOf(syscall.S_IFLNK | 0o777), 0
	}
	d, errno := t.openSpecial(at.absolute, 0)
	if errno != 0 {
		return syscall.Stat_t{}, errno
	}
	return d.stat(), 0
}

func access(a pathArg, flags func(*thread) int) handler {
	const effectiveUser = 0x200
	return func(t *thread) result {
		rights := uint32(t.Args[a.index+1])
		if rights > fs.MayRead|fs.MayWrite|fs.MayExecute || flags(t)&^(effectiveUser|fs.AtNoFollow|fs.AtEmptyPath) != 0 {
			return fail(syscall.EINVAL)
		}
		at, errno := t.locateWith(a, flags(t))
		if errno != 0 {
			return fail(errno)
		}
		if at.real && rights&fs.MayWrite == 0 {
			t.cost = realLookup
		}
		return fail(t.allows(at, rights, flags(t)&fs.AtNoFollow))
	}
}

func (t *thread) allows(at location, rights uint32, flags int) syscall.Errno {
	if at.mount != nil && (rights&fs.MayWrite == 0 || !t.readOnly(at)) {
		return at.mount.Access(at.dir, at.path, rights, flags)
	}
	switch st, errno := t.statAt(at, flags == 0); {
	case errno != 0:
		return errno
	case rights&fs.MayWrite != 0 && st.Mode&syscall.S_IFMT != syscall.S_IFCHR:
		return syscall.EROFS
	case rights&fs.MayExecute != 0 && st.Mode&0o111 == 0:
		return syscall.EACCES
	}
	return 0
}

func (t *thread) readlink() result   { return t.readLink(path0) }
func (t *thread) readlinkat() result { return t.readLink(at0) }

func (t *thread) readLink(a pathArg) result {
	return t.inspect(a, false, func(at location) result {
		target, errno := t.targetOf(at)
		if errno != 0 {
			return fail(errno)
		}
		return t.put(t.Args[a.index+1], []byte(target[:max(0, min(len(target), t.int(a.index+2)))]))
	})
}

func (t *thread) targetOf(at location) (string, syscall.Errno) {
	if at.mount != nil {
		return at.mount.Readlink(at.dir, at.path)
	}
	if target, isLink := t.specialLink(at.absolute); isLink {
		return target, 0
	}
	if _, errno := t.statAt(at, false); errno != 0 {
		return "", errno
	}
	return "", syscall.EINVAL
}

func (t *thread) statfs() result {
	at, errno := t.locateArg(path0, true)
	if errno == 0 {
		_, errno = t.statAt(at, true)
	}
	if errno != 0 {
		return fail(errno)
	}
	return store(t, t.Args[1], linuxStatfs(at.mount))
}

// modify makes the handler of a call that changes what one path names. Creates says that the name must be new.
func modify(a pathArg, flags func(*thread) int, creates bool, do func(t *thread, at location) syscall.Errno) func(*thread) result {
	return func(t *thread) result {
		switch at, errno := t.locateWith(a, flags(t)); {
		case errno != 0:
			return fail(errno)
		case t.readOnly(at):
			return t.refuseChange(at, creates)
		default:
			return t.change(at, func() result { return fail(do(t, at)) })
		}
	}
}

func mkdir(a pathArg) func(*thread) result {
	return modify(a, always(fs.AtNoFollow), true, func(t *thread, at location) syscall.Errno {
		return t.makeName(at, true, func() syscall.Errno { return at.mount.Mkdir(at.dir, at.path, t.permissions(t.int(a.index+1))) })
	})
}

// remove takes the flags of unlinkat from a function, because unlink and rmdir imply theirs.
func remove(a pathArg, flags func(*thread) int) func(*thread) result {
	return modify(a, always(fs.AtNoFollow), false, func(t *thread, at location) syscall.Errno { return at.mount.Remove(at.dir, at.path, flags(t)) })
}

func always(flags int) func(*thread) int { return func(*thread) int { return flags } }
func argument(i int) func(*thread) int   { return func(t *thread) int { return t.int(i) } }

func symlink(a pathArg) func(*thread) result {
	return modify(a, always(fs.AtNoFollow), true, func(t *thread, at location) syscall.Errno {
		return t.makeName(at, false, func() syscall.Errno { return at.mount.Symlink(t.text(t.Args[0]), at.dir, at.path) })
	})
}

func chmod(a pathArg) func(*thread) result {
	return modify(a, always(0), false, func(t *thread, at location) syscall.Errno {
		return at.mount.Chmod(at.dir, at.path, uint32(t.int(a.index+1)&0o7777), 0)
	})
}

func chown(a pathArg, flags func(*thread) int) handler {
	ofFile := modify(a, flags, false, func(t *thread, at location) syscall.Errno {
		if _, errno := t.statAt(at, flags(t)&fs.AtNoFollow == 0); errno != 0 {
			return errno
		}
		return t.setOwner(at, t.int(a.index+1), t.int(a.index+2))
	})
	return func(t *thread) result {
		r := ofFile(t)
		if r == fail(syscall.EACCES) && t.host.callerIsRoot() && !t.host.rules.RealUserAndPaths {
			return 0 // it is a special file: entrypoints give /proc/1/fd/1 to the server's account
		}
		return r
	}
}

// setOwner changes nothing, because a host has one user. A server's scripts give its files to the account that it will switch
// to, which must succeed. To give a file to root fails, as for any other user.
func (t *thread) setOwner(at location, uid, gid int) syscall.Errno {
	st, _ := t.statAt(at, false)
	if st.Gid == nobody {
		st.Gid = t.host.user().gid
	}
	if (uid == 0 && st.Uid != 0 || gid == 0 && st.Gid != 0) && !t.isRoot() && !t.host.rules.NoPermissionChecks {
		return syscall.EPERM
	}
	return 0
}

var truncate = modify(path0, always(0), false, func(t *thread, at location) syscall.Errno {
	return at.mount.Truncate(at.dir, at.path, t.long(1))
})

// setTimes handles the calls that take two spans after the path.
func setTimes(a pathArg, unit int64, flags func(*thread) int) handler {
	return modify(a, flags, false, func(t *thread, at location) syscall.Errno {
		times := t.fileTimes(t.Args[a.index+1], unit)
		return at.mount.SetTimes(at.dir, at.path, times[0], times[1], flags(t)&fs.AtNoFollow)
	})
}

var utime = modify(path0, always(0), false, func(t *thread, at location) syscall.Errno {
	accessed, modified := t.host.wallClock(), t.host.wallClock()
	if t.Args[1] != 0 {
		seconds := load[[2]int64](t, t.Args[1])
		accessed, modified = time.Unix(seconds[0], 0), time.Unix(seconds[1], 0)
	}
	return at.mount.SetTimes(at.dir, at.path, &accessed, &modified, 0)
})

func (t *thread) utimensat() result {
	if t.Args[1] != 0 || t.int(0) == atCwd && t.refusesNull(t.Args[1]) {
		return setTimes(at0, nanos, argument(3))(t)
	}
	return on(syscall.EROFS, func(t *thread, _ *description, f *diskFile) result {
		if t.readOnly(f.location()) {
			return fail(syscall.EROFS)
		}
		times := t.fileTimes(t.Args[2], nanos)
		return fail(f.Mount().SetTimes(f.File, "", times[0], times[1], fs.AtEmptyPath))
	})(t)
}

// fileTimes reads the times of access and of modification. Nil leaves one as it is.
func (t *thread) fileTimes(address uint64, unit int64) (times [2]*time.Time) {
	const now, omit = 1<<30 - 1, 1<<30 - 2
	given := [2]span{{fraction: now}, {fraction: now}}
	if address != 0 {
		given = load[[2]span](t, address)
	}
	for i, s := range given {
		at := time.Unix(s.seconds, s.fraction*unit)
		if s.fraction == now {
			at = t.host.wallClock()
		}
		if s.fraction != omit {
			times[i] = &at
		}
	}
	return times
}

// twoPaths makes the handler of rename or link.
func twoPaths(source func(*thread) (location, syscall.Errno), b pathArg, do func(t *thread, from, to location) syscall.Errno) func(*thread) result {
	return func(t *thread) result {
		from, errno := source(t)
		if errno != 0 {
			return fail(errno)
		}
		switch to, errno := t.locateArg(b, false); {
		case errno != 0:
			return fail(errno)
		case from.mount != to.mount || t.readOnly(from) != t.readOnly(to):
			return fail(syscall.EXDEV)
		case t.readOnly(from):
			return t.refuseChange(from, false)
		default:
			return t.change(to, func() result { return fail(do(t, from, to)) })
		}
	}
}

func rename(a, b pathArg, flags func(*thread) int) func(*thread) result {
	source := func(t *thread) (location, syscall.Errno) { return t.locateArg(a, false) }
	return twoPaths(source, b, func(t *thread, from, to location) syscall.Errno {
		return to.mount.Rename(from.dir, from.path, to.dir, to.path, flags(t))
	})
}

func link(a, b pathArg, flags func(*thread) int) func(*thread) result {
	source := func(t *thread) (location, syscall.Errno) {
		return t.locateWith(a, flags(t)&fs.AtEmptyPath|noFollow(flags(t)&fs.AtFollow != 0))
	}
	return twoPaths(source, b, func(t *thread, from, to location) syscall.Errno {
		return t.makeName(to, false, func() syscall.Errno { return to.mount.Link(from.dir, from.path, to.dir, to.path, flags(t)) })
	})
}

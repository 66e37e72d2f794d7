//go:build linux && (amd64 || arm64)

package layer

import (
	"path"
	"slices"
	"syscall"
	"unsafe"
)

// request is one system call with paths.
type request struct {
	PathCall
	trap uintptr
	args [6]uintptr
}

func newRequest(trap uintptr, args [6]uintptr) (r request, hasPath bool) {
	r.PathCall, hasPath = PathCalls[trap]
	r.trap, r.args = trap, args
	r.noFollow = r.noFollow || r.Creates || r.Unlinks || r.flags > 0 && args[r.flags]&atNoFollow != 0
	if flags := args[2]; trap == syscall.SYS_OPENAT {
		const exclusive = syscall.O_CREAT | syscall.O_EXCL
		r.Changes, r.Creates = flags&(syscall.O_ACCMODE|syscall.O_CREAT|syscall.O_TRUNC) != 0, flags&exclusive == exclusive
		r.noFollow = r.Creates || flags&syscall.O_NOFOLLOW != 0
	}
	return r, hasPath
}

// systemCall is the hook of package syscall. It makes the call on the files that its paths stand for.
func (l *layer) systemCall(trap uintptr, args [6]uintptr, text func(int) string, call func([6]uintptr) (uintptr, syscall.Errno)) (uintptr, syscall.Errno, bool) {
	const failed = ^uintptr(0)
	r, hasPath := newRequest(trap, args)
	switch {
	case l.isPaused():
		return 0, 0, false
	case trap == sysPidfdSendSignal:
		return failed, syscall.EPERM, l.inTeardown && !isOwnChild(args[0])
	case trap == sysOpenat2: // callers fall back to openat
		return failed, syscall.ENOSYS, true
	case !hasPath || text(r.Path) == "":
		return 0, 0, false
	}
	files, errno := l.filesOf(r, text)
	switch {
	case errno == isDone:
		return 0, 0, true
	case errno != 0:
		return failed, errno, true
	}
	var names [2]*byte
	for k, i := range r.arguments() {
		names[k] = cString(files[k])
		args[i] = uintptr(unsafe.Pointer(names[k]))
	}
	result, errno := call(args) // without the lock, because opening a FIFO blocks
	keepAlive(names)
	if errno == 0 && r.Creates && r.Second == 0 {
		l.noteIfTemporary(files[0])
	}
	return result, errno, true
}

// keepAlive also moves the names to the heap, where their addresses do not change.
var keepAlive = func([2]*byte) {}

// isDone is the error of a call that is to succeed without being made.
const isDone = ^syscall.Errno(0)

// arguments returns the numbers of those that are paths.
func (r request) arguments() []int {
	if r.Second == 0 {
		return []int{r.Path}
	}
	return []int{r.Path, r.Second}
}

// filesOf returns the real file for each path of a call, after it has copied those that the call changes into the layer.
func (l *layer) filesOf(r request, text func(int) string) (files []string, errno syscall.Errno) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, i := range r.arguments() {
		fd := atCwd
		if r.At {
			fd = int(int32(r.args[i-1]))
		}
		name, errno := l.absolute(fd, text(i))
		if errno == 0 {
			name, errno = l.resolve(name, !r.noFollow)
		}
		switch {
		case errno != 0:
		case r.Changes:
			name, errno = l.forChange(r, name, i == r.Second && i > 0)
		case r.trap == syscall.SYS_OPENAT && l.mixed[name] && !l.owns(name):
			name, errno = l.listing(name)
		default:
			name = l.real(name)
		}
		if errno != 0 {
			return nil, errno
		}
		files = append(files, name)
	}
	return files, 0
}

// forChange returns the file that a call may change in place of a path. IsTarget is true for the new name of a link or a rename.
func (l *layer) forChange(r request, name string, isTarget bool) (string, syscall.Errno) {
	if l.owns(name) || l.reachesMachine(name) {
		return l.real(name), 0
	}
	kind := typeOf(name)
	isRemoved := r.Unlinks && (r.Second == 0 || isTarget)
	switch {
	case kind == 0 && r.Creates && r.Second == 0 && l.isTemporary(name):
		return name, 0
	case kind == 0 && typeOf(path.Dir(name)) != syscall.S_IFDIR:
		return "", syscall.ENOENT
	case kind != 0 && r.Creates && !r.Unlinks && (r.Second == 0 || isTarget):
		return "", syscall.EEXIST
	case kind == syscall.S_IFDIR && r.trap == syscall.SYS_UNLINKAT && r.args[2]&atRemoveDir == 0:
		return "", syscall.EISDIR
	case kind == syscall.S_IFDIR && isRemoved && len(l.list(name)) > 0:
		return "", syscall.ENOTEMPTY
	case kind != 0 && kind != syscall.S_IFREG && r.trap == syscall.SYS_OPENAT: // that changes no file
		return name, 0
	case kind == syscall.S_IFDIR && !r.Unlinks: // its mode or times are not worth a copy of all that it holds
		return "", isDone
	case kind == 0 && !r.mayCreate(isTarget):
		return "", syscall.ENOENT
	}
	return l.upper(name), l.claim(name, !isRemoved)
}

func (r request) mayCreate(isTarget bool) bool {
	return r.Creates && (r.Second == 0 || isTarget) || r.trap == syscall.SYS_OPENAT && r.args[2]&syscall.O_CREAT != 0
}

// claim makes the layer replace the machine at and below a path.
func (l *layer) claim(name string, withContent bool) syscall.Errno {
	if errno := mkdirAll(l.upper(path.Dir(name))); errno != 0 {
		return errno
	}
	if errno := l.copyUp(name, withContent); errno != 0 {
		return errno
	}
	l.own[name], l.mixed[path.Dir(name)] = true, true
	return 0
}

func (l *layer) copyUp(name string, withContent bool) syscall.Errno {
	if l.own[name] {
		return 0
	}
	errno := duplicate(name, l.upper(name), withContent)
	if errno == 0 && typeOf(name) == syscall.S_IFDIR {
		for _, entry := range l.list(name) {
			if errno := l.copyUp(path.Join(name, entry), withContent); errno != 0 {
				return errno
			}
		}
	}
	return errno
}

// duplicate makes a file of the same type, or none for a missing one. A directory stays empty.
func duplicate(from, to string, withContent bool) syscall.Errno {
	st, _ := lstat(from)
	switch kind := st.Mode & syscall.S_IFMT; {
	case kind == 0:
		return 0
	case kind == syscall.S_IFDIR:
		return mkdirAll(to)
	case kind == syscall.S_IFLNK:
		target, _ := readlink(from) // symlink refuses an empty one
		return symlink(target, to)
	case kind != syscall.S_IFREG || !withContent:
		from = ""
	}
	return copyFile(from, to, st.Mode&0o777)
}

// listing returns a new directory with an empty entry for each one of a mixed directory. Only the kernel can answer getdents.
func (l *layer) listing(dir string) (string, syscall.Errno) {
	l.listings++
	made := l.dir + "/listing" + decimal(l.listings) + dir
	errno := mkdirAll(made)
	for _, name := range l.list(dir) {
		if errno == 0 {
			errno = duplicate(l.real(path.Join(dir, name)), path.Join(made, name), false)
		}
	}
	return made, errno
}

// isTemporary reports whether a name has the random number of os.MkdirTemp, so that no other worker uses it.
func (l *layer) isTemporary(name string) bool {
	const leastDigits = 5
	digits, most := 0, 0
	for _, c := range path.Base(name) {
		if digits++; c < '0' || c > '9' {
			digits = 0
		}
		most = max(most, digits)
	}
	return most >= leastDigits && slices.Contains(l.tempRoots, path.Dir(name))
}

// noteIfTemporary is called after a file has been made, so that the pool never removes one of another process.
func (l *layer) noteIfTemporary(file string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if links := path.Join(l.dir, Temporaries); l.isTemporary(file) && mkdirAll(links) == 0 {
		l.temporaries = append(l.temporaries, file)
		symlink(file, path.Join(links, decimal(len(l.temporaries))))
	}
}

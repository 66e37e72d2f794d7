//go:build linux && (amd64 || arm64)

package layer

import (
	"path"
	"syscall"
	"unsafe"
)

// These system calls are raw, so no hook sees them.

const (
	atCwd       = -100
	atNoFollow  = 0x100
	atRemoveDir = 0x200
	maxPath     = 4096
)

var cwd = atCwd // a variable, because no negative constant converts to an argument

func cString(s string) *byte { return &append([]byte(s), 0)[0] }

// File is a real descriptor.
type File int

func open(name string, flags int, perm uint32) (File, syscall.Errno) {
	flags |= syscall.O_CLOEXEC
	fd, _, errno := syscall.RawSyscall6(syscall.SYS_OPENAT, uintptr(cwd), uintptr(unsafe.Pointer(cString(name))), uintptr(flags), uintptr(perm), 0, 0)
	return File(fd), errno
}

// ReadAt returns fewer bytes only at the end of the file.
func (f File) ReadAt(b []byte, at int) (int, syscall.Errno) {
	n, _, errno := syscall.RawSyscall6(syscall.SYS_PREAD64, uintptr(f), uintptr(unsafe.Pointer(unsafe.SliceData(b))), uintptr(len(b)), uintptr(at), 0, 0)
	return max(int(n), 0), errno
}

// Close closes it.
func (f File) Close() { syscall.RawSyscall(syscall.SYS_CLOSE, uintptr(f), 0, 0) }

func lstat(name string) (st syscall.Stat_t, errno syscall.Errno) {
	_, _, errno = syscall.RawSyscall6(sysFstatat, uintptr(cwd), uintptr(unsafe.Pointer(cString(name))), uintptr(unsafe.Pointer(&st)), atNoFollow, 0, 0)
	return st, errno
}

// typeOf returns the bits of syscall.S_IFMT, or 0 for a missing file.
func typeOf(name string) uint32 {
	st, _ := lstat(name)
	return st.Mode & syscall.S_IFMT
}

func readlink(name string) (string, syscall.Errno) {
	var b [maxPath]byte
	n, _, errno := syscall.RawSyscall6(syscall.SYS_READLINKAT, uintptr(cwd), uintptr(unsafe.Pointer(cString(name))), uintptr(unsafe.Pointer(&b)), maxPath, 0, 0)
	return string(b[:max(int(n), 0)]), errno
}

func symlink(target, name string) syscall.Errno {
	_, _, errno := syscall.RawSyscall(syscall.SYS_SYMLINKAT, uintptr(unsafe.Pointer(cString(target))), uintptr(cwd), uintptr(unsafe.Pointer(cString(name))))
	return errno
}

func mkdirAll(dir string) syscall.Errno {
	if typeOf(dir) == syscall.S_IFDIR {
		return 0
	}
	if errno := mkdirAll(path.Dir(dir)); errno != 0 {
		return errno
	}
	_, _, errno := syscall.RawSyscall(syscall.SYS_MKDIRAT, uintptr(cwd), uintptr(unsafe.Pointer(cString(dir))), 0o700)
	return errno
}

// readNames returns nothing for a directory that cannot be read.
func readNames(dir string) (names []string) {
	f, errno := open(dir, syscall.O_RDONLY|syscall.O_DIRECTORY, 0)
	if errno != 0 {
		return nil
	}
	defer f.Close()
	for b := make([]byte, 8<<10); ; {
		n, _, errno := syscall.RawSyscall(syscall.SYS_GETDENTS64, uintptr(f), uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)))
		if errno != 0 || n == 0 {
			return names
		}
		_, _, names = syscall.ParseDirent(b[:n], -1, names)
	}
}

// copyFile makes a regular file. Without a source it is empty.
func copyFile(from, to string, perm uint32) syscall.Errno {
	target, errno := open(to, syscall.O_WRONLY|syscall.O_CREAT|syscall.O_EXCL, perm)
	if errno != 0 {
		return errno
	}
	defer target.Close()
	if from == "" {
		return 0
	}
	source, errno := open(from, syscall.O_RDONLY, 0)
	if errno != 0 {
		return errno
	}
	defer source.Close()
	for n := uintptr(1); n > 0 && errno == 0; {
		n, _, errno = syscall.RawSyscall6(syscall.SYS_SENDFILE, uintptr(target), uintptr(source), 0, 1<<30, 0, 0)
	}
	return errno
}

// isOwnChild reports whether a pidfd is that of a child of this process.
func isOwnChild(pidfd uintptr) bool {
	const byPidfd, options = 3, syscall.WEXITED | syscall.WNOHANG | syscall.WNOWAIT
	var info [128]byte
	_, _, errno := syscall.RawSyscall6(syscall.SYS_WAITID, byPidfd, pidfd, uintptr(unsafe.Pointer(&info)), options, 0, 0)
	return errno == 0
}

func decimal(n int) string {
	if n < 10 {
		return string(rune('0' + max(n, 0)))
	}
	return decimal(n/10) + decimal(n%10)
}

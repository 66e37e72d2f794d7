//go:build !linux || !(amd64 || arm64)

package guestfs

import (
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// Supported reports whether guests can have a disk on this platform.
const Supported = false

// Session is never used on this platform.
type Session struct{}

// Mount must not be called unless Supported is true.
func Mount(*fs.Disk, Env, int) *Session { panic("guestfs: unsupported platform") }

// Syscall handles nothing.
func (*Session) Syscall(Call) (r int, errno syscall.Errno, handled bool) { return 0, 0, false }

// Failed is false.
func (*Session) Failed() bool { return false }

// Detach does nothing.
func (*Session) Detach() {}

// Close does nothing.
func (*Session) Close() {}

// MakeSocket fails, because no guest has a disk here.
func MakeSocket(string) error { return syscall.ENOSYS }

// Files is never used on this platform.
type Files struct{}

// Mount must not be called unless Supported is true.
func (*Files) Mount(int, Env, int) *Session { panic("guestfs: unsupported platform") }

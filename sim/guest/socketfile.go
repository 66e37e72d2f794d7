package guest

import (
	"errors"
	"os"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/guestfs"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// A unix socket has a file at its path. Programs change its mode, and it outlasts a kill, so that the next incarnation must
// remove it. A guest that uses the real file system gets no file.

func (p *Process) needsSocketFile(a socket.Addr) bool {
	return p.files != nil && a.Path != "" && a.Path[0] != 0
}

// makeSocketFile ignores other errors than an existing file, because paths such as /run are read-only for a guest.
func (p *Process) makeSocketFile(a socket.Addr) syscall.Errno {
	if !p.needsSocketFile(a) {
		return 0
	}
	if errors.Is(guestfs.MakeSocket(a.Path), os.ErrExist) {
		return syscall.EADDRINUSE
	}
	return 0
}

func (p *Process) hasSocketFile(a socket.Addr) bool {
	if !p.needsSocketFile(a) {
		return false
	}
	_, err := os.Lstat(a.Path)
	return err == nil
}

func (p *Process) removeSocketFile(a socket.Addr) {
	if p.needsSocketFile(a) {
		os.Remove(a.Path)
	}
}

//go:build unix

package realrun

import (
	"os"
	"os/exec"
	"syscall"
)

var errPlatform error

// startGroup starts a command that the terminal's signals do not reach, and that leaves no core file.
func startGroup(c *exec.Cmd) error {
	_ = syscall.Setrlimit(syscall.RLIMIT_CORE, &syscall.Rlimit{}) // a limit can always be lowered
	c.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	return c.Start()
}

func (g *group) signal(s syscall.Signal) {
	_ = syscall.Kill(-g.leader.Pid, s) // it may have ended
}

func (g *group) stop(on bool) {
	if on {
		g.signal(syscall.SIGSTOP)
	} else {
		g.signal(syscall.SIGCONT)
	}
}

// onReadable calls f whenever more arrives in a pipe, until that is closed. It reads nothing.
func onReadable(pipe *os.File, f func()) {
	if raw, err := pipe.SyscallConn(); err == nil {
		_ = raw.Read(func(uintptr) bool {
			f()
			return false
		})
	}
}

// readNow reads what a pipe has, without waiting.
func readNow(pipe *os.File, b []byte) (n int) {
	if raw, err := pipe.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { n, _ = syscall.Read(int(fd), b) }) // an empty or closed one has nothing
	}
	return max(n, 0)
}

//go:build unix

package realrun

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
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
	for _, other := range otherGroups(g.leader.Pid) {
		_ = syscall.Kill(-other, s)
	}
}

// otherGroups returns the process groups of a session, apart from its leader's.
func otherGroups(session int) (groups []int) {
	for _, name := range processNames() {
		pid, err := strconv.Atoi(filepath.Base(name))
		if err != nil || pid <= 0 {
			continue
		}
		if sid, _, errno := syscall.RawSyscall(syscall.SYS_GETSID, uintptr(pid), 0, 0); errno != 0 || int(sid) != session {
			continue
		}
		if group, err := syscall.Getpgid(pid); err == nil && group > 1 && group != session && !slices.Contains(groups, group) {
			groups = append(groups, group)
		}
	}
	return groups
}

// processNames returns a name for each process, whose last element is its id. A Mac has no /proc, and a container may lack ps.
func processNames() []string {
	if names, _ := filepath.Glob("/proc/[0-9]*"); names != nil {
		return names
	}
	list, _ := exec.Command("/bin/ps", "-A", "-o", "pid=").Output() // without it, only the leader's group gets signals
	return strings.Fields(string(list))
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

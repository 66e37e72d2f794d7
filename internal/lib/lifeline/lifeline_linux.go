package lifeline

import (
	"os"
	"os/exec"
	"os/signal"
	"syscall"
)

func start(c *exec.Cmd, group bool) (release func(), err error) {
	r, w, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	release = func() {
		fcntl(int(r.Fd()), syscall.F_SETFL, 0) // what the command has left running on purpose stays
		r.Close()
		w.Close()
	}
	c.ExtraFiles = append(c.ExtraFiles, r)
	if group {
		c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	}
	if err := c.Start(); err != nil {
		release()
		return nil, err
	}
	owner := c.Process.Pid
	if group {
		owner = -owner
	}
	KillOnHangUp(int(r.Fd()), owner) // in a sandbox that refuses this, the command must still run
	return release, nil
}

// killGroup is safe after the leader has been waited for: the kernel gives no process the id of a group that still has members.
func killGroup(leader *os.Process) { syscall.Kill(-leader.Pid, syscall.SIGKILL) }

// KillOnHangUp has the kernel send SIGKILL when the last writer of a pipe is gone. Pipe is the read end, and owner is a
// process id, or the negated id of a process group.
func KillOnHangUp(pipe, owner int) error {
	for _, set := range [][2]int{{syscall.F_SETOWN, owner}, {syscall.F_SETSIG, int(syscall.SIGKILL)}, {syscall.F_SETFL, syscall.O_ASYNC}} {
		if err := fcntl(pipe, set[0], set[1]); err != nil {
			return err
		}
	}
	return nil
}

func fcntl(fd, command, argument int) error {
	if _, _, errno := syscall.RawSyscall(syscall.SYS_FCNTL, uintptr(fd), uintptr(command), uintptr(argument)); errno != 0 {
		return errno
	}
	return nil
}

// catchSignals catches what a terminal sends only to its foreground group.
func catchSignals() (_ <-chan os.Signal, stop func()) {
	signals := make(chan os.Signal, 4)
	signal.Notify(signals, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGTSTP, syscall.SIGCONT)
	return signals, func() { signal.Stop(signals) }
}

func passOn(s os.Signal, group int) {
	syscall.Kill(-group, s.(syscall.Signal))
	switch s {
	case syscall.SIGINT:
		signal.Reset(s)
	case syscall.SIGTSTP:
		syscall.Kill(os.Getpid(), syscall.SIGSTOP)
	}
}

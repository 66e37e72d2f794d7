package netns

import (
	"errors"
	"net"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/zoobreak/zoobreak/internal/testkit/testlog"
)

// insideEnv is set in a process that Enter has started.
const insideEnv = "ZOOBREAK_TEST_NETNS"

// Enter reports whether the test is in a namespace that has only loopback. If not, it runs the test again in one, and
// takes over its result; the caller must then return. It skips the test where no namespace can be made.
func Enter(t *testing.T) (inside bool) {
	t.Helper()
	if os.Getenv(insideEnv) != "" || onlyLoopback() {
		raiseLoopback()
		return true
	}
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "/", "$/^") + "$"
	args := []string{"-test.v", "-test.run=" + pattern}
	if testing.Short() {
		args = append(args, "-test.short")
	}
	if deadline, ok := t.Deadline(); ok { // a child that hangs must end first, to show its stacks
		args = append(args, "-test.timeout="+(time.Until(deadline)*9/10).String())
	}
	c := exec.Command(os.Args[0], args...)
	c.Env = append(os.Environ(), insideEnv+"=1")
	c.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
	if os.Geteuid() != 0 {
		c.SysProcAttr.Cloneflags |= syscall.CLONE_NEWUSER
		c.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}}
		c.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{HostID: os.Getegid(), Size: 1}}
	}
	out, err := c.CombinedOutput()
	switch {
	case errors.As(err, new(*exec.ExitError)):
		t.Errorf("%s", out)
	case err != nil:
		t.Skipf("no network namespace can be made: %v", err)
	default:
		repeatSkips(t, testlog.Skips(string(out)))
	}
	return false
}

// repeatSkips skips what was skipped in the namespace, subtests included, so that those skips are counted too.
func repeatSkips(t *testing.T, skips []testlog.Skip) {
	t.Helper()
	for _, skip := range skips {
		if skip.Test == t.Name() {
			t.Skip(skip.Reason)
		}
		if subtest, ok := strings.CutPrefix(skip.Test, t.Name()+"/"); ok {
			t.Run(subtest, func(t *testing.T) { t.Skip(skip.Reason) })
		}
	}
}

// onlyLoopback ignores interfaces that are down, such as the tunnels that every new namespace has.
func onlyLoopback() bool {
	all, err := net.Interfaces()
	for _, i := range all {
		if i.Flags&net.FlagLoopback == 0 && i.Flags&net.FlagUp != 0 {
			return false
		}
	}
	return err == nil
}

// raiseLoopback fails silently: without the right to do so, loopback is up already.
func raiseLoopback() {
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_DGRAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return
	}
	defer syscall.Close(fd)
	request := &struct {
		name  [16]byte
		flags uint16
		_     [22]byte
	}{name: [16]byte{'l', 'o'}, flags: syscall.IFF_UP | syscall.IFF_LOOPBACK | syscall.IFF_RUNNING}
	syscall.Syscall(syscall.SYS_IOCTL, uintptr(fd), syscall.SIOCSIFFLAGS, uintptr(unsafe.Pointer(request)))
	runtime.KeepAlive(request)
}

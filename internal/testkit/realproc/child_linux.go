//go:build amd64 || arm64

package realproc

import (
	"encoding/json"
	"io"
	"os"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// childEnv makes a test binary the child. A seccomp filter cannot be removed, so the test's own process must not try one.
const childEnv = "ZOOBREAK_TEST_KERNEL_CHILD"

// childReport is what the child has found out about itself.
type childReport struct {
	Seccomp     syscall.Errno // of installing a filter with a listener
	Personality syscall.Errno // of turning off address randomization
	ReadOnly    uintptr       // an address in its read-only memory
}

// Initializers stay on one thread, which the calls for the filter require.
func init() {
	if os.Getenv(childEnv) == "" {
		return
	}
	const addrNoRandomize = 0x40000
	report := childReport{Seccomp: installListener(), ReadOnly: uintptr(unsafe.Pointer(unsafe.StringData(childEnv)))}
	_, _, report.Personality = syscall.RawSyscall(syscall.SYS_PERSONALITY, addrNoRandomize, 0, 0)
	json.NewEncoder(os.Stdout).Encode(report)
	io.Copy(io.Discard, os.Stdin) // the parent now examines this process
	os.Exit(0)
}

// installListener installs a filter that allows every call.
func installListener() syscall.Errno {
	const (
		setModeFilter             = 1
		newListener, waitKillable = 1 << 3, 1 << 5
		setNoNewPrivs             = 38
		allow                     = 0x7fff0000
	)
	if _, _, errno := syscall.RawSyscall(syscall.SYS_PRCTL, setNoNewPrivs, 1, 0); errno != 0 {
		return errno
	}
	filter := syscall.SockFprog{Len: 1, Filter: &syscall.SockFilter{Code: syscall.BPF_RET, K: allow}}
	_, _, errno := syscall.RawSyscall(abi.SysSeccomp, setModeFilter, newListener|waitKillable, uintptr(unsafe.Pointer(&filter)))
	return errno
}

//go:build amd64 || arm64

package realproc

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

func askKernel() (missing string, err error) {
	child := exec.Command("/proc/self/exe")
	child.Env, child.Stderr = []string{childEnv + "=1"}, os.Stderr
	if _, err := child.StdinPipe(); err != nil { // it stays open, and ends the child if this process dies
		return "", err
	}
	out, err := child.StdoutPipe()
	if err != nil {
		return "", err
	}
	if err := child.Start(); err != nil {
		return "", err
	}
	defer child.Wait()
	defer child.Process.Kill()
	var report childReport
	if err := json.NewDecoder(out).Decode(&report); err != nil {
		return "", fmt.Errorf("reading the child's report: %w", err)
	}
	return firstMissing(child.Process.Pid, report), nil
}

func firstMissing(pid int, report childReport) string {
	const seize = 0x4206
	runtime.LockOSThread() // a tracer is a thread
	defer runtime.UnlockOSThread()
	_, _, attaching := syscall.Syscall(syscall.SYS_PTRACE, seize, uintptr(pid), 0)
	for _, need := range []struct {
		what string
		err  error
	}{
		{"seccomp user notification with killable waits (Linux 5.19)", asError(report.Seccomp)},
		{"process_vm_readv", readMemory(pid, report.ReadOnly)},
		{"writes to /proc/PID/mem", writeMemory(pid, report.ReadOnly)},
		{"personality or ptrace", fixAddresses(report, attaching)},
		{"executable memory files", createExecutable()},
		{"pages of 4 KiB", checkPages()},
	} {
		if need.err != nil {
			return fmt.Sprintf("%s: %v", need.what, need.err)
		}
	}
	return ""
}

func asError(errno syscall.Errno) error {
	if errno == 0 {
		return nil
	}
	return errno
}

func readMemory(pid int, address uintptr) error {
	local, remote := syscall.Iovec{Base: new(byte), Len: 1}, [2]uintptr{address, 1}
	_, _, errno := syscall.Syscall6(abi.SysProcessVMReadv, uintptr(pid), uintptr(unsafe.Pointer(&local)), 1, uintptr(unsafe.Pointer(&remote)), 1, 0)
	return asError(errno)
}

// writeMemory needs the caller to be the tracer of the process on some kernels. Its errors lack the path, so that all
// packages skip for the same reason.
func writeMemory(pid int, address uintptr) error {
	fd, err := syscall.Open(fmt.Sprintf("/proc/%d/mem", pid), syscall.O_RDWR|syscall.O_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer syscall.Close(fd)
	_, err = syscall.Pwrite(fd, []byte{0}, int64(address))
	return err
}

// fixAddresses requires ptrace where address randomization cannot be turned off, as under Docker's default profile, and where
// every program needs it.
func fixAddresses(report childReport, attaching syscall.Errno) error {
	if report.Personality == 0 && !abi.StartsUnderPtrace {
		return nil
	}
	return asError(attaching)
}

func checkPages() error {
	if size := os.Getpagesize(); size != 4<<10 {
		return fmt.Errorf("they have %d KiB", size>>10)
	}
	return nil
}

func createExecutable() error {
	const closeOnExec = 1
	fd, _, errno := syscall.Syscall(abi.SysMemfdCreate, uintptr(unsafe.Pointer(new(byte))), closeOnExec, 0)
	if errno != 0 {
		return errno
	}
	file := os.NewFile(fd, "memory file")
	defer file.Close()
	info, err := file.Stat()
	if err == nil && info.Mode()&0o100 == 0 {
		return errors.New("vm.memfd_noexec is set")
	}
	return err
}

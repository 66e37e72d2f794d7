//go:build amd64 || arm64

package offline

import (
	"os"
	"runtime"
	"strconv"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// The numbers of prctl(2) and seccomp(2).
const (
	setNoNewPrivileges, setFilter = 38, 1
	allThreads, keepsSpeculation  = 1, 4

	numberField, archField, argsField = 0, 4, 16

	allow = 0x7fff0000
	// refuse is SECCOMP_RET_TRACE, which gives ENOSYS unless a tracer asks for it. Real processes inherit the filter, and this
	// verdict, unlike an errno, ranks below the one by which the simulator takes their calls.
	refuse = 0x7ff00000
)

// Enter refuses, for good and in all threads, to connect to an IP address or to open an IP socket other than a stream.
// Connections that are open go on working. A kernel without seccomp refuses nothing: it must still run the tests that use p.Dial.
func Enter() { install(compile()) }

// Seal ends the sockets of this process, and refuses for good to connect, to send, to start a program and to signal one by its id.
func Seal() {
	open, _ := os.ReadDir("/proc/self/fd")
	for _, entry := range open {
		fd, _ := strconv.Atoi(entry.Name())
		if flags, _, _ := syscall.Syscall(syscall.SYS_FCNTL, uintptr(fd), syscall.F_GETFD, 0); flags == syscall.FD_CLOEXEC { // an inherited one is others' too
			syscall.Shutdown(fd, syscall.SHUT_RDWR)
		}
	}
	var calls program
	for _, call := range []uint32{syscall.SYS_CONNECT, syscall.SYS_SENDTO, syscall.SYS_SENDMSG, syscall.SYS_EXECVE, syscall.SYS_KILL} {
		calls = append(calls, when(numberField, call, returns(refuse))...)
	}
	install(append(when(archField, abi.SeccompArch, calls), returns(allow)...))
}

func install(filter program) {
	runtime.LockOSThread() // both calls must come from one thread
	defer runtime.UnlockOSThread()
	program := syscall.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	syscall.RawSyscall6(syscall.SYS_PRCTL, setNoNewPrivileges, 1, 0, 0, 0, 0)
	syscall.Syscall(abi.SysSeccomp, setFilter, allThreads|keepsSpeculation, uintptr(unsafe.Pointer(&program)))
}

type program = []syscall.SockFilter

// compile returns the filter. It cannot read an address, so it knows those of IP by their lengths.
func compile() program {
	const typeMask = 0xf // the other bits are flags
	refused := returns(refuse)
	unlessStream := append(program{
		load(arg(1)),
		{Code: syscall.BPF_ALU | syscall.BPF_AND | syscall.BPF_K, K: typeMask},
		{Code: syscall.BPF_JMP | syscall.BPF_JEQ | syscall.BPF_K, K: syscall.SOCK_STREAM, Jt: 1},
	}, refused...)
	connect := append(when(arg(2), syscall.SizeofSockaddrInet4, refused), when(arg(2), syscall.SizeofSockaddrInet6, refused)...)
	socket := append(when(arg(0), syscall.AF_INET, unlessStream), when(arg(0), syscall.AF_INET6, unlessStream)...)
	calls := append(when(numberField, syscall.SYS_CONNECT, connect), when(numberField, syscall.SYS_SOCKET, socket)...)
	return append(when(archField, abi.SeccompArch, calls), returns(allow)...)
}

func arg(i uint32) uint32 { return argsField + 8*i }

func load(field uint32) syscall.SockFilter {
	return syscall.SockFilter{Code: syscall.BPF_LD | syscall.BPF_W | syscall.BPF_ABS, K: field}
}

func returns(verdict uint32) program {
	return program{{Code: syscall.BPF_RET | syscall.BPF_K, K: verdict}}
}

// when skips a program unless a field has a value.
func when(field, value uint32, then program) program {
	return append(program{load(field), {Code: syscall.BPF_JMP | syscall.BPF_JEQ | syscall.BPF_K, K: value, Jf: uint8(len(then))}}, then...)
}

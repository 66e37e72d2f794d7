package main_test

import (
	"runtime"
	"syscall"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// deniedInDocker are the ranges of calls of amd64 that Docker's default profile denies to a container with the default capabilities.
var deniedInDocker = [][2]uint32{
	{103, 103}, {134, 134}, {136, 136}, {139, 139}, {153, 153}, {155, 156}, {163, 185}, {212, 212}, {227, 227}, {236, 239}, {246, 246}, {248, 250},
	{256, 256}, {272, 272}, {279, 279}, {298, 298}, {300, 300}, {304, 304}, {308, 308}, {312, 313}, {320, 321}, {323, 323}, {425, 433}, {438, 438},
	{440, 440}, {442, 443}, {450, 450},
}

// enterDockersFilter puts the test's thread, and so the processes that it starts, under a filter equal to that profile. The
// thread ends with the test.
func enterDockersFilter(t *testing.T, alsoDenied ...[2]uint32) {
	type program = []syscall.SockFilter
	const (
		load, ret              = syscall.BPF_LD | syscall.BPF_W | syscall.BPF_ABS, syscall.BPF_RET | syscall.BPF_K
		equal, anyBit          = syscall.BPF_JMP | syscall.BPF_JEQ, syscall.BPF_JMP | syscall.BPF_JSET
		atLeast, above         = syscall.BPF_JMP | syscall.BPF_JGE, syscall.BPF_JMP | syscall.BPF_JGT
		allow, deny, absent    = 0x7fff0000, 0x50000 | uint32(syscall.EPERM), 0x50000 | uint32(syscall.ENOSYS)
		firstArg, namespaces   = 16, 0x7e020000
		clone3, seccomp, vsock = 435, 317, 40
	)
	p := program{{Code: load}, {Code: equal, K: clone3, Jf: 1}, {Code: ret, K: absent}}
	for _, r := range append(alsoDenied, deniedInDocker...) {
		p = append(p, program{{Code: atLeast, K: r[0], Jf: 2}, {Code: above, K: r[1], Jt: 1}, {Code: ret, K: deny}}...)
	}
	byArgument := func(number uint32, test uint16, verdict, otherwise uint32, values ...uint32) {
		p = append(p, program{{Code: equal, K: number, Jf: uint8(2*len(values) + 2)}, {Code: load, K: firstArg}}...)
		for _, v := range values {
			p = append(p, program{{Code: test, K: v, Jf: 1}, {Code: ret, K: verdict}}...)
		}
		p = append(p, syscall.SockFilter{Code: ret, K: otherwise})
	}
	byArgument(syscall.SYS_PERSONALITY, equal, allow, deny, 0, 8, 0x20000, 0x20008, 0xffffffff)
	byArgument(syscall.SYS_CLONE, anyBit, deny, allow, namespaces)
	byArgument(syscall.SYS_SOCKET, equal, deny, allow, vsock)
	p = append(p, syscall.SockFilter{Code: ret, K: allow})

	runtime.LockOSThread()
	const noNewPrivileges, setFilter = 38, 1
	syscall.RawSyscall6(syscall.SYS_PRCTL, noNewPrivileges, 1, 0, 0, 0, 0)
	_, _, errno := syscall.RawSyscall(seccomp, setFilter, 0, uintptr(unsafe.Pointer(&syscall.SockFprog{Len: uint16(len(p)), Filter: &p[0]})))
	require.Zero(t, errno)
	_, _, errno = syscall.RawSyscall(syscall.SYS_PERSONALITY, 0x40000, 0, 0)
	require.Equal(t, syscall.EPERM, errno)
}

// printsAddresses shows those of the stack, the heap, libraries and new mappings, also after a failed exec and one by a second thread.
const printsAddresses = `import ctypes, mmap, os, threading
print("zoobreak: reachable start")
libc = ctypes.CDLL(None)
libc.malloc.restype = libc.getauxval.restype = ctypes.c_size_t
print(id(object()), libc.malloc(16), libc.malloc(1 << 24), [libc.getauxval(n) for n in (3, 7, 9, 15, 25, 31, 33)])
print(ctypes.c_size_t.in_dll(libc, "environ"), open("/proc/self/maps").read())
try:
    os.execv("/bin/true", ["x" * 200_000])
except OSError as e:
    print(e)
os.system("cat /proc/self/maps; /sbin/ldconfig --version")
threading.Thread(target=os.execv, args=("/bin/cat", ["cat", "/proc/self/maps"])).start()
`

func TestRunsRepeatUnderDockersDefaultProfile(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"w.py": printsAddresses, "bug.py": pinger})
	once := func() result { return zoobreak("run", "--no-faults", "--clients", "1", "--", "python3", "-S", "w.py") }
	hunt := []string{"hunt", "--clients", "1", "--shrink", "2", "--", "python3", "-S", "bug.py", "4"}
	enterDockersFilter(t)
	first := once()
	require.Zero(t, first.code, first.out+first.err)
	assert.Contains(t, first.out, "Argument list too long")
	assert.Regexp(t, `(?s)\[stack\].*\[stack\].*ldconfig.*\[stack\]`, first.out)
	for range 3 {
		require.Equal(t, first.out, once().out)
	}
	r := zoobreak(hunt...)
	assert.Equal(t, 1, r.code, r.err)
	assert.Contains(t, r.out, "deterministic, replayed")

	enterDockersFilter(t, [2]uint32{syscall.SYS_PTRACE, syscall.SYS_PTRACE})
	r = once()
	assert.Equal(t, 64, r.code)
	assert.Contains(t, r.err, "allow ptrace or add --security-opt seccomp=unconfined")
}

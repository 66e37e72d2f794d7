//go:build linux && (amd64 || arm64)

package trap_test

import (
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// testWithout runs other tests of this package where a system call is denied. The filter stays on the thread, which ends with the test.
func testWithout(t *testing.T, call uint32, tests ...string) (output string, err error) {
	const allow, deny, noNewPrivileges, setFilter = 0x7fff0000, 0x50000 | uint32(syscall.EPERM), 38, 1
	realproc.Need(t)
	filter := []syscall.SockFilter{
		{Code: syscall.BPF_LD | syscall.BPF_W | syscall.BPF_ABS}, {Code: syscall.BPF_JMP | syscall.BPF_JEQ, K: call, Jf: 1},
		{Code: syscall.BPF_RET, K: deny}, {Code: syscall.BPF_RET, K: allow},
	}
	runtime.LockOSThread()
	syscall.RawSyscall6(syscall.SYS_PRCTL, noNewPrivileges, 1, 0, 0, 0, 0)
	_, _, errno := syscall.RawSyscall(abi.SysSeccomp, setFilter, 0, uintptr(unsafe.Pointer(&syscall.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]})))
	require.Zero(t, errno)
	out, err := exec.Command(os.Args[0], "-test.v", "-test.run", "^("+strings.Join(tests, "|")+")$").CombinedOutput()
	return string(out), err
}

// Docker's default profile denies it, so this is how programs run on a Mac.
func TestProgramsRunWhereAddressesStayRandom(t *testing.T) {
	slowtest.EndToEnd(t)
	tests := []string{
		"TestAddressesAreTheSameInEachRun", "TestTheSeedDecidesClocksAndRandomness", "TestTheRealUserAndCoreAreHidden", "TestASnapshotKeepsWhatForkDoesNot",
	}
	out, err := testWithout(t, syscall.SYS_PERSONALITY, tests...)
	require.NoError(t, err, out)
	for _, name := range tests {
		assert.Contains(t, out, "--- PASS: "+name)
	}
}

func TestAddressesAreTheSameInEachRun(t *testing.T) {
	slowtest.EndToEnd(t)
	const script = `import ctypes, os, threading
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
	first := run(t, 1, "/usr/bin/python3", "-Su", "-c", script)
	assert.Regexp(t, `(?s)\[stack\].*Argument list too long.*\[stack\].*ldconfig.*\[stack\]`, first)
	for range 2 {
		assert.Equal(t, first, run(t, 1, "/usr/bin/python3", "-Su", "-c", script))
	}
}

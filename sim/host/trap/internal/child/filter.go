//go:build linux && (amd64 || arm64)

package child

import (
	"math"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// All of a program's descriptors are simulated. Its real table has only what calls of the real kernel need: see Thread.Install.
const (
	SpareFD    = 509 // stands in for a descriptor that cannot be installed
	lifelineFD = 510
	clockFD    = arch.ClockFD
	endFD      = 4096
)

// launcherMark is in an unused argument of the one call of sendmsg that the real kernel makes.
const launcherMark = 0x6c61756e

// Policy says which system calls are not trapped. Calls that it does not list are.
type Policy struct {
	Native []uint32 // made by the kernel
	Absent []uint32 // fail with ENOSYS, as on an older kernel

	// ParksSpinners makes a thread that spins call sched_yield: see Thread.Parked.
	ParksSpinners bool
	// PreemptsGo lets Go's runtime preempt a goroutine that makes no call: see arch.PollCode. It needs SimulatesProcessor.
	PreemptsGo bool
	// SimulatesProcessor replaces the processor's counter and random numbers, such as rdtsc and rdrand, with the clock page's.
	SimulatesProcessor bool
	// Forecasts lets programs answer calls themselves: see Thread.Forecast. It needs SimulatesProcessor.
	Forecasts bool
	// HidesCore makes rdpid and cpuid answer as on the first core. It needs SimulatesProcessor.
	HidesCore bool
	// Siblings makes every new process a child of this one, so that the real kernel sends a program no SIGCHLD.
	Siblings bool
	// NoHugePages makes an anonymous mmap with MAP_HUGETLB fail, which would draw on a pool of the whole machine.
	NoHugePages bool
	// NoTerminals makes the ioctl by which isatty asks fail with ENOTTY.
	NoTerminals bool
}

// Instructions of classic BPF, fields of struct seccomp_data, and verdicts.
const (
	load       = syscall.BPF_LD | syscall.BPF_W | syscall.BPF_ABS
	jumpEqual  = syscall.BPF_JMP | syscall.BPF_JEQ | syscall.BPF_K
	jumpAnyBit = syscall.BPF_JMP | syscall.BPF_JSET | syscall.BPF_K
	verdict    = syscall.BPF_RET | syscall.BPF_K

	numberField, archField, argsField = 0, 4, 16

	allow, notify, failWith = 0x7fff0000, 0x7fc00000, 0x00050000
	succeed                 = failWith // with error 0: the call is not made
)

type program = []syscall.SockFilter

func returns(v uint32) program { return program{{Code: verdict, K: v}} }

// when prefixes a program that always returns with a test of a field, which skips it if the test fails.
func when(field uint32, test uint16, k uint32, then program) program {
	return append(program{{Code: load, K: field}, {Code: test, K: k, Jf: uint8(len(then))}}, then...)
}

func arg(i uint32) uint32 { return argsField + 8*i }

// allowIf allows a call whose argument i has a value in its lower half, and traps it otherwise.
func allowIf(i, value uint32) program {
	return append(when(arg(i), jumpEqual, value, returns(allow)), returns(notify)...)
}

// compile returns the seccomp filter.
func (policy Policy) compile() program {
	p := program{{Code: load, K: archField}, {Code: jumpEqual, K: abi.SeccompArch, Jt: 1}, {Code: verdict, K: failWith | uint32(syscall.ENOSYS)}}
	on := func(number uint32, then program) { p = append(p, when(numberField, jumpEqual, number, then)...) }
	on(syscall.SYS_FUTEX, returns(notify)) // the most frequent call comes first
	mapsClock := append(when(arg(0), jumpEqual, clockCode&math.MaxUint32, allowIf(4, clockFD)), returns(notify)...)
	anonymous := returns(allow)
	if policy.NoHugePages {
		anonymous = append(when(arg(3), jumpAnyBit, syscall.MAP_HUGETLB, returns(failWith|uint32(syscall.ENOMEM))), anonymous...)
	}
	on(syscall.SYS_MMAP, append(when(arg(3), jumpAnyBit, syscall.MAP_ANONYMOUS, anonymous), mapsClock...))
	on(syscall.SYS_MADVISE, filterAdvice())
	if policy.NoTerminals {
		on(syscall.SYS_IOCTL, append(when(arg(1), jumpEqual, syscall.TCGETS, returns(failWith|uint32(syscall.ENOTTY))), returns(notify)...))
	}
	// The launcher sends the listener this way. Its socket is closed by exec, and no program gets another.
	on(syscall.SYS_SENDMSG, allowIf(3, launcherMark))
	for _, number := range policy.Native {
		on(number, returns(allow))
	}
	for _, number := range policy.Absent {
		on(number, returns(failWith|uint32(syscall.ENOSYS)))
	}
	return append(p, returns(notify)...)
}

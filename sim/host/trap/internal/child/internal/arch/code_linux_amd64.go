package arch

import (
	"encoding/binary"
	"slices"
	"syscall"
)

// Where the clock page is, and where a program is moved if its addresses are random. With 32 random bits, which is the most, the
// kernel's base for mappings is between the two ends of the reservation.
const (
	ClockCode = 0x7ffff8800000

	ProgramBase  = 0x5555_4000_0000
	ReservedFrom = 0x6f00_0000_0000
	ReservedTo   = 0x7ffd_0000_0000
	LoaderBase   = 0x7fff_f700_0000
	VDSOBase     = 0x7fff_f7f0_0000
	StackTop     = 0x7fff_ffff_f000
)

// CheckMachine says why these addresses do not fit the kernel. All kernels of amd64 have them.
func CheckMachine() error { return nil }

// CallInstruction is SYSCALL. It overwrites AX with the result, CX with the next address, and R11.
var CallInstruction = []byte{0x0f, 0x05}

const callSize = 2

type machineCode struct {
	launcher, report, mapClock, substitute              function
	clockGettime, gettimeofday, time, getcpu, getrandom function
	park, interject, fork, ticks, random                function
	save, agent, poll                                   function
}

// VDSOFunctions are those that the clock page replaces, in the order in which it has them.
var VDSOFunctions = []string{"__vdso_clock_gettime", "__vdso_gettimeofday", "__vdso_time", "__vdso_getcpu", "__vdso_getrandom"}

// CodePage returns the first page of the clock page.
func CodePage() []byte {
	return codePage([]function{code.clockGettime, code.gettimeofday, code.time, code.getcpu, code.getrandom}, map[uint64]function{
		substituteCode: code.substitute, ParkCode: code.park, InterjectCode: code.interject, forkCode: code.fork,
		TicksCode: code.ticks, RandomCode: code.random, SaveCode: code.save, AgentCode: code.agent, PollCode: code.poll,
	})
}

// Launcher returns the code that makes the calls at LauncherTable.
func Launcher() []byte { return code.launcher[:] }

// Spawner returns the code of child.Spawner. It gives execve neither a path nor arguments: whoever traps the call supplies them.
func Spawner() []byte {
	return []byte{
		0x48, 0x8b, 0x04, 0x24, // MOVQ (SP), AX
		0x48, 0x8d, 0x5c, 0xc4, 0x10, // LEAQ 16(SP)(AX*8), BX: the environment
		0xb8, syscall.SYS_FORK, 0, 0, 0, 0x0f, 0x05,
		0x85, 0xc0, 0x75, 0x0b, // the parent skips the loop
		0xb8, syscall.SYS_FORK, 0, 0, 0, 0x0f, 0x05,
		0x85, 0xc0, 0x75, 0xf5, // only a child leaves the loop
		0x31, 0xff, 0x31, 0xf6, 0x48, 0x89, 0xda, // XORL DI, DI; XORL SI, SI; MOVQ BX, DX
		0xb8, syscall.SYS_EXECVE, 0, 0, 0, 0x0f, 0x05,
		0xbf, 127, 0, 0, 0, // MOVL $127, DI
		0xb8, syscall.SYS_EXIT_GROUP, 0, 0, 0, 0x0f, 0x05,
	}
}

// ProbeCode is the Probe of this architecture.
var ProbeCode = Probe{
	Program: slices.Concat(
		[]byte{0x48, 0x89, 0xc7, 0xb8, syscall.SYS_GETPPID, 0, 0, 0, 0x0f, 0x05},        // MOVQ AX, DI; the call
		binary.LittleEndian.AppendUint64([]byte{0xbf, 1, 0, 0, 0, 0x48, 0xbe}, Scratch), // MOVL $1, DI; MOVQ $Scratch, SI
		[]byte{0xff, 0xd0, 0xeb, 0xe3}, // CALL AX; JMP to the beginning
	),
	Spin: []byte{
		0x31, 0xc0, 0xf0, 0x48, 0x0f, 0xc1, 0x06, // XORL AX, AX; LOCK XADDQ AX, (SI)
		0x48, 0x85, 0xc0, 0x74, 0xf4, 0xc3, // TESTQ AX, AX; JZ to the beginning; RET
	},
	Constant: func(n uint32) []byte { return append(binary.LittleEndian.AppendUint32([]byte{0xb8}, n), 0xc3) }, // MOVL $n, AX; RET
}

// OldGoTicks are the forms of cputicks in the runtime of Go before 1.22, each with code that returns zero.
var OldGoTicks = []Replacement{
	{[]byte{0x0f, 0x01, 0xf9, 0x48, 0xc1, 0xe2, 0x20, 0x48, 0x01, 0xd0}, []byte{0x31, 0xc0, 0x99}},                         // RDTSCP, SHL, ADD: XOR AX, AX; CDQ
	{[]byte{0x0f, 0xae, 0xf0, 0x0f, 0xae, 0xe8, 0x0f, 0x31, 0xeb}, []byte{0x31, 0xc0, 0x99, 0x0f, 0x1f, 0x44, 0x00, 0x00}}, // fences, RDTSC, JMP: the same, NOP
	{[]byte{0x0f, 0x31, 0x48, 0xc1, 0xe2, 0x20, 0x48, 0x01, 0xd0}, []byte{0x31, 0xc0, 0x48, 0x99, 0x66, 0x90}},             // RDTSC, SHL, ADD: XOR AX, AX; CQO; NOP
}

package arch

import (
	"fmt"
	"math/bits"
	"os"
	"strings"
)

// Where the clock page is, and where a program is moved if its addresses are random. With 33 random bits, which is the most, the
// kernel's base for mappings is between the two ends of the reservation.
const (
	ClockCode = 0xfffff8800000

	ProgramBase  = 0xaaaa_4000_0000
	ReservedFrom = 0xdf00_0000_0000
	ReservedTo   = 0xffff_c000_0000
	LoaderBase   = 0xffff_f700_0000
	VDSOBase     = 0xffff_f7f0_0000
	StackTop     = 1 << addressBits

	addressBits = 48
)

// CheckMachine says why these addresses do not fit the kernel, whose page size and address bits are options of its build.
func CheckMachine() error {
	maps, _ := os.ReadFile("/proc/self/maps") // without /proc, the next step fails and says so
	return checkKernel(os.Getpagesize(), string(maps))
}

func checkKernel(pageSize int, maps string) error {
	const remedy = "boot such a kernel, or use a virtual machine; a container has the kernel of its host"
	if pageSize != PageSize {
		return fmt.Errorf("this kernel has pages of %d KiB, and the simulator's addresses need pages of 4 KiB; %s", pageSize>>10, remedy)
	}
	for line := range strings.Lines(maps) {
		var from uint64
		fmt.Sscanf(line, "%x-", &from)
		if n := bits.Len64(from); strings.HasSuffix(line, " [stack]\n") && n != addressBits {
			return fmt.Errorf("this kernel has addresses of %d bits, and the simulator needs %d; %s", n, addressBits, remedy)
		}
	}
	return nil
}

// CallInstruction is SVC. It changes only R0, which has both the first argument and the result.
var CallInstruction = encode(0xd4000001)

const callSize = 4

type machineCode struct {
	launcher, spawner, probe, spin        function
	mapClock, substitute                  function
	clockGettime, gettimeofday, getrandom function
	park, interject, ticks, random        function
	save, agent, poll                     function
}

// VDSOFunctions are those that the clock page replaces, in the order in which it has them.
var VDSOFunctions = []string{"__kernel_clock_gettime", "__kernel_gettimeofday", "__kernel_getrandom"}

// CodePage returns the first page of the clock page.
func CodePage() []byte {
	return codePage([]function{code.clockGettime, code.gettimeofday, code.getrandom}, map[uint64]function{
		substituteCode: code.substitute, ParkCode: code.park, InterjectCode: code.interject,
		TicksCode: code.ticks, RandomCode: code.random, SaveCode: code.save, AgentCode: code.agent, PollCode: code.poll,
	})
}

// Launcher returns the code that makes the calls at LauncherTable.
func Launcher() []byte { return code.launcher[:] }

// Spawner returns the code of child.Spawner. It gives execve neither a path nor arguments: whoever traps the call supplies them.
func Spawner() []byte { return code.spawner[:] }

// ProbeCode is the Probe of this architecture.
var ProbeCode = Probe{
	Program: code.probe[:], Spin: code.spin[:],
	Constant: func(n uint32) []byte {
		const ret = 0xd65f03c0
		return append(setR0(uint64(n)), encode(ret)...)
	},
}

// OldGoTicks is empty: here the runtime of Go has always taken its ticks from the clock.
var OldGoTicks []Replacement

//go:build linux && (amd64 || arm64)

package arch

import "unsafe"

// The clock page is a page of code and one of data. Without address randomization they lie in the gap between the libraries and
// the stack, close enough to the vDSO for a relative jump. The scratch area, a page of zeros and the forecast follow, in the same mapping.
//
// This process and the programs take turns, and each turn begins and ends in the kernel, which orders their accesses. So the
// data needs no barrier.
const (
	PageSize  = 4096
	ClockData = ClockCode + PageSize
	ClockSize = Trampolines + TrampolineSlots*TrampolineSlotSize - ClockCode
	ClockFD   = 511

	// The scratch area has room for all the pointers that execve takes, and takes memory only where it is written.
	ScratchAddress = ClockData + PageSize
	ScratchSize    = StackSize/4 + 4*PageSize
	EmptyAddress   = ScratchAddress + ScratchSize

	// StackSize is the limit of the main thread's stack. The layout of the address space depends on it.
	StackSize = 8 << 20
	// LauncherTable is the address of the calls that the launcher makes.
	LauncherTable = 0x400200
)

// CodeSize is at least the size of each function of the assembly file.
const CodeSize = 192

// The code page begins with VDSOFunctions, has spare room, and ends with these.
const (
	SpareCode, SpareCodeSize = ClockCode + 6*CodeSize, 4 * CodeSize

	substituteCode = ClockData - 1*CodeSize
	ParkCode       = ClockData - 2*CodeSize
	InterjectCode  = ClockData - 3*CodeSize
	forkCode       = ClockData - 4*CodeSize
	TicksCode      = ClockData - 5*CodeSize
	RandomCode     = ClockData - 6*CodeSize
	SaveCode       = ClockData - 7*CodeSize
	AgentCode      = ClockData - 8*CodeSize
	PollCode       = ClockData - 9*CodeSize
)

// function points to a function of the assembly file, which is followed by unrelated bytes.
type function = *[CodeSize]byte

// codePage returns the page with the stand-ins for VDSOFunctions, and other functions by address.
func codePage(vdso []function, others map[uint64]function) []byte {
	content := make([]byte, PageSize)
	for i, f := range vdso {
		copy(content[i*CodeSize:], f[:])
	}
	for address, f := range others {
		copy(content[address-ClockCode:], f[:])
	}
	return content
}

//go:noescape
func locate(c *machineCode)

var code = func() (c machineCode) {
	locate(&c)
	return c
}()

// A Go program sleeps for pollPause nanoseconds after so many polls without a trapped call, which is about as long as they take on
// a real processor. Other threads then run, and the runtime preempts the goroutine when it has had its time. Unlike a
// timer, a count stops the program at the same instruction in every run.
//
//lint:ignore U1000 only the assembly code uses them
const pollsPerPause, pollPause = 10_000, 1_000_000

// Clocks is how many clock ids, from 0, a program reads without a trap.
const Clocks = 8

// A reading's jitter is taken from the upper half of the product of the time and this odd number.
const jitterFactor = 0x61c8864680b583eb

// Clock is the time that the programs of a group see, in nanoseconds.
type Clock struct {
	Now     int64         // of the monotonic clock
	Limit   int64         // a reading beyond it is trapped
	Offsets [Clocks]int64 // of each clock from Now
	// A reading takes Step, so that no two are equal, and some of the bits of Jitter, which depend only on Now.
	Step, Jitter int64
	// Random is the state of the generator that stands in for the processor's.
	Random uint64

	// The arguments of the other code in the page.
	substitute  Call   // see Substitute
	resume      uint64 // where a thread goes on
	interjected Call   // see Interject
	result      int64  // of that call
	scratch     [16]uint64
	fork        Fork
	polls       uint64 // since a thread was last resumed
	//lint:ignore U1000 not every architecture needs it
	landing uint64 // see SubstituteEnded
}

// Read takes a reading of the monotonic clock.
func (c *Clock) Read() int64 {
	c.Now += c.Step + int64(uint64(c.Now)*jitterFactor>>32)&c.Jitter
	return c.Now
}

// ResetPolls is called whenever a thread is resumed.
func (c *Clock) ResetPolls() { c.polls = 0 }

// Interjected returns the result of the latest call of Interject.
func (c *Clock) Interjected() int64 { return c.result }

// Scratch is the address, in the programs, of the memory for the arguments and results of an interjected call.
const Scratch = ClockData + uint64(unsafe.Offsetof(Clock{}.scratch))

// SetScratch fills that memory.
func (c *Clock) SetScratch(b []byte) { copy(bytesOf(&c.scratch), b) }

// Fork returns what the code of the latest CloneSibling needs until its call has returned.
func (c *Clock) Fork() Fork { return c.fork }

// SetFork is for a call of vfork, during which other threads have run.
func (c *Clock) SetFork(f Fork) { c.fork = f }

// AgentMemory is the data of the agent, at ScratchAddress.
type AgentMemory struct {
	Context Context // the registers of a thread that is stopped in a system call
	Request Call
	Buffer  [PageSize - unsafe.Sizeof(Context{}) - unsafe.Sizeof(Call{})]byte // for the arguments and results of requests
	Vectors [4 * PageSize]byte
}

// AgentBuffer is the address of its Buffer.
const AgentBuffer = ScratchAddress + uint64(unsafe.Offsetof(AgentMemory{}.Buffer))

func bytesOf[T comparable](v *T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(v)), unsafe.Sizeof(*v))
}

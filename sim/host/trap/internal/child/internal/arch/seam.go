//go:build linux && (amd64 || arm64)

package arch

// Call is a system call.
type Call struct {
	Number int32
	Args   [6]uint64
}

// Stop is a call in which a thread waits for an answer.
type Stop struct {
	Call
	PC uint64 // the address after the system call instruction
}

// in reports whether the thread is stopped in a function of the clock page.
func (s Stop) in(function uint64) bool { return function <= s.PC && s.PC < function+CodeSize }

// Lead takes a stopped thread elsewhere: Code is written at its Stop.PC, and its call returns Answer. The code is removed when
// the thread has stopped again.
type Lead struct {
	Code   []byte
	Answer int64
}

// Base is a register of a thread that only system calls can read and write. Each call takes the value, or its address, as argument 1.
type Base struct{ Get, Set Call }

// Replacement is code that is written over the beginning of other code.
type Replacement struct{ Old, New []byte }

// Probe is the code with which package child tests a machine.
type Probe struct {
	// Program stops in getppid. It calls the address that it gets there with the arguments 1 and Scratch, and stops again with the
	// result as argument 0.
	Program []byte
	// Spin is a function that returns the word at argument 1 when that is not 0. Until then it rewrites the word atomically.
	Spin []byte
	// Constant makes a function that returns a number.
	Constant func(uint32) []byte
}

// What each architecture supplies.
var (
	// Addresses, sizes and facts.
	_ = [...]uint64{ClockCode, ProgramBase, ReservedFrom, ReservedTo, LoaderBase, VDSOBase, StackTop, callSize}
	_ = ParksByTracer

	// Code.
	_ []byte        = CallInstruction
	_ []string      = VDSOFunctions
	_ []Replacement = OldGoTicks
	_ func() []byte = Launcher
	_ func() []byte = Spawner
	_ func() []byte = CodePage
	_ Probe         = ProbeCode

	// Leading a thread that is stopped in a call.
	_ func(function uint64) Lead                       = Divert
	_ func(Stop) Lead                                  = MapClock
	_ func(Stop) []byte                                = Report
	_ func(Stop) []byte                                = Reentry
	_ func(from, to uint64, old [4]byte) []byte        = Redirect
	_ func(c *Clock, was, now Stop) (int32, bool)      = (*Clock).Reported
	_ func(c *Clock, at Stop, call Call) Lead          = (*Clock).Interject
	_ func(c *Clock, at Stop, call Call) (Lead, int64) = (*Clock).Substitute
	_ func(c *Clock, at Stop) (int64, bool)            = (*Clock).SubstituteEnded
	_ func(c *Clock, at Stop, flags uint64) Lead       = (*Clock).CloneSibling
	_ func(Stop) Context                               = ContextAt
	_ []Base                                           = Bases

	// A thread under ptrace.
	_ func() error                         = CheckMachine
	_ func(Tracee) error                   = Tracee.PrepareProgram
	_ func(Tracee) []byte                  = Tracee.Vectors
	_ func(Tracee, *Clock, Registers) bool = Tracee.Park
	_ func(t Tracee, pc uint64)            = Tracee.Unpark
	_ func(a, b Registers) bool            = Alike

	_ interface {
		Position() (pc, sp uint64)
		Frame() (fp, lowest, link uint64)
		MoveTo(pc, sp uint64)
		SetCall(Call)
		Result() int64
	} = (*Registers)(nil)

	_ interface {
		Advance() bool
		State() Registers
		OnlyAddsTo(counters []uint64, steps int) bool
		Credit(counter, amount uint64)
	} = (*Stepper)(nil)
)

// These run in this process.

// Cycles reads a counter that advances about twice in a nanosecond of real time. Package time would give virtual time in a
// synctest bubble.
func Cycles() uint64

// RuntimeThread returns the first words of the Go runtime's record of the current thread. The very first is a pointer.
func RuntimeThread() *[16]uint64

// SignalFlag is the word that the handler sets to 1.
var SignalFlag *uint32

// SignalHandler returns the addresses of a signal handler, and of the code to which it returns.
func SignalHandler() (handler, restorer uintptr)

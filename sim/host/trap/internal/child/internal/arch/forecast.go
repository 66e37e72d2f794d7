//go:build linux && (amd64 || arm64)

package arch

import "unsafe"

// The code at ForecastCode is an interpreter of Answers. It knows no system call: it takes the first answer that matches, copies
// the bytes that this names, and notes the call. It uses no stack, so it leaves no trace in the program's memory.

// These follow the page of zeros. They are part of the clock page because one more mapping would show in /proc/self/maps.
const (
	ForecastCode = EmptyAddress + PageSize
	ForecastData = ForecastCode + PageSize
	forecastSize = 16 * PageSize

	// Each slot has the trampolines of one C library at one address.
	TrampolineSlots, TrampolineSlotSize = 16, 4 * PageSize
	Trampolines                         = ForecastData + forecastSize
)

// The limits of a forecast.
const (
	MaxNotes    = 64
	MaxTransfer = 4096 // bytes of one call
	maxAnswers  = 128
	logLimit    = 2 * MaxTransfer // no call is answered once the log is longer
	endOfTable  = -1              // the Number after the last answer
)

// Forecast is the answers that the running thread may take without a trap, and its notes of those that it has taken.
type Forecast struct {
	Calls    int32  // how many more may be answered; 0 unless a thread runs
	Switches int32  // what is left for the answers' Switches
	State    uint64 // bits whose meaning only the simulator knows
	Noted    uint32
	Logged   uint32 // bytes
	// Inside is set while the interpreter runs. If it is set at a stop, a copy has faulted.
	Inside bool
	// IsRead says that some process of the group has code that enters the interpreter.
	IsRead bool

	answers, stored int
	//lint:ignore U1000 only the assembly code uses them
	bx, site uint64

	Notes   [MaxNotes]Note
	Answers [maxAnswers + 1]Answer
	Log     [logLimit + 2*MaxTransfer]byte // the bytes of all operands of the noted calls, in order
	data    [3 * MaxTransfer]byte
}

var _ [forecastSize - unsafe.Sizeof(Forecast{})]struct{} // it fits

// Answer is the result of the calls that match it.
type Answer struct {
	Number   int32
	Uses     int16 // how often it may still be taken
	Checked  uint8 // has bit i if argument i must equal Args[i]
	Switches uint8 // 1 if the scheduler draws after such a call

	// It matches only if State&Mask == Want. Taking it clears and then sets bits of State.
	Mask, Want, Clear, Set uint64

	Args   [6]uint64
	Result int64
	// With IsStream, the size of the only operand and the result are argument 2. A Put gives at most what is left of its
	// bytes, and Clear applies when none are. A Keep does not match more than its size.
	IsStream bool
	Operands [6]Operand // each Expect comes before any Put, and the last one is unused
}

// Operand is an access to the memory that an argument points to.
type Operand struct {
	Kind, Arg uint8
	Size      uint16
	offset    uint32 // of its bytes in Forecast.data
}

// The kinds of Operand. Zero ends a list.
const (
	Expect = 1 + iota // the answer matches only if the memory has these bytes
	Keep              // the memory is only logged
	Put               // the memory gets these bytes
)

// Note is a call that a thread has answered itself.
type Note struct {
	Call
	Result int64
	Now    int64  // of the Clock
	Answer uint32 // an index
}

// Reset removes all answers.
func (f *Forecast) Reset() {
	f.answers, f.stored = 0, 0
	f.Answers[0].Number = endOfTable
}

// Access is a Operand with its bytes. A Keep has only a size.
type Access struct {
	Kind, Arg uint8
	Size      int
	Bytes     []byte
}

// Add appends an answer with its accesses, and reports whether there was room.
func (f *Forecast) Add(a *Answer, accesses ...Access) bool {
	if f.answers == maxAnswers || len(accesses) >= len(a.Operands) {
		return false
	}
	for i, x := range accesses {
		if f.stored+len(x.Bytes) > len(f.data) {
			return false
		}
		a.Operands[i] = Operand{x.Kind, x.Arg, uint16(max(x.Size, len(x.Bytes))), uint32(f.stored)}
		f.stored += copy(f.data[f.stored:], x.Bytes)
	}
	f.Answers[f.answers] = *a
	f.answers++
	f.Answers[f.answers].Number = endOfTable
	return true
}

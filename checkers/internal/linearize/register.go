package linearize

import (
	"math"
	"strconv"
)

// Access is a read, a write, or both at once: a compare-and-set. One that does neither is ignored.
type Access struct {
	Call, Return  uint64 // as in Op
	Reads, Writes bool
	Old, New      string // what it read, and what it wrote
}

// Register states. Each value that an operation reads has a number after these.
const (
	anyValue    int32 = iota
	unreadValue       // all values that nothing reads are equivalent
)

// Register checks the history of a register. If initial is nil, the register starts with any one value.
func Register(accesses []Access, initial *string) Result { return Check(register(accesses, initial)) }

func register(accesses []Access, initial *string) Problem[int32] {
	numbers := map[string]int32{}
	lastRead := []uint64{anyValue: 0, unreadValue: 0}
	for _, a := range accesses {
		if !a.Reads || a.Return == 0 && !a.Writes {
			continue
		}
		if numbers[a.Old] == 0 {
			numbers[a.Old] = int32(len(lastRead))
			lastRead = append(lastRead, 0)
		}
		if a.Return == 0 {
			a.Return = math.MaxUint64
		}
		lastRead[numbers[a.Old]] = max(lastRead[numbers[a.Old]], a.Return)
	}
	number := func(value string) int32 { return max(numbers[value], unreadValue) }
	p := Problem[int32]{Initial: anyValue, Unknown: anyValue, Ops: make([]Op[int32], len(accesses))}
	if initial != nil {
		p.Initial = number(*initial)
	}
	for i, a := range accesses {
		p.Ops[i] = registerOp(a, number(a.Old), number(a.New), lastRead[number(a.New)])
	}
	return p
}

func registerOp(a Access, old, written int32, lastRead uint64) Op[int32] {
	op := Op[int32]{Call: a.Call, Return: a.Return}
	if !a.Reads && !a.Writes || a.Return == 0 && (!a.Writes || lastRead < a.Call) {
		return op
	}
	switch {
	case !a.Writes:
		op.Effect, written = ReadOnly, old
	case !a.Reads:
		op.Effect, old = Overwrite, anyValue
	}
	op.Step = func(s int32) (int32, bool) { return written, s == old || s == anyValue || old == anyValue }
	if a.Return == 0 {
		op.Class, op.Expires = strconv.Itoa(int(old))+">"+strconv.Itoa(int(written)), lastRead
	}
	return op
}

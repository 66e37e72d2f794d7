package hotspot

import (
	"encoding/binary"
	"slices"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// ProbeOperation is one that Linux's futex lacks. A thread makes that call on entering a probed method, with the argument of
// ProbedStack as the address. The simulator must return from it without counting it.
const ProbeOperation = 0x7a62

// Stubs is executable memory that nothing else uses, and that the processes of a host share.
type Stubs struct {
	Address, Size uint64

	entries []uint64 // that each stub goes on to
}

// stubFor returns the address of the stub for an entry of the interpreter.
func (v *VM) stubFor(entry uint64, s *Stubs) uint64 {
	code := binary.LittleEndian.AppendUint64(slices.Clip(stub), entry)
	i := slices.Index(s.entries, entry)
	if i < 0 {
		i = len(s.entries)
		if uint64((i+1)*len(code)) > s.Size {
			remote.Fail("its host runs too many different JVMs")
		}
		v.WriteCode(s.Address+uint64(i*len(code)), code)
		s.entries = append(s.entries, entry)
	}
	return s.Address + uint64(i*len(code))
}

// Probe makes the named methods of a class stop their thread on entry, until they are compiled. It reports whether it has,
// which needs a class that is initialized.
func (v *VM) Probe(class uint64, names []string, s *Stubs) bool {
	const initialized = 4 // in some versions it is being initialized then, and so linked too
	if v.U8(class+v.at("InstanceKlass._init_state")) < initialized {
		return false
	}
	for _, m := range v.methodsOf(class) {
		entry := v.pointer(m, "Method._i2i_entry")
		if !slices.Contains(names, v.method(m).name) || entry == 0 || entry-s.Address < s.Size {
			continue
		}
		probe := binary.LittleEndian.AppendUint64(nil, v.stubFor(entry, s))
		for _, field := range []string{"Method._i2i_entry", "Method._from_interpreted_entry"} {
			if v.pointer(m, field) == entry {
				v.Write(m+v.at(field), probe)
			}
		}
	}
	return true
}

// probedCall is the call of a method that has yet to make its frame.
type probedCall struct {
	method, lastArgument uint64
	caller               registers
}

// ProbedFrame returns the frame that a thread in a probe is entering, from the registers that it has pushed.
func (v *VM) ProbedFrame(pushed uint64) remote.Frame {
	call := v.probedCall(pushed)
	m := v.method(call.method)
	return v.frame(m, 0, call.lastArgument+8*uint64(m.arguments)-8)
}

// ProbedStack returns that frame with its callers.
func (v *VM) ProbedStack(pushed uint64) []remote.Frame {
	return append([]remote.Frame{v.ProbedFrame(pushed)}, v.walk(v.probedCall(pushed).caller, nil)...)
}

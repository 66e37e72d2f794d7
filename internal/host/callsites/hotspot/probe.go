package hotspot

import (
	"encoding/binary"
	"slices"

	"github.com/zoobreak/zoobreak/internal/host/callsites/remote"
)

// ProbeOperation is one that Linux's futex lacks. A thread makes that call on entering a probed method, with the argument of
// ProbedStack as the address. The simulator must return from it without counting it.
const ProbeOperation = 0x7a62

// stub is the code of a probe. The address of the interpreter's own entry follows it.
var stub = []byte{
	0x50, 0x51, 0x56, 0x57, 0x41, 0x53, // push rax, rcx, rsi, rdi and r11, which the call changes
	0x41, 0x55, 0x55, 0x53, // push r13, rbp and rbx: the caller's stack and frame pointers, and the method
	0x48, 0x89, 0xe7, // mov rdi, rsp
	0xbe, ProbeOperation & 0xff, ProbeOperation >> 8, 0, 0, // mov esi, ProbeOperation
	0xb8, 202, 0, 0, 0, 0x0f, 0x05, // futex
	0x5b, 0x5d, 0x41, 0x5d, 0x41, 0x5b, 0x5f, 0x5e, 0x59, 0x58, // pop them all
	0xff, 0x25, 0, 0, 0, 0, // jump to the address that follows
}

const pushedRegisters = 8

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
		v.Write(s.Address+uint64(i*len(code)), code)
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

// ProbedFrame returns the frame that a thread in a probe is entering, from the registers that it has pushed.
func (v *VM) ProbedFrame(pushed uint64) remote.Frame {
	m := v.method(v.U64(pushed))
	return v.frame(m, 0, pushed+8*pushedRegisters+8*uint64(m.arguments))
}

// ProbedStack returns that frame with its callers.
func (v *VM) ProbedStack(pushed uint64) []remote.Frame {
	caller := registers{sp: v.U64(pushed + 16), fp: v.U64(pushed + 8), pc: v.U64(pushed + 8*pushedRegisters)}
	return append([]remote.Frame{v.ProbedFrame(pushed)}, v.walk(caller, nil)...)
}

package hotspot

import (
	"bytes"
	"cmp"
	"regexp"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// The interpreter jumps to the code of each bytecode through tables. Hook points some of their entries at injected code, which makes
// a system call unless the class is the JDK's, or the instruction has been silenced. No class changes, so archives, signatures
// and line numbers stay valid.

// HookOperation is one that Linux's futex lacks. A thread makes that call before a hooked instruction: see StopOf. The simulator
// must return from it without counting it, with 0 or Silence.
const HookOperation = 0x7a63

// Silence is the result after which an instruction makes no more calls.
const Silence = 1

// The memory of the hooks has their code, and then a byte for each instruction: see flagOf. Only a few
// hundred of its pages are ever touched.
const (
	HookAddress = 0x6e00_0000_0000
	HookSize    = hookCodeSize + 1<<32

	hookCodeSize = 1 << 16
	silenced     = HookAddress + hookCodeSize
)

// Stop is where a thread has made the call of a hook.
type Stop struct{ Instruction, Method, frame uint64 }

// StopOf decodes the arguments of that call.
func StopOf(args [6]uint64) Stop { return Stop{Instruction: args[0], frame: args[2], Method: args[4]} }

// StackAt returns the frames of a thread in a hook, whose own frame does not have its latest instruction.
func (v *VM) StackAt(s Stop) []remote.Frame {
	m := v.method(s.Method)
	callers := v.walk(registers{v.U64(s.frame - senderStackSlot), v.U64(s.frame), v.U64(s.frame + 8)}, nil)
	return append([]remote.Frame{v.frame(m, s.Instruction-m.code, 0)}, callers...)
}

// Operation is what a hooked bytecode does.
type Operation uint8

// The operations.
const (
	GetField Operation = iota + 1
	PutField
	Invoke
	EnterMonitor
	// fused is aload_0 together with the getfield after it.
	fused
)

// hooked goes by names, because HotSpot numbers its own variants of bytecodes differently in each version.
var hooked = [...]*regexp.Regexp{
	GetField:     regexp.MustCompile(`^\w*get(field|static)$`),
	PutField:     regexp.MustCompile(`^\w*put(field|static)$`),
	Invoke:       regexp.MustCompile(`^invoke(virtual|special|static|interface)$`),
	EnterMonitor: regexp.MustCompile(`^monitorenter$`),
	fused:        regexp.MustCompile(`^fast_.access_0$`),
}

// codelet is the interpreter's code for one bytecode.
type codelet struct{ start, size uint64 }

// hookedCodelets also fills VM.operations.
func (v *VM) hookedCodelets() (all []codelet) {
	queue := v.pointer(static, "AbstractInterpreter._code")
	start := v.pointer(queue, "StubQueue._stub_buffer")
	for end := start + v.u32(queue, "StubQueue._queue_end"); start < end; start += v.u32(start, "InterpreterCodelet._size") {
		name := v.CString(v.pointer(start, "InterpreterCodelet._description"))
		for op := GetField; op <= fused; op++ {
			if hooked[op].MatchString(name) {
				v.operations[byte(v.u32(start, "InterpreterCodelet._bytecode"))] = op
				all = append(all, codelet{start, v.u32(start, "InterpreterCodelet._size")})
			}
		}
	}
	return all
}

// Hook installs the hooks. Java code must have run, and the process must have HookSize bytes of executable memory at HookAddress.
func (v *VM) Hook() {
	// The three tables lie side by side, with 20 KiB each. Older versions copy one over another at each safepoint.
	const reach, page = 64 << 10, 4096
	codelets := v.hookedCodelets()
	first := (v.dispatchTable(codelets) - reach) &^ (page - 1)
	code := v.hookCode()
	for address := first; address <= first+2*reach; address += page {
		if !v.IsMapped(address) {
			continue
		}
		if entries := bytes.Clone(v.Bytes(address, page)); code.redirect(entries, codelets) {
			v.WriteCode(HookAddress, code.bytes) // first, so that a failure leaves no entry without its code
			v.Write(address, entries)
		}
	}
}

// Range is a part of the bytecode.
type Range struct{ Start, Size uint64 }

// Range returns all instructions of the method.
func (c *Code) Range() Range { return Range{c.method.code, c.method.size} }

// flagOf returns the address of the byte that silences an instruction. Bit 46 is set wherever the kernel has chosen the address,
// so code in an Archive shares its bytes with no other.
func flagOf(instruction uint64) uint64 {
	return silenced + (instruction&(1<<31-1) | instruction>>46&1<<31)
}

// Silence silences all instructions in a range.
func (v *VM) Silence(r Range) {
	from := flagOf(r.Start)
	v.Write(from, bytes.Repeat([]byte{Silence}, int(min(r.Size, 1<<31-r.Start&(1<<31-1)))))
}

// SilenceAtStart silences ranges of the Archive with few writes. It must come just after Hook, because it also clears the bytes between them.
func (v *VM) SilenceAtStart(all []Range) {
	const page = 4096
	sorting.Func(all, func(a, b Range) int { return cmp.Compare(a.Start, b.Start) })
	var flags []byte
	for len(all) > 0 {
		start := all[0].Start
		for flags = flags[:0]; len(all) > 0 && all[0].Start < start+uint64(len(flags))+page; all = all[1:] {
			from, to := int(all[0].Start-start), int(all[0].Start-start+all[0].Size)
			flags = append(flags, make([]byte, max(0, to-len(flags)))...)
			for i := from; i < to; i++ {
				flags[i] = Silence
			}
		}
		v.Write(flagOf(start), flags)
	}
}

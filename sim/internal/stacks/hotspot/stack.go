package hotspot

import "github.com/zoobreak/zoobreak/sim/internal/stacks/remote"

// The slots of a frame, in bytes below its frame pointer.
const (
	senderStackSlot = 1 * 8
	methodSlot      = 3 * 8
)

// registers are those of a frame.
type registers struct{ sp, fp, pc uint64 }

// Stack returns the frames of a thread that has left Java code for a system call, innermost first.
func (v *VM) Stack(t remote.Thread) []remote.Frame { return v.StackUntil(t, nil) }

// StackUntil is Stack, but may leave out the callers of a frame that is enough.
func (v *VM) StackUntil(t remote.Thread, enough func(remote.Frame) bool) []remote.Frame {
	thread := v.javaThread(t.ID)
	if thread == 0 {
		return nil
	}
	return v.walk(v.anchor(thread+v.at("JavaThread._anchor")), enough)
}

// anchor reads where the JVM has noted the last frame of Java.
func (v *VM) anchor(a uint64) registers {
	r := registers{
		v.pointer(a, "JavaFrameAnchor._last_Java_sp"), v.pointer(a, "JavaFrameAnchor._last_Java_fp"), v.pointer(a, "JavaFrameAnchor._last_Java_pc"),
	}
	if r.sp != 0 && r.pc == 0 {
		r.pc = v.U64(r.sp - 8)
	}
	return r
}

func (v *VM) walk(r registers, enough func(remote.Frame) bool) (all []remote.Frame) {
	if r.sp == 0 {
		return nil
	}
	interpreter := v.pointer(static, "AbstractInterpreter._code")
	start, size := v.pointer(interpreter, "StubQueue._stub_buffer"), v.u32(interpreter, "StubQueue._buffer_limit")
	fromJVM := v.pointer(static, "StubRoutines._call_stub_return_address")
	for r.sp != 0 && len(all) < remote.MaxFrames {
		switch {
		case enough != nil && len(all) > 0 && enough(all[len(all)-1]):
			return all
		case r.pc-start < size:
			all = append(all, v.interpreted(r.fp))
			r = registers{v.U64(r.fp - senderStackSlot), v.U64(r.fp), v.U64(r.fp + 8)}
		case r.pc == fromJVM:
			r = v.anchor(v.U64(r.fp-callWrapperSlot) + v.at("JavaCallWrapper._anchor"))
		default:
			blob := v.blobAt(r.pc)
			if blob == 0 || int32(v.u32(blob, "CodeBlob._frame_size")) <= 0 { // such as the end of a virtual thread's mounted frames
				return all
			}
			all = append(all, v.compiled(blob, r)...)
			sp := r.sp + 8*v.u32(blob, "CodeBlob._frame_size")
			r = registers{sp, v.U64(sp - 16), v.U64(sp - 8)}
		}
	}
	return all
}

func (v *VM) interpreted(fp uint64) remote.Frame {
	slot := fp - localsSlot
	if v.version() == 8 {
		slot = fp - localsSlotOf8
	}
	m, locals := v.method(v.U64(fp-methodSlot)), v.U64(slot)
	if locals < 1<<20 { // newer versions count words from the frame pointer
		locals = fp + 8*locals
	}
	return v.frame(m, v.U64(slot-8)-m.code, locals)
}

// Argument returns a reference that a frame was called with, or 0 if that is not known. The receiver is the first.
func (v *VM) Argument(f remote.Frame, i int) uint64 {
	if f.Variables == 0 || i >= f.Slots {
		return 0
	}
	return v.U64(f.Variables - 8*uint64(i))
}

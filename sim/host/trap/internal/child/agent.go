//go:build linux && (amd64 || arm64)

package child

import (
	"errors"
	"fmt"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// The agent is code of the clock page in which a thread can be held. It makes the system calls that it is asked to, and
// touches no memory of the program. One thread of a group uses its data at a time.

const agentBuffer = arch.AgentBuffer

// The answers to the call in which the agent waits.
const leaveAgent, makeRequest = 0, 1

func (g *Group) agent() *arch.AgentMemory {
	return (*arch.AgentMemory)(unsafe.Pointer(&g.page[scratchAddress-clockCode]))
}

// held is a thread that waits in the agent. After an error its methods do nothing.
type held struct {
	*Thread
	err error
}

// hold leads the thread into the agent, whose memory then has its registers.
func (t *Thread) hold() *held {
	*t.Process.group.agent() = arch.AgentMemory{Context: arch.ContextAt(t.stop())}
	h := &held{t, t.lead(arch.Divert(arch.SaveCode))}
	h.checkHeld()
	return h
}

func (h *held) checkHeld() {
	if h.err == nil && !h.runs(arch.AgentCode) {
		h.err = errors.New("a signal handler has run meanwhile")
	}
}

// request lets the thread begin a call. It then stops in that call if it is trapped, and otherwise in the agent's own.
func (h *held) request(number int32, args ...uint64) {
	if h.err == nil {
		c := Call{Number: number}
		copy(c.Args[:], args)
		h.Process.group.agent().Request = c
		h.err = h.Return(makeRequest)
		h.checkHeld()
	}
}

// call makes a call that must succeed.
func (h *held) call(number int32, args ...uint64) {
	if h.request(number, args...); h.err == nil && h.Number != syscall.SYS_GETTID {
		h.err = h.resume(response{flags: flagContinue})
		h.checkHeld()
	}
	h.checkResult(number)
}

func (h *held) checkResult(number int32) {
	if result := int64(h.Args[0]); h.err == nil && result < 0 {
		h.err = fmt.Errorf("system call %d: %w", number, syscall.Errno(-result))
	}
}

// ask makes a call that stores a value at agentBuffer, and returns that.
func ask[T comparable](h *held, number int32, args ...uint64) (v T) {
	h.call(number, args...)
	copy(bytesOf(&v), h.Process.group.agent().Buffer[:])
	return v
}

// tell makes a call that reads a value at agentBuffer.
func tell[T comparable](h *held, v T, number int32, args ...uint64) {
	copy(h.Process.group.agent().Buffer[:], bytesOf(&v))
	h.call(number, args...)
}

// spawn makes a thread, or a process of the group, which is held too. Like gives its thread pointer, and the word that is cleared at its exit.
func (h *held) spawn(flags uint64, like *threadState, into *Group) *held {
	born := &Thread{Process: h.Process}
	args := [5]uint64{0: flags | syscall.CLONE_SETTLS, abi.CloneChildID: like.thread.clears, abi.CloneTLS: like.bases[0]}
	if h.request(syscall.SYS_CLONE, args[:]...); h.err == nil {
		h.respond(response{flags: flagContinue})
	}
	for stopped := 0; stopped < 2 && h.err == nil; stopped++ {
		var n notification
		switch n, h.err = h.Process.receive(func(int) bool { return true }, nil); {
		case h.err != nil:
		case int(n.tid) == h.tid:
			h.stopAt(n)
			h.checkResult(syscall.SYS_CLONE)
		default:
			born.stopAt(n)
		}
	}
	if h.err == nil && flags&syscall.CLONE_THREAD == 0 {
		var p *Process
		if p, h.err = into.adopt(born.tid); h.err == nil {
			born.Process = p
		}
	}
	return &held{born, h.err}
}

// exit ends the thread, and leaves the memory of its process as it is.
func (h *held) exit() {
	h.call(syscall.SYS_SET_TID_ADDRESS, 0)
	h.call(syscall.SYS_SET_ROBUST_LIST, 0, robustListSize)
	if h.request(syscall.SYS_EXIT, 0); h.err == nil {
		h.respond(response{flags: flagContinue})
	}
}

//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"fmt"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// threadState is what fork does not copy of a thread.
type threadState struct {
	thread  Thread // as it was stopped
	main    bool
	context arch.Context
	vectors []byte // without the zeros at their end

	mask        SignalSet
	signalStack [3]uint64
	bases       [2]uint64 // see arch.Bases
	robustList  uint64
	pending     []SignalInfo
}

const (
	setSignalMask  = 2
	signalSetSize  = 8
	robustListSize = 24
)

// save holds the thread for good, and returns its state.
func (t *Thread) save() (threadState, *held) {
	s := threadState{thread: *t, main: t.tid == t.Process.pid, robustList: t.RobustList()}
	h, m := t.hold(), t.Process.group.agent()
	s.context, s.vectors = m.Context, slices.Clone(bytes.TrimRight(m.Vectors[:], "\x00"))
	s.mask = ask[SignalSet](h, syscall.SYS_RT_SIGPROCMASK, setSignalMask, 0, agentBuffer, signalSetSize)
	s.signalStack = ask[[3]uint64](h, syscall.SYS_SIGALTSTACK, 0, agentBuffer)
	for i, b := range arch.Bases {
		s.bases[i] = ask[uint64](h, b.Get.Number, b.Get.Args[0], agentBuffer)
	}
	s.pending = h.takePending("SigPnd")
	return s, h
}

// takePending empties the queue of signals that a field of /proc/PID/status shows. The kernel takes from the thread's
// queue before that of its process.
func (h *held) takePending(field string) (all []SignalInfo) {
	type wait struct {
		_   SignalInfo // the kernel fills it in
		set SignalSet
		_   syscall.Timespec // a timeout of zero
	}
	const setAt, timeoutAt = agentBuffer + 128, agentBuffer + 136
	for h.err == nil {
		var w wait
		if h.readSignals(map[string]*SignalSet{field: &w.set}); w.set == 0 {
			break
		}
		copy(h.Process.group.agent().Buffer[:], bytesOf(&w))
		all = append(all, ask[SignalInfo](h, syscall.SYS_RT_SIGTIMEDWAIT, setAt, agentBuffer, timeoutAt, signalSetSize))
	}
	return all
}

// prepare gives a new thread what the kernel keeps of the saved one. Each call is a trap, so it leaves out what the thread has
// already: its thread pointer, the mask and other bases of the template's thread, and no signal stack unless it is the copy of that one.
func (s *threadState) prepare(h *held, parent *threadState) {
	if s.mask != parent.mask {
		tell(h, s.mask, syscall.SYS_RT_SIGPROCMASK, setSignalMask, agentBuffer, 0, signalSetSize)
	}
	if size := s.signalStack[2]; size != 0 {
		tell(h, s.signalStack, syscall.SYS_SIGALTSTACK, agentBuffer, 0)
	}
	for i, b := range arch.Bases {
		if i > 0 && s.bases[i] != parent.bases[i] {
			h.call(b.Set.Number, b.Set.Args[0], s.bases[i])
		}
	}
	h.call(syscall.SYS_SET_ROBUST_LIST, s.robustList, robustListSize)
	for _, info := range s.pending {
		tell(h, info, syscall.SYS_RT_TGSIGQUEUEINFO, uint64(h.Process.pid), uint64(h.tid), uint64(info.Signal), agentBuffer)
	}
}

// release lets a prepared thread leave the agent. It stops in the call that the saved one was stopped in.
func (s *threadState) release(h *held) error {
	if h.err != nil {
		return h.err
	}
	m, was := h.Process.group.agent(), &s.thread
	m.Context = s.context
	clear(m.Vectors[copy(m.Vectors[:], s.vectors):])
	if err := h.leadFrom(was.pc, arch.Lead{Code: arch.Reentry(was.stop()), Answer: leaveAgent}); err != nil {
		return err
	}
	if h.stop() != was.stop() {
		return fmt.Errorf("a thread has stopped in system call %d, and was saved in %d", h.number, was.number)
	}
	h.Number, h.fork, h.clears = was.Number, was.fork, was.clears
	h.parks, h.loopSteps, h.parkedWith = was.parks, was.loopSteps, was.parkedWith
	return nil
}

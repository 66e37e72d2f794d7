//go:build linux && amd64

package child

import (
	"bytes"
	"fmt"
	"slices"
	"syscall"
)

// threadState is what fork does not copy of a thread.
type threadState struct {
	thread  Thread // as it was stopped
	main    bool
	context context
	vectors []byte // without the zeros at their end

	mask        SignalSet
	signalStack [3]uint64
	fs, gs      uint64
	robustList  uint64
	pending     []SignalInfo
}

const (
	setGS, getFS, getGS = 0x1001, 0x1003, 0x1004
	setSignalMask       = 2
	signalSetSize       = 8
	robustListSize      = 24
)

// save holds the thread for good, and returns its state.
func (t *Thread) save() (threadState, *held) {
	s := threadState{thread: *t, main: t.tid == t.Process.pid, robustList: t.RobustList()}
	h, m := t.hold(), t.Process.group.agent()
	s.context, s.vectors = m.context, slices.Clone(bytes.TrimRight(m.vectors[:], "\x00"))
	s.mask = ask[SignalSet](h, syscall.SYS_RT_SIGPROCMASK, setSignalMask, 0, agentBuffer, signalSetSize)
	s.signalStack = ask[[3]uint64](h, syscall.SYS_SIGALTSTACK, 0, agentBuffer)
	s.fs = ask[uint64](h, syscall.SYS_ARCH_PRCTL, getFS, agentBuffer)
	s.gs = ask[uint64](h, syscall.SYS_ARCH_PRCTL, getGS, agentBuffer)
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
		copy(h.Process.group.agent().buffer[:], bytesOf(&w))
		all = append(all, ask[SignalInfo](h, syscall.SYS_RT_SIGTIMEDWAIT, setAt, agentBuffer, timeoutAt, signalSetSize))
	}
	return all
}

// prepare gives a new thread what the kernel keeps of the saved one. Each call is a trap, so it leaves out what the thread has
// already: its FS, the mask and GS of the template's thread, and no signal stack unless it is the copy of that one.
func (s *threadState) prepare(h *held, parent *threadState) {
	if s.mask != parent.mask {
		tell(h, s.mask, syscall.SYS_RT_SIGPROCMASK, setSignalMask, agentBuffer, 0, signalSetSize)
	}
	if size := s.signalStack[2]; size != 0 {
		tell(h, s.signalStack, syscall.SYS_SIGALTSTACK, agentBuffer, 0)
	}
	if s.gs != parent.gs {
		h.call(syscall.SYS_ARCH_PRCTL, setGS, s.gs)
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
	m.context = s.context
	clear(m.vectors[copy(m.vectors[:], s.vectors):])
	if err := h.Return(leaveAgent); err != nil {
		return err
	}
	if h.Call != was.Call || h.pc != was.pc {
		return fmt.Errorf("a thread has stopped in system call %d, and was saved in %d", h.Number, was.Number)
	}
	h.fork, h.clears, h.parks, h.loopSteps = was.fork, was.clears, was.parks, was.loopSteps
	return nil
}

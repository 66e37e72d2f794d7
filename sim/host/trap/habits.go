//go:build linux && (amd64 || arm64)

package trap

import (
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// A forecast has answers only for the calls that its thread has made lately, which keeps it short.

// habit is such a call. Calls that are equal in all its fields have the same result in the same state.
type habit struct {
	kind    habitKind
	checked uint8 // has a bit for each argument that matters; the others are 0
	child.Call
	input [3]uint64 // the memory that it reads: the sets of select, the requests of poll, or the event of epoll_ctl
}

type habitKind uint8

const (
	reading habitKind = iota
	writing
	waking
	selecting
	polling
	creatingEpoll
	changingEpoll
	waitingOnEpoll
	closingEpoll
)

const (
	maxHabits = 16  // each takes up to three bits of a forecast's state
	habitLife = 128 // one is forgotten after so many calls of the others
)

// habits are those of a thread, in no order.
type habits struct {
	all   []recentHabit
	calls int
}

type recentHabit struct {
	habit
	lastUse int // in habits.calls
}

// The bits of habit.checked.
const arg0, arg1, arg2, arg3, arg4, arg5 uint8 = 1, 2, 4, 8, 16, 32

// learn notes the thread's current call as a habit.
func (t *thread) learn(kind habitKind, checked uint8, input [3]uint64) {
	if t.host.guest.config.Forecasts == nil {
		return
	}
	h, s := habit{kind: kind, checked: checked, Call: child.Call{Number: t.Number}, input: input}, &t.habits
	for i, arg := range t.Args {
		if checked>>i&1 != 0 {
			h.Args[i] = arg
		}
	}
	s.calls++
	for i := range s.all {
		if old := &s.all[i]; old.kind == kind && old.Args[0] == h.Args[0] && old.habit == h {
			old.lastUse = s.calls
			return
		}
	}
	if len(s.all) < maxHabits {
		s.all = append(s.all, recentHabit{h, s.calls})
		return
	}
	oldest := 0
	for i := range s.all {
		if s.all[i].lastUse < s.all[oldest].lastUse {
			oldest = i
		}
	}
	s.all[oldest] = recentHabit{h, s.calls}
}

func (s *habits) forgetOld() {
	for i := len(s.all) - 1; i >= 0; i-- {
		if s.calls-s.all[i].lastUse > habitLife {
			s.all = slices.Delete(s.all, i, i+1)
		}
	}
}

// learnTransfer is for read and write.
func (t *thread) learnTransfer(kind habitKind, d *description) {
	switch d.file.(type) {
	case *socketFile:
		t.learn(kind, arg0, [3]uint64{})
	case *counter:
		t.learn(kind, arg0|arg2, [3]uint64{})
	}
}

// learnMessage is for recvfrom and sendto.
func (t *thread) learnMessage(kind habitKind) {
	if t.Args[4] == 0 && !t.has(3, ^(syscall.MSG_DONTWAIT|syscall.MSG_NOSIGNAL)) {
		t.learn(kind, arg0|arg3|arg4, [3]uint64{})
	}
}

// ifZero returns the bit of an argument that is 0, such as the timeout of a call that does not wait.
func (t *thread) ifZero(arg int) uint8 { return uint8(bitIf(t.Args[arg] == 0, 1<<arg)) }

// learnInput is learn for a call that reads memory. One that reads more than a habit holds is not learned.
func (t *thread) learnInput(kind habitKind, checked uint8, b []byte) {
	var input [3]uint64
	if copy(child.Bytes(input[:]), b) == len(b) && len(b) > 0 {
		t.learn(kind, checked, input)
	}
}

// learnSelect leaves out calls with a signal mask, or with sets of more than a word.
func (t *thread) learnSelect(n int, asked [3][]byte) {
	checked := arg0 | arg1 | arg2 | arg3 | arg4
	if t.Number == syscall.SYS_PSELECT6 {
		checked |= arg5
	}
	if n <= 0 || n > 64 || checked&arg5&^t.ifZero(5) != 0 {
		return
	}
	var sets [3]uint64
	for i, set := range asked {
		copy(child.Bytes(sets[i:i+1]), set)
	}
	t.learn(selecting, checked, sets)
}

// learnEpollWait is for a call whose timeout is in milliseconds. Mask is the bit of the argument that has its signal mask, if any.
func (t *thread) learnEpollWait(mask uint8) {
	if t.int(2) > 0 && mask&^t.ifZero(4) == 0 {
		t.learn(waitingOnEpoll, arg0|arg2|t.ifZero(3)|mask, [3]uint64{})
	}
}

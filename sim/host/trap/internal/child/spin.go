//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// A thread spins if its registers and all its memory return to an earlier state without a system call. As no other thread
// runs, it would repeat that cycle of states for ever. When it is interrupted depends on real time, but the cycle does not.
// So the thread is stepped to a state that is chosen from the cycle alone, and made to call sched_yield there.
// The only memory that may differ from lap to lap is that of counters which the loop never reads: see counters.go.

// Parked reports whether the thread's call is a sched_yield that it was made to call because it spins. Its result is not used.
func (t *Thread) Parked() bool { return !t.isAhead && t.runs(arch.ParkCode) }

// parkIfSpinning looks for a cycle of at most so many instructions in a running thread. The thread runs on in either case.
func (t *Thread) parkIfSpinning(steps int) {
	if t.Signals().Ignored.Has(syscall.SIGTRAP) { // a step would end that
		return
	}
	r, ok := t.attach()
	if !ok {
		return
	}
	defer r.detach()
	if !r.interrupt() {
		return
	}
	defer r.unblockTraps()()
	s := stepper{arch.NewStepper(r.tracee()), t}
	cycle, counters := s.findCycle(steps)
	places := parkingPlaces(cycle)
	if len(places) == 0 {
		return
	}
	// The place varies, because one may be inside a lock that another thread needs to end the loop.
	const stride = 1_000_003
	place := places[t.parks*stride%len(places)]
	there := func() bool { return s.State() == place }
	if s.runUntil(there, len(cycle)) == nil {
		return
	}
	// The last lap is real, so that the flags are those of the counters' final values.
	if len(counters) > 0 && (!s.skipLaps(counters) || s.runUntil(there, len(cycle)) == nil) {
		return
	}
	if s.Park(t.Process.group.Clock, s.Now) {
		t.parks, t.loopSteps, t.parkedWith = t.parks+1, len(cycle), s.Now
	}
}

type registers = arch.Registers

// stepper runs a stopped thread one instruction at a time.
type stepper struct {
	*arch.Stepper
	thread *Thread
}

// runUntil steps until a condition holds, and returns the states that it has passed, or nil.
func (s *stepper) runUntil(arrived func() bool, steps int) (passed []registers) {
	for len(passed) < steps && s.Advance() {
		if passed = append(passed, s.State()); arrived() {
			return passed
		}
	}
	return nil
}

// findCycle returns the registers after each instruction of the shortest cycle, or nil. Comparing all memory is slow, so a lap
// is first recognized by the registers and the top of the stack, where an inner loop may keep its variable, and failing
// that by the registers alone, for the stack may have a counter.
func (s *stepper) findCycle(steps int) ([]registers, []counter) {
	for _, withStack := range []bool{true, false} {
		start, top := s.State(), s.stackTop()
		back := func() bool { return s.State() == start && s.stackTop() == top }
		if !withStack {
			back = func() bool { return arch.Alike(start, s.State()) }
		}
		cycle := s.runUntil(back, steps)
		if s.Stuck {
			break
		}
		if cycle, counters := s.confirm(cycle, back); cycle != nil {
			return cycle, counters
		}
	}
	return nil, nil
}

// confirm makes more laps of what may be a cycle, each until the thread is back. It returns the results of findCycle.
func (s *stepper) confirm(cycle []registers, back func() bool) ([]registers, []counter) {
	if cycle == nil {
		return nil, nil
	}
	var latest []registers
	lap := func() bool {
		latest = s.runUntil(back, len(cycle))
		return slices.EqualFunc(cycle, latest, arch.Alike)
	}
	counters, ok := s.repeats(lap, len(cycle))
	if ok && len(counters) > 0 { // only now does the stepper know which registers have copies of them
		cycle, latest = s.run(len(cycle)), s.run(len(cycle))
	}
	if !ok || !slices.Equal(cycle, latest) {
		return nil, nil
	}
	return cycle, counters
}

// run returns the states after so many steps, or nil.
func (s *stepper) run(steps int) []registers {
	left := steps
	return s.runUntil(func() bool { left--; return left == 0 }, steps)
}

func (s *stepper) stackTop() (top [384]byte) {
	const redZone = 128
	s.thread.Read(stackOf(s.Now)-redZone, top[:])
	return top
}

func stackOf(r registers) uint64 {
	_, sp := r.Position()
	return sp
}

// repeats reports whether a lap changes nothing but counters, and returns those.
func (s *stepper) repeats(lap func() bool, steps int) ([]counter, bool) {
	vectors, before := s.Vectors(), s.thread.hashPages()
	if before == nil || !lap() || !bytes.Equal(vectors, s.Vectors()) {
		return nil, false
	}
	changed, ok := changedPages(before, s.thread.hashPages())
	if !ok || len(changed) == 0 {
		return nil, ok
	}
	counters := s.thread.findCounters(changed, lap)
	return counters, len(counters) > 0 && s.onlyAddsTo(counters, steps)
}

// parkingPlaces returns the states that their registers identify, in an order that does not depend on where the cycle
// begins. They are those of the outermost function, which holds the fewest locks.
func parkingPlaces(cycle []registers) (places []registers) {
	times := map[registers]int{}
	for _, state := range cycle {
		times[state]++
	}
	for _, state := range cycle {
		switch {
		case times[state] > 1:
		case len(places) == 0 || stackOf(state) > stackOf(places[0]):
			places = []registers{state}
		case stackOf(state) == stackOf(places[0]):
			places = append(places, state)
		}
	}
	slices.SortFunc(places, func(a, b registers) int { return bytes.Compare(bytesOf(&a), bytesOf(&b)) })
	return places
}

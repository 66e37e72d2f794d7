package arch

import "slices"

// Two things make steps harder here. Each step clears the exclusive monitor, so a store-exclusive would never succeed: the
// stepper makes such a store itself. And a loop adds to a counter by way of a register, so the stepper follows the copies of
// counters through the registers. It decodes each access for that, and needs no watchpoint, which a hypervisor may lack.

type stepperData struct {
	code     map[uint64]instruction // by address
	reserved uint64                 // the address of the latest load-exclusive, until its store; 0: none

	counters []uint64
	copies   copies
	checks   bool // the copies are known, so any other use of a counter ends the search
}

// copies has, for each register, the address of the counter from which its value comes, or 0. The last is for ZR and SP.
type copies [32]uint64

func newStepperData() stepperData { return stepperData{code: map[uint64]instruction{}} }

// Advance runs one instruction. It refuses one that enters the kernel.
func (s *Stepper) Advance() bool {
	if s.Stuck {
		return false
	}
	in, before := s.fetch(), s.Now
	target, counter, harmless := s.follow(in)
	s.Stuck = in.raisesException() || !harmless && s.own.checks
	if s.Stuck {
		return false
	}
	s.execute(in)
	for i, value := range s.Now.Regs {
		if value != before.Regs[i] {
			s.own.copies[i] = 0
		}
	}
	if target != zeroRegister {
		s.own.copies[target] = counter
	}
	return !s.Stuck
}

func (s *Stepper) fetch() instruction {
	in, known := s.own.code[s.Now.Pc]
	if !known {
		in, _ = load[instruction](s, s.Now.Pc) // zero is an undefined instruction, whose step fails
		s.own.code[s.Now.Pc] = in
	}
	return in
}

// execute lets a store-exclusive succeed only if its load has been stepped. No other thread has run since then.
func (s *Stepper) execute(in instruction) {
	address, reserved := s.Now.base(in), s.own.reserved
	switch {
	case in.isExclusive() && in.has(loadBit):
		s.own.reserved = address
	case in.isExclusive():
		s.own.reserved = 0
		if address == reserved && s.storeExclusive(in, address) {
			return
		}
	case in.clearsExclusive():
		s.own.reserved = 0
	}
	s.step()
}

// storeExclusive reports whether the memory could be written.
func (s *Stepper) storeExclusive(in instruction, address uint64) bool {
	size, first, second := 1<<in.field(30, 2), s.Now.value(in.rt()), s.Now.value(in.rt2())
	data := bytesOf(&first)[:size]
	if in.has(pairBit) {
		data = slices.Concat(data, bytesOf(&second)[:size])
	}
	if !s.Write(address, data) {
		return false
	}
	if status := in.rm(); status != zeroRegister {
		s.Now.Regs[status] = 0
	}
	s.Now.Pc += 4
	s.Stuck = !s.SetRegisters(s.Now)
	return true
}

// follow returns the register into which an instruction copies a counter, and that counter. It reports whether the instruction
// does nothing with counters but load, increase, move and store them.
func (s *Stepper) follow(in instruction) (target int, counter uint64, harmless bool) {
	if len(s.own.counters) == 0 {
		return zeroRegister, 0, true
	}
	var copied []int // the registers that it reads, and that have a copy
	for _, r := range in.sources() {
		if s.own.copies[r] != 0 {
			copied = append(copied, r)
		}
	}
	a, known := in.access(&s.Now)
	switch touches := slices.ContainsFunc(s.own.counters, a.overlaps); {
	case !known:
	case !touches && len(copied) == 0:
		return zeroRegister, 0, true
	case !touches && len(copied) == 1 && in.addsOrMoves():
		return in.rt(), s.own.copies[copied[0]], true
	case a.size != 8 || !slices.Contains(s.own.counters, a.address):
	case a.kind == loads && len(copied) == 0, a.kind == addsAtomically && len(copied) == 0:
		return in.rt(), a.address, true
	case a.kind == stores:
		return zeroRegister, 0, slices.Equal(copied, []int{in.rt()})
	}
	return zeroRegister, 0, false
}

// OnlyAddsTo makes laps of so many steps. It reports whether the counters and their copies are only increased and moved, so
// that none can end the loop. The first lap finds the copies.
func (s *Stepper) OnlyAddsTo(counters []uint64, steps int) bool {
	s.own.counters, s.own.copies, s.own.checks = counters, copies{}, false
	for i := 0; i < 2*steps && s.Advance(); i++ {
		s.own.checks = i+1 >= steps
	}
	return !s.Stuck
}

// State returns the registers without the copies of counters. Of the processor's state it keeps the condition flags: the kernel
// changes others, such as SSBS, whenever it switches threads.
func (s *Stepper) State() Registers {
	const conditionFlags = 0xf << 28
	r := s.Now
	r.Pstate &= conditionFlags
	for i := range r.Regs {
		if s.own.copies[i] != 0 {
			r.Regs[i] = 0
		}
	}
	return r
}

// Alike reports whether two states may be the same but for counters. The second is at most a few laps later.
func Alike(a, b Registers) bool {
	const mostGrowth = 8 * MostPerLap
	for i := range a.Regs {
		if b.Regs[i]-a.Regs[i] > mostGrowth {
			return false
		}
	}
	return a.Pc == b.Pc && a.Sp == b.Sp && a.Pstate == b.Pstate
}

// Credit is called when an amount has been added to a counter in memory. It adds that to the copies.
func (s *Stepper) Credit(counter, amount uint64) {
	for i := range s.Now.Regs {
		if s.own.copies[i] == counter {
			s.Now.Regs[i] += amount
		}
	}
	s.Stuck = s.Stuck || !s.SetRegisters(s.Now)
}

package sim

import (
	"time"

	"github.com/zoobreak/zoobreak/clock/simclock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// order is a clause that begins now: what it is to do, and where what it does is counted.
type order struct {
	fault.Clause
	on       []target // whom the clause selects; of a link, nobody
	links    []direction
	it       fault.End      // who did what the clause has waited for, if it has
	held     *heldGoroutine // at the crash point that the clause has waited for, if it has
	entry    *fault.Entry
	mattered *int
}

// imposer does what a clause says to everybody it selects, and returns how to undo it; ok
// is false if there was nothing to do it to.
type imposer func(w *World, o order) (lift func(), ok bool)

// imposers has a row for each built-in kind of fault.
var imposers = map[fault.Kind]imposer{
	fault.Kill:      eachTenant((*Machine).killFor),
	fault.Restart:   eachTenant((*Machine).restart),
	fault.PowerLoss: eachTenant((*Machine).powerOffFor),
	fault.Pause:     eachTenant((*Machine).pause),
	fault.SlowDisk:  eachDisk(fs.Slow, (*Process).slowDiskFor),
	fault.Stall:     (*World).stall,
	fault.FailSync:  eachDisk(fs.FailSyncs, (*Process).failSyncFor),
	fault.FailWrite: eachDisk(fs.FailWrites, (*Process).failWriteFor),
	fault.Fill:      eachDisk(fs.Full, (*Process).fillFor),
	fault.Wipe:      eachServerDisk((*guestDisk).wipe, (*Process).wipeFor),
	fault.Rot:       eachServerDisk((*guestDisk).rot, (*Process).rotFor),
	fault.SlowCPU:   eachTenant((*Machine).slowDown),

	fault.ClockRate:   eachTenant((*Machine).clockRateFor),
	fault.ClockFreeze: eachTenant((*Machine).clockFreezeFor),
	fault.ClockStep:   eachTenant((*Machine).clockStepFor),
	fault.ClockJump:   eachTenant((*Machine).clockJump),

	fault.Isolate:  (*World).isolate,
	fault.Cut:      (*World).cut,
	fault.OneWay:   (*World).oneWay,
	fault.Halves:   (*World).halve,
	fault.Bridge:   (*World).bridge,
	fault.Ring:     (*World).ring,
	fault.Scatter:  (*World).scatter,
	fault.SlowLink: (*World).slow,
	fault.Throttle: (*World).throttle,
	fault.Refuse:   (*World).refuse,
	fault.HalfOpen: (*World).halfOpen,
	fault.Reset:    (*World).reset,

	fault.Move:     eachProcess((*Process).moveFor),
	fault.Redeploy: eachProcess((*Process).rollBackFor),
	fault.Restore:  eachProcess((*Process).rollBackFor),
	fault.Expire:   (*World).expire,
	fault.DNSFail:  (*World).disturbLookups,
	fault.DNSSlow:  (*World).disturbLookups,
}

// impose begins clause i.
func (w *World) impose(i int) (lift func(), ok bool) {
	e := w.ledger[i]
	o := order{Clause: w.onCurrent(e.Clause), it: w.waiting.who[i], held: w.waiting.held[i], entry: e, mattered: &e.Mattered}
	if act := w.actions[o.Kind]; act != nil {
		w.imposed[i] = o.Clause
		return w.perform(o, act)
	}
	if o.on, o.links, ok = w.find(i); !ok || !w.permits(o) {
		return nil, false
	}
	o.Clause = w.scale(o)
	w.imposed[i] = o.Clause
	do := imposers[o.Kind]
	w.partial = nil
	if m, broken := w.waiting.broken[i]; broken {
		do = brokeInside(m)
	}
	switch {
	case o.Kind == fault.Stop:
		return w.stop(o)
	case strikes[o.Kind] != nil:
		return w.strike(o)
	case do == nil:
		panic("sim: a fault of unknown kind: " + string(o.Kind))
	}
	if lift, ok = do(w, o); ok {
		w.began(o)
	}
	return lift, ok
}

// eachProcess does something to the process of each target that has one.
func eachProcess(do func(*Process, order) (lift func(), ok bool)) imposer {
	return eachTenant(func(m *Machine, o order) (func(), bool) {
		if m.process == nil {
			return nil, false
		}
		return do(m.process, o)
	})
}

// eachTenant does something to each target that has a process of ours, or a guest whom faults reach.
func eachTenant(do func(*Machine, order) (lift func(), ok bool)) imposer {
	return func(_ *World, o order) (func(), bool) {
		var lifts []func()
		for _, t := range o.on {
			if t.tenant == nil {
				continue
			}
			if lift, ok := do(t.Machine, o); ok {
				lifts = append(lifts, lift)
			}
		}
		return all(lifts), len(lifts) > 0
	}
}

func all(lifts []func()) func() {
	return func() {
		for _, lift := range lifts {
			lift()
		}
	}
}

func nothing() {}

func (m *Machine) killFor(o order) (lift func(), ok bool) {
	return m.stopFor(func() { *o.mattered += m.tenant.Kill() })
}

// powerOffFor is of the machine: it happens whether a process is up or not, and nothing
// starts one before the power is back. Then the machine starts it, also if a kill had
// meant it to stay down for longer.
func (m *Machine) powerOffFor(o order) (lift func(), ok bool) {
	if m.dark {
		return nil, false
	}
	*o.mattered += m.tenant.PowerOff()
	m.dark = true
	return func() {
		m.dark = false
		if !m.guestServer.heldAtPowerOn() {
			m.tenant.Start() // an error is in the evidence
		}
	}, true
}

// restart is a kill with the next life at the same instant.
func (m *Machine) restart(o order) (lift func(), ok bool) {
	if !m.tenant.Running() {
		return nil, false
	}
	*o.mattered += m.tenant.Kill()
	m.tenant.Start() // an error is in the evidence
	return nothing, true
}

// stopFor takes the process down, and up again when the fault ends.
func (m *Machine) stopFor(stop func()) (lift func(), ok bool) {
	if !m.tenant.Running() {
		return nil, false
	}
	stop()
	return func() { m.tenant.Start() }, true // an error is in the evidence
}

func (m *Machine) pause(o order) (lift func(), ok bool) { return m.tenant.pauseFor(o) }

func (p *Process) pauseFor(o order) (lift func(), ok bool) {
	if p.server == nil || p.cpu.paused != nil {
		return nil, false
	}
	p.Pause(o.mattered)
	return func() { p.Resume(o.mattered) }, true
}

func (p *Process) slowDiskFor(o order) (lift func(), ok bool) {
	p.disk.Slow(time.Duration(o.Extra), o.mattered)
	return func() { p.disk.Unslow(o.mattered) }, true
}

func (p *Process) failSyncFor(o order) (lift func(), ok bool) {
	p.disk.FailSyncs(o.mattered)
	return p.revive(func() { p.disk.HealSyncs(o.mattered) }), true
}

func (p *Process) failWriteFor(o order) (lift func(), ok bool) {
	p.disk.FailWrites(o.mattered)
	return p.revive(func() { p.disk.HealWrites(o.mattered) }), true
}

func (p *Process) fillFor(o order) (lift func(), ok bool) {
	p.disk.Fill(o.mattered)
	return p.revive(func() { p.disk.Unfill(o.mattered) }), true
}

// revive lifts what is wrong with the disk, and then starts the process if it has ended
// because of it: an operator repairs first. One that was killed meanwhile comes back when
// that fault says so.
func (p *Process) revive(repair func()) (lift func()) {
	return func() {
		repair()
		if p.ended {
			p.Start() // an error is in the evidence
		}
	}
}

func (p *Process) stallFor(o order) (lift func(), ok bool) {
	s, staged := p.server.(Staged)
	if !staged || p.cpu.paused != nil || s.StallStage(p.clock.Now(), o.Stage, true) != nil {
		return nil, false
	}
	life := p.life
	p.stalled(1)
	return func() {
		if p.life != life || p.server == nil {
			return // that life, with its stall, is over
		}
		// A process that is paused or slow goes on later, and so do its reports.
		p.Post(func() {
			before := s.HeldBack()
			s.StallStage(p.clock.Now(), o.Stage, false)
			*o.mattered += s.HeldBack() - before
			p.stalled(-1)
		})
	}, true
}

// stalled counts the stages that stand still, for the budget too, until the process ends.
func (p *Process) stalled(by int) {
	p.stalls += by
	p.world.stalled(by)
}

func (p *Process) slowCPUFor(o order) (lift func(), ok bool) {
	p.SlowDown(time.Duration(o.Extra), o.mattered)
	return func() { p.SpeedUp(o.mattered) }, true
}

func (m *Machine) clockRateFor(o order) (lift func(), ok bool) {
	m.clocks.RunAt(simclock.Rate(o.Percent)*simclock.Percent, o.mattered)
	return func() { m.clocks.Lift(o.mattered) }, true
}

func (m *Machine) clockFreezeFor(o order) (lift func(), ok bool) {
	m.clocks.Freeze(o.mattered)
	return func() { m.clocks.Lift(o.mattered) }, true
}

func (m *Machine) clockStepFor(o order) (lift func(), ok bool) {
	m.clocks.Step(time.Duration(o.Shift), o.mattered)
	return func() { m.clocks.Lift(o.mattered) }, true
}

// clockJump has no end: even healing does not know what time it should be.
func (m *Machine) clockJump(o order) (lift func(), ok bool) {
	m.clocks.Jump(time.Duration(o.Shift), o.mattered)
	return nothing, true
}

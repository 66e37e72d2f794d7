package sim

import (
	"time"

	"github.com/zoobreak/zoobreak/clock/simclock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// tenant is who lives on a machine, as faults see it.
type tenant interface {
	Running() bool
	Start() error
	Kill() (broken int)
	PowerOff() (lost int)
	pauseFor(o order) (lift func(), ok bool)
}

// Clocks is what faults do to the clocks of a machine; see simclock.Clock.
type Clocks interface {
	RunAt(r simclock.Rate, mattered *int)
	Freeze(mattered *int)
	Step(by time.Duration, mattered *int)
	Jump(by time.Duration, mattered *int)
	Lift(mattered *int)
}

// Guest is a program that somebody else runs on a machine of the world.
type Guest interface {
	// Alive reports whether it has begun, and has neither ended nor been killed.
	Alive() bool
	// Kill ends its life. The world sees to its connections.
	Kill()
	// Restart begins the next life of one that was killed.
	Restart()
	Pause()
	// Resume returns how much that was to happen during the pause happens late.
	Resume() (late int)
}

// Lodge lets faults of processes and of clocks reach the guest on the machine of a client, from 1.
// Without it only those of the network do.
func (w *World) Lodge(client int, g Guest, c Clocks) {
	m := w.clients[client-1]
	m.tenant, m.clocks = &lodger{world: w, machine: m, client: client, guest: g}, c
	m.guestCPU = cpuOf(g)
}

// lodger is a guest as a tenant.
type lodger struct {
	world   *World
	machine *Machine
	client  int // 0: it is a server
	guest   Guest
	killed  bool
	exited  bool   // a server's program has returned, and its process is about to be ended
	held    bool   // it is down after a power loss, and only Release starts it
	paused  *int   // the counter of the pause that this life is in
	onHold  func() // see GuestServer.HoldAfterPowerLoss

	isReplaced bool // by a surge, so it never starts again
}

func (l *lodger) Running() bool { return l.guest.Alive() }

// Start brings back who was killed. A program that has come to its end is not run again.
func (l *lodger) Start() error {
	if l.killed && !l.held && !l.isReplaced && !l.machine.dark {
		l.killed = false
		l.record(history.Started, history.ClientStarted, "")
		l.notify(supervisor.Started)
		l.guest.Restart()
	}
	return nil
}

// record writes the fact that an incarnation begins or ends, in the kind for a server or for a client.
func (l *lodger) record(ofServer, ofClient history.FactKind, how history.Cause) {
	f := history.Fact{Kind: ofClient, Client: l.client, Cause: how, Note: string(how)}
	if id := l.machine.serverID; id > 0 {
		f.Kind, f.Client = ofServer, history.ServerAsClient(id)
	}
	l.world.fact(l.machine.serverID, f)
}

func (l *lodger) notify(kind supervisor.EventKind) {
	if id := l.machine.serverID; id > 0 {
		l.world.notify(kind, id)
	}
}

func (l *lodger) Kill() (broken int) { return l.stop(history.Killed, l.machine.Host.Kill) }

// PowerOff spares a machine whose program has not begun, or has ended: nothing would switch it on again.
func (l *lodger) PowerOff() (lost int) {
	if !l.Running() && !l.killed {
		return 0
	}
	lost = l.stop(history.PowerLost, l.machine.Host.PowerOff)
	return lost + l.machine.guestDisk.powerOff()
}

// stop ends the life, if there is one, and then its connections. It returns how many of both there were.
func (l *lodger) stop(how history.Cause, disconnect func()) (ended int) {
	if l.Running() {
		l.guest.Kill()
		l.machine.guestCPU.Drain() // the next incarnation inherits no backlog
		l.killed, l.exited, l.paused = true, false, nil
		l.record(history.Stopped, history.ClientStopped, how)
		l.notify(supervisor.Stopped)
		ended++
	}
	ended += l.machine.Host.Connections()
	disconnect()
	return ended
}

func (l *lodger) pauseFor(o order) (lift func(), ok bool) {
	if l.killed || l.paused != nil {
		return nil, false
	}
	l.paused = o.mattered
	l.guest.Pause()
	return func() {
		if l.paused == o.mattered { // or that life, with its pause, is over
			l.paused = nil
			*o.mattered += l.guest.Resume()
		}
	}, true
}

// EndClient ends the process of a lodged client whose program has exited, so that RestartClient can start it again.
func (w *World) EndClient(client int) {
	m := w.clients[client-1]
	m.tenant.(*lodger).stop(history.Exited, m.Host.Kill)
}

// RestartClient does nothing if the client runs, or its machine has no power.
func (w *World) RestartClient(client int) { w.clients[client-1].tenant.Start() }

package sim

import (
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// GuestServer is a server whose program is a guest. Faults select it like any other server. Those of the network always
// reach it; those of processes and clocks do once it is lodged.
type GuestServer struct {
	*Machine
	world  *World
	lodger *lodger // nil until Lodge
}

// AddGuestServer adds the next server, on a machine of its own.
func (w *World) AddGuestServer() *GuestServer {
	i := len(w.serverHosts) + 1
	s := &GuestServer{Machine: &Machine{Host: w.Net.AddHost(ServerHost(i)), serverID: i}, world: w}
	s.guestServer = s
	if w.supervisor == nil {
		w.supervise(&supervisor.Driver{Supervisor: supervisor.New(supervisor.NewPolicy(0, false)), Now: w.Kernel.Now})
	}
	w.serverHosts = append(w.serverHosts, s.Machine)
	return s
}

// Lodge lets faults of processes and of clocks reach the guest.
func (s *GuestServer) Lodge(g Guest, c Clocks) {
	s.lodger = &lodger{world: s.world, machine: s.Machine, guest: g}
	s.tenant, s.clocks = s.lodger, c
	if own, ok := g.(supervised); ok {
		s.world.supervise(own.Supervisor())
	}
	s.guestCPU = cpuOf(g)
}

// HoldAfterPowerLoss keeps a lodged server down whenever its power returns, until Release. Held is called each time.
func (s *GuestServer) HoldAfterPowerLoss(held func()) { s.lodger.onHold = held }

// Release starts a server that is held, unless its power has failed again.
func (s *GuestServer) Release() {
	s.lodger.held = false
	s.lodger.Start()
}

// heldAtPowerOn holds the server if that was asked for, and reports whether it has. The receiver may be nil.
func (s *GuestServer) heldAtPowerOn() bool {
	if s == nil || s.lodger.onHold == nil || !s.lodger.killed {
		return false
	}
	s.lodger.held = true
	s.lodger.onHold()
	return true
}

// Started records the first start of the program.
func (s *GuestServer) Started() {
	s.world.fact(s.serverID, history.Fact{Kind: history.Started, Client: history.ServerAsClient(s.serverID)})
	s.world.notify(supervisor.Started, s.serverID)
}

// Report records what the server was observed to do. Faults can wait for it, as for the facts of a built-in server.
func (s *GuestServer) Report(f history.Fact) { s.world.fact(s.serverID, f) }

// Leads records that the server has become the leader.
func (s *GuestServer) Leads(term uint64) {
	s.declare(history.Fact{Kind: history.Role, Role: history.Leading, Note: string(history.Leading)})
	s.declare(history.Leadership(term))
}

// Follows records that it does not lead.
func (s *GuestServer) Follows() {
	s.declare(history.Fact{Kind: history.Role, Role: history.Following, Note: string(history.Following)})
}

// declare records what a server says of its role. Beside an ensemble the fact names the process, so that no reader takes it
// for one of the ensemble's.
func (s *GuestServer) declare(f history.Fact) {
	if s.world.isBesideEnsemble(s.serverID) {
		f.Client = history.ServerAsClient(s.serverID)
	}
	s.world.fact(s.serverID, f)
}

// A server that exits is restarted after RestartDelay, as by an init system. Unless a missing dependency explains the exits of a
// real process, that happens at most MaxRestarts times in a run.
const (
	RestartDelay = supervisor.RestartDelay
	MaxRestarts  = supervisor.MaxRestarts
)

// Exited records that the program has returned, and ends the process in an event of its own. A guest that is not
// lodged cannot be ended, and so is not restarted.
func (s *GuestServer) Exited() {
	w := s.world
	w.fact(s.serverID, history.Fact{Kind: history.Halted, Note: "its program returned"})
	if s.lodger != nil {
		s.lodger.exited = true
		w.Kernel.At(w.Kernel.Now(), w.actor, serverExits, uint64(s.serverID))
	}
}

func (s *GuestServer) exit() {
	if !s.lodger.exited { // a fault has ended that incarnation first
		return
	}
	s.lodger.stop(history.Exited, s.Host.Kill)
	s.guestDisk.replaceIfDamaged()
	s.world.notify(supervisor.Reaped, s.serverID)
}

// ResumeRestarts, called after EndFaults, restarts the guest servers that are down because they exited too often during the faults.
// The last restart of each server then waits for lastDelay, so that the servers which it needs have time to recover.
func (w *World) ResumeRestarts(lastDelay time.Duration) {
	if w.supervisor != nil {
		w.supervisor.Send(supervisor.Event{Kind: supervisor.ResumeRestarts, Delay: lastDelay})
	}
}

// GivenUp reports whether the server has exited, and is not restarted any more.
func (s *GuestServer) GivenUp() bool { return s.world.supervisor.Status(s.serverID).GivenUp }

// ForgetRestarts gives every guest server its restarts back.
func (w *World) ForgetRestarts() { w.notify(supervisor.ForgetRestarts, 0) }

// supervised is a Guest that brings the supervisor of all guest servers. That replaces the default, which only restarts them.
type supervised interface{ Supervisor() *supervisor.Driver }

func (w *World) supervise(d *supervisor.Driver) {
	w.supervisor = d
	d.Restarts = func(e supervisor.Effect) {
		switch s := w.serverHosts[e.Server-1].guestServer; e.Kind {
		case supervisor.ScheduleRestart:
			w.Kernel.At(e.At, w.actor, serverRestarts, uint64(e.Server))
		case supervisor.Restart:
			s.lodger.Start()
		case supervisor.Release:
			s.Release()
		}
	}
}

func (w *World) notify(kind supervisor.EventKind, server int) {
	if w.supervisor != nil {
		w.supervisor.Send(supervisor.Event{Kind: kind, Server: server})
	}
}

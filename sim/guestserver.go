package sim

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// GuestServer is a server whose program is a guest. Faults select it like any other server. Those of the network always
// reach it; those of processes and clocks do once it is lodged.
type GuestServer struct {
	*Machine
	world    *World
	lodger   *lodger // nil until Lodge
	restarts int     // after exits
	givenUp  bool    // its last exit found no restart left

	lastDelay time.Duration // see ResumeRestarts
	notBefore clock.Instant // the end of that delay, once it has begun
}

// AddGuestServer adds the next server, on a machine of its own.
func (w *World) AddGuestServer() *GuestServer {
	i := len(w.serverHosts) + 1
	s := &GuestServer{Machine: &Machine{Host: w.Net.AddHost(ServerHost(i)), serverID: i}, world: w}
	s.guestServer = s
	w.serverHosts = append(w.serverHosts, s.Machine)
	return s
}

// Lodge lets faults of processes and of clocks reach the guest.
func (s *GuestServer) Lodge(g Guest, c Clocks) {
	s.lodger = &lodger{world: s.world, machine: s.Machine, guest: g}
	s.tenant, s.clocks = s.lodger, c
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
}

// Report records what the server was observed to do. Faults can wait for it, as for the facts of a built-in server.
func (s *GuestServer) Report(f history.Fact) { s.world.fact(s.serverID, f) }

// Leads records that the server has become the leader.
func (s *GuestServer) Leads(term uint64) {
	s.world.fact(s.serverID, history.Fact{Kind: history.Role, Role: history.Leading, Note: string(history.Leading)})
	s.world.fact(s.serverID, history.Leadership(term))
}

// Follows records that it does not lead.
func (s *GuestServer) Follows() {
	s.world.fact(s.serverID, history.Fact{Kind: history.Role, Role: history.Following, Note: string(history.Following)})
}

// A server that exits is restarted after RestartDelay, as by an init system, at most MaxRestarts times in a run.
// The last lateRestarts of them are kept for when the faults are over.
const (
	RestartDelay = time.Second
	MaxRestarts  = 8
	lateRestarts = 2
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
	s.scheduleRestart()
}

func (s *GuestServer) scheduleRestart() {
	s.givenUp = s.restarts >= MaxRestarts || !s.world.healed && s.restarts >= MaxRestarts-lateRestarts
	if s.givenUp {
		return
	}
	s.restarts++
	delay := RestartDelay
	if s.restarts == MaxRestarts {
		delay = max(delay, s.lastDelay)
		s.notBefore = s.world.Kernel.Now().Add(s.lastDelay)
	}
	s.world.Kernel.At(s.world.Kernel.Now().Add(delay), s.world.actor, serverRestarts, uint64(s.serverID))
	s.lodger.supervised = true
}

// ResumeRestarts, called after EndFaults, restarts the guest servers that are down because they exited too often during the faults.
// The last restart of each server then waits for lastDelay, so that the servers which it needs have time to recover.
func (w *World) ResumeRestarts(lastDelay time.Duration) {
	for _, m := range w.serverHosts {
		s := m.guestServer
		if s == nil {
			continue
		}
		s.lastDelay = lastDelay
		if s.givenUp && s.lodger.killed {
			s.scheduleRestart()
		}
	}
}

// GivenUp reports whether the server has exited, and is not restarted any more.
func (s *GuestServer) GivenUp() bool { return s.givenUp }

// ForgetRestarts gives every guest server its restarts back.
func (w *World) ForgetRestarts() {
	for _, m := range w.serverHosts {
		if s := m.guestServer; s != nil && !s.givenUp {
			s.restarts = 0
		}
	}
}

// restart starts the server again, unless a fault has done so since it exited. The timer of such an earlier exit
// still fires, and must not use up the last restart ahead of its time.
func (s *GuestServer) restart() {
	if s.lodger.supervised && s.world.Kernel.Now() >= s.notBefore {
		s.lodger.Start()
	}
}

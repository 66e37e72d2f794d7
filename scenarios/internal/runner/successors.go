package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
)

// successors adds the instances that a deploy starts on new hosts. Nothing of them exists before the first such step, so that
// a run equals one without them until then.
type successors struct {
	w       *world
	waiting []spareHost
	began   bool
}

// spareHost is the machine of a successor that has no guest yet.
type spareHost struct {
	resolved.Successor
	addGuest func()
}

// addHosts adds all at once, because the world numbers machines in turn, and steps can change places.
func (s *successors) addHosts() {
	w, scenario := s.w, s.w.scenario
	for _, next := range scenario.Successors {
		host, process := spareHost{Successor: next}, w.deployment.SuccessorProcess(next)
		if next.Number < 0 {
			m := w.sim.AddGuestServer()
			scenario.Servers = append(slices.Clip(scenario.Servers), process)
			host.addGuest = func() { w.addGuestServer(-next.Number, m) }
		} else {
			m := w.sim.AddClient()
			scenario.Clients = append(slices.Clip(scenario.Clients), process)
			host.addGuest = func() { w.addGuestClient(next.Number, m) }
		}
		s.waiting = append(s.waiting, host)
	}
	s.began = true
}

// add is the value of sim.World.AddSuccessor.
func (s *successors) add(origin int, runsPrevious bool) sim.Successor {
	if !s.began {
		s.addHosts()
	}
	i := slices.IndexFunc(s.waiting, func(h spareHost) bool { return h.Origin == origin })
	host := s.waiting[i]
	s.waiting = slices.Delete(s.waiting, i, i+1)
	return s.w.deployment.AddSuccessor(host.Successor, runsPrevious, host.addGuest)
}

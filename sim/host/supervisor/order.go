package supervisor

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// order starts the servers that get their power back together in the order of their dependencies, as an init system does.
type order struct {
	held     []*boot // these have power, and have not started
	starting []*boot // these have started, and are not known to be ready; empty unless a server is held
	checked  *boot   // its check runs
	ticking  bool
}

// boot is one return of a server's power.
type boot struct {
	server *server
	// due is when a held server starts at the latest, and when one that has started is checked next.
	due, released clock.Instant
}

func (b *boot) needs(other *boot) bool {
	return slices.Contains(b.server.DependsOn, other.server.number)
}

func without(all []*boot, one *boot) []*boot {
	return slices.DeleteFunc(all, func(b *boot) bool { return b == one })
}

// hold decides in a later tick of the same instant, when the other servers have their power too. The wait is limited,
// because a dependency may be ready only once this server runs.
func (s *Supervisor) hold(v *server) {
	o, same := &s.order, func(b *boot) bool { return b.server == v }
	o.held = append(slices.DeleteFunc(o.held, same), &boot{server: v, due: s.now.Add(s.Policy.Dependencies)})
	o.starting = slices.DeleteFunc(o.starting, same)
	s.wakeOrder(0)
}

func (s *Supervisor) wakeOrder(d time.Duration) {
	if !s.order.ticking {
		s.order.ticking = true
		s.wake(Order, s.now.Add(d))
	}
}

func (s *Supervisor) tickOrder(results []Result) {
	o := &s.order
	o.ticking = false
	for _, r := range results {
		s.bootChecked(r)
	}
	if o.checked == nil && !s.some(func(v *server) bool { return v.checking }) {
		s.checkNextBoot()
	}
	for _, b := range slices.Clone(o.held) {
		if !slices.ContainsFunc(slices.Concat(o.held, o.starting), b.needs) || s.now >= b.due {
			b.released, b.due = s.now, s.now.Add(s.Policy.FirstCheck)
			o.held, o.starting = without(o.held, b), append(o.starting, b)
			s.emit(Effect{Kind: Release, Server: b.server.number})
		}
	}
	if len(o.held) > 0 {
		s.wakeOrder(s.Policy.Poll)
		return
	}
	if o.checked != nil {
		s.emit(Effect{Kind: EndCheck, Task: Order, Server: o.checked.server.number})
	}
	o.starting, o.checked = nil, nil
}

func (s *Supervisor) bootChecked(r Result) {
	o, b := &s.order, s.order.checked
	s.emit(Effect{Kind: EndCheck, Task: Order, Server: r.Server})
	pause := s.Policy.FirstCheck
	if waited := s.now.Sub(b.released); waited >= s.Policy.SlowBoot {
		pause = waited / time.Duration(s.Policy.StartPause.Divisor)
	}
	o.checked, b.due = nil, s.now.Add(pause)
	if r.Failure != "" {
		return
	}
	o.starting = without(o.starting, b)
	if b.server.Remote { // the order may leave out the health check of a container
		s.prove(b.server)
	}
}

// checkNextBoot begins the check of a server that another waits for. One without a check is ready when that is due.
func (s *Supervisor) checkNextBoot() {
	o := &s.order
	for _, b := range slices.Clone(o.starting) {
		awaited := slices.ContainsFunc(o.held, func(held *boot) bool { return held.needs(b) })
		switch {
		case !awaited || s.now < b.due:
		case b.server.hasCheck():
			o.checked = b
			s.emit(Effect{Kind: CheckReady, Task: Order, Server: b.server.number})
			return
		default:
			o.starting = without(o.starting, b)
		}
	}
}

package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Recoveries names the run that shows the requests which only an error causes.
const Recoveries = "recoveries"

// recoveries is no row of the table, because its run is made for a root and not for a seed.
var recoveries = &Pattern{Name: Recoveries, Needs: needsRecipe, Share: always, Draw: provokeRecoveries}

// provokeRecoveries loses the reply to the first write of each class, and later ends each client's session.
func provokeRecoveries(d *Draft) {
	h := d.deal(writingClasses, classesPerPlan, 0)
	for class := h.first; class < h.end; class++ {
		c := d.drawer().caveat(fault.Reset, fault.OnReplying, 1)
		c.Request = writingClasses.selector(int(class) + 1)
		d.Add(c)
	}
	for i := range d.Clients {
		at := d.Menu.Until/2 + d.Menu.Until/2*time.Duration(i)/time.Duration(d.Clients)
		d.Add(fault.Clause{Kind: fault.Expire, Who: fault.Client(1 + i), At: clock.Span(at.Truncate(time.Millisecond))})
	}
}

// DrawObserving is Draw for a run that other plans aim by. Its pattern is Recoveries, Reconnects, QuietRestart, or none.
func (s *System) DrawObserving(seed uint64, pattern string) Drawn {
	if pattern == QuietRestart {
		return s.draw(seed, quietRestart)
	}
	if pattern == Recoveries || pattern == Reconnects {
		return s.draw(seed, custom, byName[pattern])
	}
	drawn := s.draw(seed, custom)
	if s.Thorough && s.UsesZooKeeper { // to see the requests of tasks that run once a minute
		drawn.Duration += clock.Span(time.Minute)
	}
	return drawn
}

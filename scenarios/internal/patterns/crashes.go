package patterns

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func isCrash(f fault.Clause) bool {
	return f.Kind == fault.Restart || f.Kind == fault.Kill || f.Kind == fault.PowerLoss
}

// CrashesBetweenFiles draws brief crashes just after a server has renamed or deleted a file, in a third of the plans. Snapshots,
// compactions and rotations take several such steps, which are too few among all disk calls to be hit by chance.
func (c Cluster) CrashesBetweenFiles(key rng.Key) (all []fault.Clause) {
	if c.Menu.Max == 0 || len(c.Roles) == 0 || !slices.Contains(c.Menu.Points, fault.OnDiskCall) || !key.Chance(1, 3) {
		return nil
	}
	for i := range 1 + key.Of("count").Below(2) {
		e := c.episode(key.Int(i), 0)
		at := e.span("at", e.From, (e.From+e.Until)/2) // it may have to wait long
		crash := e.fault(fault.It(), at, e.timeouts("down", 0.02, 0.3), fault.Kill, fault.PowerLoss)
		crash.On, crash.Of, crash.Nth = fault.OnRenamed, fault.Server(e.servers[0]), e.nth(4)
		all = append(all, crash)
	}
	return c.possible(all)
}

// CrashOnly crashes all servers of one role, and removes the faults that may crash another server. Those must then reconnect,
// whereas a restart would have repaired them.
func (c Cluster) CrashOnly(key rng.Key, role []int, faults []fault.Clause) []fault.Clause {
	d := drawer{c.Menu, key}
	var crashes []fault.Clause
	for _, server := range role {
		crashes = append(crashes, d.fault(fault.Server(server), d.at(), d.timeouts("down", 0.1, 1.5), fault.Kill, fault.Kill, fault.PowerLoss))
	}
	if crashes = c.possible(crashes); len(crashes) == 0 {
		return faults
	}
	return append(slices.DeleteFunc(faults, func(f fault.Clause) bool {
		who := f.Who
		if who == fault.It() {
			who = f.Of
		}
		ofRole := who == fault.Server(who.Index) && slices.Contains(role, who.Index)
		return isCrash(f) && !ofRole && who != fault.Client(who.Index)
	}), crashes...)
}

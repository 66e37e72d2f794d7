package patterns

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func isCrash(f fault.Clause) bool { return slices.Contains(CrashKinds, f.Kind) }

var needsCrashes = needsKind(fault.Kill, fault.PowerLoss)

// Snapshots, compactions and rotations take several steps, which are too few among all disk calls to be hit by chance.
var crashBetweenFiles = &Pattern{
	Name:    "crash-between-files",
	Summary: "A server crashes just after it has renamed or deleted a file, as in a snapshot or a compaction.",
	Needs:   []Need{needsCluster, needsTargets, needsDisks, needsCrashes},
	Share:   oneIn(3),
	Unless:  storm, // its restarts rename files too, and would use these crashes up
	Draw:    crashAfterRenames,
}

func crashAfterRenames(d *Draft) {
	for i := range 1 + d.Key.Of("count").Below(2) {
		e := d.episode(d.Key.Int(i), 0)
		at := e.span("at", e.From, (e.From+e.Until)/2) // it may have to wait long
		crash := e.fault(fault.It(), at, e.timeouts("down", 0.02, 0.3), fault.Kill, fault.PowerLoss)
		crash.On, crash.Of, crash.Nth = fault.OnRenamed, fault.Server(e.servers[0]), e.nth(4)
		d.Add(d.possible(crash)...)
	}
}

var oneRoleCrashes = &Pattern{
	Name: "one-role-crashes",
	Summary: "All servers of one role crash, and no other server does, so the others must reconnect. " +
		"The roles that other servers depend on take turns; without `depends_on`, all do.",
	Needs:  []Need{needsCluster, needsDefaults, needsRoles, needsCrashes},
	Share:  oneIn(4),
	Unless: actionInOutage,
	Draw:   crashOneRole,
}

func crashOneRole(d *Draft) {
	roles := slices.DeleteFunc(slices.Clone(d.Roles), func(r Role) bool { return !r.Needed })
	if len(roles) == 0 {
		roles = d.Roles
	}
	servers := roles[d.Turn%uint64(len(roles))].Servers
	d.Remove(func(f fault.Clause) bool { // a restart would repair a server that does not reconnect
		who := f.Who
		if who == fault.It() {
			who = f.Of
		}
		ofRole := who == fault.Server(who.Index) && slices.Contains(servers, who.Index)
		return isCrash(f) && !ofRole && who != fault.Client(who.Index)
	})
	r := d.drawer()
	for _, server := range servers {
		d.Add(d.possible(r.fault(fault.Server(server), r.at(), r.timeouts("down", 0.1, 1.5), fault.Kill, fault.Kill, fault.PowerLoss))...)
	}
}

var startupCrashes = &Pattern{
	Name:      "startup-crashes",
	Summary:   "The run has only one or two crashes, at the first writes of the first start. Their times count from that start.",
	Needs:     []Need{needsFaults, {"`startup-crashes`", func(s *System) bool { return len(s.CrashAtStartup) > 0 }}, needsCrashes},
	Share:     oneIn(3),
	Requested: true,
	Draw:      crashAtStartup,
}

func crashAtStartup(d *Draft) {
	point := fault.OnNetWrite
	if needsDisks.Met(d.System) {
		point = fault.OnDiskCall
	}
	d.Faults, d.AtStartup = nil, true // custom faults go too, because their times count from readiness
	for i := range 1 + d.Key.Of("count").Below(2) {
		r := drawer{d.Menu, d.Key.Int(i)}
		crash := r.fault(fault.It(), 0, r.outage(), fault.Kill, fault.PowerLoss)
		crash.On, crash.Of = point, fault.Server(rng.Pick(r.key.Of("server"), d.CrashAtStartup...))
		crash.Nth = 1 + int(r.key.Of("nth").Below(2<<r.key.Of("order").Below(9)))
		d.Add(crash)
	}
}

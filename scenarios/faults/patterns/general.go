package patterns

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/sim/fault"
)

// These patterns take their randomness from the key of the seed, under the purposes that built-in scenarios have always used.

var basic = &Pattern{
	Name: "basic",
	Summary: "One to `faults.max` (6) faults of a random subset of the kinds, at random times or triggers. " +
		"In a cluster, often some at crash points too.",
	Needs: []Need{needsFaults},
	Share: always,
	Draw:  drawBasic,
}

func drawBasic(d *Draft) {
	menu := d.PlanMenu
	if d.Serves && d.Defaults { // opt-in kinds have patterns of their own, so that they take no other fault's place
		menu.Kinds = slices.DeleteFunc(slices.Clone(menu.Kinds), isOptIn)
	}
	faults := fault.Draw(d.planKey.Of("faults"), menu)
	// The timeout of a cluster is that of its servers, so half of its plans keep their faults around that.
	if d.UnknownTimeouts && (!d.GuestServers || d.planKey.Of("guests").Of("scaled").Chance(1, 2)) {
		scale(faults)
	}
	if d.UnknownTimeouts && d.GuestServers && d.Servers == 1 && d.Clients > 0 {
		aimAtOnlyServer(faults)
	}
	d.Add(faults...)
}

var tailored = &Pattern{
	Name:    "tailored",
	Summary: "Faults at the scenario's own operations, reconfigurations or elections. They often replace the basic ones.",
	Needs:   []Need{needsFaults, {"a built-in scenario that has them", func(s *System) bool { return s.Tailor != nil }}},
	Share:   always,
	reach:   unbounded,
	Draw: func(d *Draft) {
		d.Faults = d.Tailor(d.planKey.Of("troubles"), d.Faults)
		for i, c := range d.Faults {
			d.Faults[i].Pattern = cmp.Or(c.Pattern, d.pattern.Name)
		}
	},
}

var brokenMinority = &Pattern{
	Name:    "broken-minority",
	Summary: "After the other faults, a minority of the servers stays down, isolated or slow.",
	Needs:   []Need{{"`Scenario.Core`", func(s *System) bool { return s.HealsQuorum }}},
	Share:   always,
	reach:   unbounded,
	Draw: func(d *Draft) {
		d.Lasting = Named(d.pattern.Name, lastingFaults(d.planKey.Of("lasting"), d.Servers, d.Settle))
	},
}

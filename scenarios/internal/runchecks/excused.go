package runchecks

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/zookeeper/defects"
)

// excusedKind is the warning of an excuse that leaves a doubt. Its subject is the name of the excuse.
const excusedKind history.WarningKind = "excused"

// ShowExcused adds what the checks of a run have excused to its warnings, and to the counts that a hunt sums up.
func ShowExcused(out *outcome.Outcome, seed string) {
	for _, c := range out.Checks {
		for _, e := range c.Excused {
			if d, named := defects.Find(e.Defect); named {
				out.Warn(d.Warning(e.Rule, e.Message))
			} else if e.Remedy != "" {
				out.Warn(history.Warning{Kind: excusedKind, Subject: e.Name, Message: e.Message, Remedy: e.Remedy})
			}
			if out.Recipes != nil {
				count := recorded.Excused{Name: e.Name, Count: e.Count, One: e.One, Many: e.Many, When: e.When, Seed: seed}
				out.Recipes.Excused = recorded.ListOf(recorded.AddExcused(recorded.Items(out.Recipes.Excused), count))
			}
		}
	}
}

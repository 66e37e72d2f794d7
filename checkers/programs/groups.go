package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/held"
)

// idleInAGroup is idleLock for each group that has a waiter, while other groups use their locks. Only the traffic of ZooKeeper
// shows that two names are not one lock.
func (m *moment) idleInAGroup() (all []stall) {
	if !m.HoldRules || !m.ZooKeeper || m.BroadWaits {
		return nil
	}
	var seen []int
	for _, w := range slices.Concat(m.waiting, m.undeclared) {
		ofAnotherName := func(h *held.Hold) bool { return h.Name != string(w.Path) }
		if slices.Contains(seen, w.Client) || !slices.ContainsFunc(m.Holds(), ofAnotherName) || !m.SiteOf(string(w.Path)).Known {
			continue
		}
		group := m.GroupOf(w.Client)
		seen = append(seen, group...)
		if len(group) < len(m.Processes) {
			all = append(all, m.among(group).idleLock()...)
		}
	}
	return all
}

// among returns a moment that ignores the waits, holds and nodes of all processes outside a group.
func (m *moment) among(group []int) *moment {
	part := *m
	for _, p := range m.Processes {
		if !slices.Contains(group, p.Client) {
			part.outsiders = append(part.outsiders, p.Client)
		}
	}
	ignored := func(w *held.Wait) bool { return part.ignores(w.Client) }
	part.waiting = slices.DeleteFunc(slices.Clone(m.waiting), ignored)
	part.undeclared = slices.DeleteFunc(slices.Clone(m.undeclared), ignored)
	return &part
}

func (m *moment) ignores(client int) bool { return slices.Contains(m.outsiders, client) }

package sim

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Role is the servers, or the clients, that do one job. Where a world has roles, a majority, a minority, the halves of
// a partition and the followers are those of a role.
type Role struct {
	Servers, Clients []int // their numbers
	// Spared keeps faults from selecting them. They still lose contact with a host that a fault isolates.
	Spared bool
	// Dependency says that the other servers only use these. Faults select them by number, and not as the leader or a group,
	// unless all other servers are spared.
	Dependency bool
}

// mainRoles returns the roles of the servers that "leader", "majority" and "servers" select among.
func (w *World) mainRoles() []Role {
	if w.cfg.Roles == nil {
		return []Role{{Servers: numbers(w.serverTargets())}}
	}
	if w.beside.aimedAt {
		return []Role{w.roleOf(1)}
	}
	exposed := slices.DeleteFunc(slices.Clone(w.cfg.Roles), func(r Role) bool { return r.Spared || len(r.Servers) == 0 })
	if own := slices.DeleteFunc(slices.Clone(exposed), func(r Role) bool { return r.Dependency }); len(own) > 0 {
		return own
	}
	return exposed
}

// mainServers returns the servers of those roles.
func (w *World) mainServers() (found []target) {
	for _, r := range w.mainRoles() {
		found = append(found, w.targetsOf(r)...)
	}
	return found
}

// mayLead reports whether a server counts as the leader when it says so. If all are spared, sessions still need one to expire them.
func (w *World) mayLead(server int) bool {
	if w.cfg.Roles == nil {
		return true
	}
	roles := w.mainRoles()
	return len(roles) == 0 || slices.ContainsFunc(roles, func(r Role) bool { return slices.Contains(r.Servers, server) })
}

func (w *World) targetsOf(r Role) (found []target) {
	for _, server := range r.Servers {
		found = append(found, w.serverTarget(server))
	}
	return found
}

// roleOf returns the role of a server. Without roles all servers have the same.
func (w *World) roleOf(server int) Role {
	if i := slices.IndexFunc(w.cfg.Roles, func(r Role) bool { return slices.Contains(r.Servers, server) }); i >= 0 {
		return w.cfg.Roles[i]
	}
	return Role{Servers: numbers(w.serverTargets())}
}

// peers reports whether two servers have the same role.
func (w *World) peers(a, b int) bool {
	return w.cfg.Roles == nil || slices.Contains(w.roleOf(a).Servers, b)
}

// group selects the servers of one main role, if possible of one with at least that many.
func (w *World) group(key rng.Key, least int) []target {
	roles := w.mainRoles()
	if large := slices.DeleteFunc(slices.Clone(roles), func(r Role) bool { return len(r.Servers) < least }); len(large) > 0 {
		roles = large
	}
	if len(roles) == 0 {
		return nil
	}
	return w.targetsOf(rng.Pick(key.Of("role"), roles...))
}

func (w *World) spared(m *Machine) bool {
	return slices.ContainsFunc(w.cfg.Roles, func(r Role) bool {
		return r.Spared && (slices.Contains(r.Servers, m.serverID) || slices.Contains(r.Clients, slices.Index(w.clients, m)+1))
	})
}

// leaderAndClients selects the leader, or any server if none has declared that it leads, and at least one client. Usually
// another client stays outside, to use the next leader. A spared client may be selected: only its company changes.
func (w *World) leaderAndClients(key rng.Key) []target {
	found := pick(key.Of("server"), w.group(key, 2), 1)
	if len(found) == 0 {
		return nil
	}
	if w.leader > 0 {
		found = []target{w.serverTarget(w.leader)}
	}
	var clients []target
	for _, m := range w.clients {
		clients = append(clients, target{m, m.process})
	}
	if len(clients) > 1 && key.Of("all clients").Chance(5, 6) {
		clients = pick(key.Of("clients"), clients, int(key.Of("how many").Between(1, int64(len(clients)-1))))
	}
	return append(found, clients...)
}

// halves splits the servers of each role, of an odd number the larger half first. A spared role stays whole.
func (w *World) halves(key rng.Key) (sides [2][]*Machine) {
	roles := w.cfg.Roles
	if roles == nil {
		roles = w.mainRoles()
	}
	for i, r := range roles {
		if i > 0 {
			key = key.Of("next role")
		}
		all := shuffled(key, w.targetsOf(r))
		middle := (len(all) + 1) / 2
		if r.Spared {
			middle = len(all)
		} else if len(all) == 1 && i > 0 { // or roles of one server each would never be split
			middle = int(key.Of("side").Below(2))
		}
		sides[0], sides[1] = append(sides[0], all[:middle]...), append(sides[1], all[middle:]...)
	}
	return sides
}

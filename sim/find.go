package sim

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// target is a machine, and the process of ours on it, if there is one.
type target struct {
	*Machine
	process *Process
}

// find returns whom clause i selects now; ok is false if there is nobody.
func (w *World) find(i int) (on []target, links []direction, ok bool) {
	c := w.onCurrent(w.ledger[i].Clause)
	switch c.Who.Kind {
	case "link":
		links, ok = w.linkOf(c)
		return nil, links, ok && !w.spared(links[0].from) && !w.spared(links[0].to)
	case fault.LeaderAndClients().Kind:
		on = w.leaderAndClients(w.chance(c))
		return on, nil, len(on) > 0
	case "it":
		on = w.ends(w.waiting.who[i])
	case "follower":
		on = pick(w.chance(c), w.followers(), 1)
	case "minority":
		from := w.group(w.chance(c), 3)
		on = w.some(c, from, 1, (len(from)-1)/2)
	case "majority":
		from := w.group(w.chance(c), 2)
		on = w.some(c, from, len(from)/2+1, len(from))
	case "servers":
		on = w.mainServers()
	default:
		on = w.ends(fault.End{Kind: c.Who.Kind, Index: c.Who.Index})
	}
	on = slices.DeleteFunc(on, func(t target) bool { return w.spared(t.Machine) })
	return on, nil, len(on) > 0
}

// chance is the key of what a clause leaves open. It hangs on what the clause is, not on
// its place: taking away another clause changes no choice.
func (w *World) chance(c fault.Clause) rng.Key {
	return w.choices.Key().Of(string(c.Kind)).Int(uint64(c.At)).Of(c.On).Int(uint64(c.Nth))
}

// ends returns the host that an end names, if there is one now.
func (w *World) ends(e fault.End) []target {
	switch {
	case e.Kind == "server" && e.Index <= len(w.serverHosts):
		return []target{w.serverTarget(e.Index)}
	case e.Kind == "leader" && w.leader > 0:
		return []target{w.serverTarget(w.leader)}
	case e.Kind == "leader" && w.cfg.Roles != nil && len(w.mainServers()) == 1:
		return w.mainServers()
	case e.Kind == "client" && w.clientMachine(e.Index) != nil:
		m := w.clientMachine(e.Index)
		return []target{{m, m.process}}
	}
	return nil
}

func (w *World) serverTarget(i int) target {
	return target{w.serverHosts[i-1], w.serverHosts[i-1].process}
}

func (w *World) serverTargets() (found []target) {
	for i := range w.serverHosts {
		found = append(found, w.serverTarget(i+1))
	}
	return found
}

// followers are the servers that run while another one of their role leads.
func (w *World) followers() (found []target) {
	for i, m := range w.serverHosts {
		if w.leader > 0 && w.leader != i+1 && w.peers(i+1, w.leader) && (m.tenant == nil || m.tenant.Running()) {
			found = append(found, w.serverTarget(i+1))
		}
	}
	return found
}

// some selects at least least and at most most of the servers.
func (w *World) some(c fault.Clause, from []target, least, most int) []target {
	if most < least {
		return nil
	}
	key := w.chance(c)
	return pick(key, from, int(key.Of("how many").Between(int64(least), int64(most))))
}

// pick selects n of the targets, and keeps their order.
func pick(key rng.Key, from []target, n int) []target {
	for i := uint64(0); len(from) > n; i++ {
		at := int(key.Of("not").Int(i).Below(uint64(len(from))))
		from = slices.Delete(from, at, at+1)
	}
	return from
}

// linkOf returns the directions of a clause's link; ok is false if one end is nobody now,
// or both are the same host.
func (w *World) linkOf(c fault.Clause) (links []direction, ok bool) {
	l := c.Who.Link
	a, b := w.endOf(c, l.A), w.endOf(c, l.B)
	if a == nil || b == nil || a == b {
		return nil, false
	}
	if l.OneWay {
		return []direction{{a, b}}, true
	}
	return []direction{{a, b}, {b, a}}, true
}

func (w *World) endOf(c fault.Clause, e fault.End) *Machine {
	found := w.ends(e)
	if e.Kind == "follower" {
		found = pick(w.chance(c), w.followers(), 1)
	}
	if len(found) == 0 {
		return nil
	}
	return found[0].Machine
}

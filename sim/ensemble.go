package sim

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// The servers of a user can be clients of an ensemble that runs beside them. The faults of one run then aim either at those
// servers, or at the ensemble and its clients.

// ensembleBeside is the zero value in a world without such an ensemble.
type ensembleBeside struct {
	size    int  // its servers are the first ones
	aimedAt bool // the faults see the ensemble as the servers, and all other processes as its clients
}

// ObserveEnsemble says that the first servers are an ensemble, whose sessions the history records.
func (w *World) ObserveEnsemble(size int, aimedAt bool) {
	w.beside = ensembleBeside{size, aimedAt}
}

// isBesideEnsemble reports whether a server is one of the user's, beside an ensemble.
func (w *World) isBesideEnsemble(server int) bool { return w.beside.size > 0 && server > w.beside.size }

// actsAsClient reports whether faults take a server for a client.
func (w *World) actsAsClient(server int) bool {
	return w.beside.aimedAt && w.isBesideEnsemble(server) && server <= len(w.serverHosts)
}

// clientOn returns the number by which faults know the client on a machine, or 0.
func (w *World) clientOn(m *Machine) int {
	if w.actsAsClient(m.serverID) {
		return history.ServerAsClient(m.serverID)
	}
	return slices.Index(w.clients, m) + 1
}

// clientMachine is the inverse of clientOn. It returns nil for a number that no client has.
func (w *World) clientMachine(client int) *Machine {
	switch {
	case w.actsAsClient(-client):
		return w.serverHosts[-client-1]
	case 0 < client && client <= len(w.clients):
		return w.clients[client-1]
	}
	return nil
}

// clientsOf returns the numbers of the clients among the targets.
func (w *World) clientsOf(on []target) (clients []int) {
	for _, t := range on {
		if client := w.clientOn(t.Machine); client != 0 {
			clients = append(clients, client)
		}
	}
	return clients
}

// inScope leaves out the directions that a fault of the ensemble or its clients must not touch: those between other hosts.
func (w *World) inScope(links []direction) []direction {
	if !w.beside.aimedAt {
		return links
	}
	inEnsemble := func(m *Machine) bool { return m.serverID > 0 && !w.isBesideEnsemble(m.serverID) }
	return slices.DeleteFunc(links, func(l direction) bool { return !inEnsemble(l.from) && !inEnsemble(l.to) })
}

// followsSessions reports whether the sessions with ZooKeeper scale the faults. Those of the user's servers keep to the
// timeout of these servers.
func (w *World) followsSessions() bool { return w.beside.size == 0 || w.beside.aimedAt }

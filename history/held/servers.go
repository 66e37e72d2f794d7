package held

import "github.com/zoobreak/zoobreak/history"

// A user's server can be a client of the ZooKeeper beside it. It keeps its number, which is negative.

// EndsIncarnation reports whether a fact says that a guest was killed, or that a server has exited.
func EndsIncarnation(f *history.Fact) bool {
	return f.Kind == history.ClientStopped || f.Kind == history.Stopped && f.Client < 0
}

// EstablishesLeader reports whether a fact says that the service has a new leader. A server beside the ensemble leads
// something else.
func EstablishesLeader(f *history.Fact) bool { return f.Kind == history.Established && f.Client == 0 }

// IsServerWithSession reports whether a process is a server that has had a session with ZooKeeper.
func (x *Index) IsServerWithSession(process int) bool {
	return process < 0 && x.ZooKeeper && len(x.sessionsOf[process]) > 0
}

// MayRestOnServers reports whether a hold may rest on a lease that the user's servers keep, and that the history does not show.
func (h *Hold) MayRestOnServers() bool {
	x := h.index
	return x.GuestServers && !(x.IsServerWithSession(h.Client) && h.Node() != nil)
}

// reportsOwnNodes reports whether a service of guests has reported nodes. Declarations are then about those.
func (x *Index) reportsOwnNodes() bool {
	for i := range x.Facts {
		if f := &x.Facts[i]; f.Kind == history.NodeChanged && f.Server == 0 {
			return true
		}
	}
	return false
}

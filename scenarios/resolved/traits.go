package resolved

import "slices"

// Traits say what the processes of a role are to the others. They combine freely, also with a disk.
type Traits struct {
	// Serves says that they are guests that answer in a protocol which no built-in client speaks.
	Serves bool
	// Calls says that they are clients of such processes.
	Calls bool
	// UsesZooKeeper says that they may have sessions with ZooKeeper, which the history records and faults aim at.
	UsesZooKeeper bool
}

// HasServingRole reports whether any role serves.
func (s *Scenario) HasServingRole() bool {
	return slices.ContainsFunc(s.Servers, func(p Process) bool { return p.Serves })
}

// ServersUsingZooKeeper returns the numbers of the servers that are clients of the ensemble beside them.
func (s *Scenario) ServersUsingZooKeeper() (servers []int) {
	for i, p := range s.Servers {
		if p.UsesZooKeeper {
			servers = append(servers, i+1)
		}
	}
	return servers
}

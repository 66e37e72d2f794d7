package runchecks

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// UnconnectedRoles warns about each role of clients whose attempts to connect all fail. Roles has the role of each client.
// The failures must begin before the first fault, because faults alone can keep a client away for a whole run.
func UnconnectedRoles(facts []history.Fact, roles map[int]string) (all []history.Warning) {
	early, connected, faulted := map[string]*history.Guest{}, map[string]bool{}, false
	for i := range facts {
		switch f, role := &facts[i], roles[facts[i].Client]; {
		case f.Kind == history.FaultOn:
			faulted = true
		case f.Kind != history.Dialed || role == "":
		case f.Guest.Error == "":
			connected[role] = true
		case !faulted:
			early[role] = f.Guest
		}
	}
	for _, role := range sorting.Keys(early) {
		if dial := early[role]; !connected[role] {
			all = append(all, history.Warning{
				Kind: warnings.ServersUnreached, Subject: "role " + role,
				Message: fmt.Sprintf("the role %s never gets a connection; before any fault, connecting to %s failed: %s", role, dial.Address, dial.Error),
				Remedy:  "check its host and port, and that the server is ready and listens on 0.0.0.0; localhost is the client's own host",
			})
		}
	}
	return all
}

// UnconnectedCheck is the warning about a final check that had neither traffic nor a volume.
func UnconnectedCheck() history.Warning {
	return history.Warning{
		Kind: warnings.ServersUnreached, Subject: finalCheckRule.Checker,
		Message: "the check exchanged no data with any server, so its result says nothing about their data",
		Remedy:  "unless the server is down, check the host and port; the check has a host of its own, where localhost is no server and no server's disk exists",
	}
}

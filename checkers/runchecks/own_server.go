package runchecks

import (
	"fmt"
	"net/netip"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// EnsembleUnused warns if the clients connect to their own hosts, and none ever dials the simulated ensemble. A test that
// starts an embedded server does that, and meets none of ZooKeeper's faults.
func EnsembleUnused(facts []history.Fact) []history.Warning {
	var local *history.Guest
	for i := range facts {
		switch f := &facts[i]; {
		case f.Kind != history.Dialed || f.Guest == nil || f.Client == ProbeClient:
		case isLoopback(f.Guest.Address):
			local = f.Guest
		case f.Guest.ZooKeeper:
			return nil
		}
	}
	if local == nil {
		return nil
	}
	return []history.Warning{{
		Kind: warnings.ServersUnreached, Subject: "ZOOKEEPER",
		Message: fmt.Sprintf("no client connected to ZOOKEEPER, the simulated ensemble, so its faults reached none; one dialed %s, on its own host", local.Address),
		Remedy:  "take the connect string from the variable ZOOKEEPER, and not from an embedded server such as TestingServer, or from localhost",
	}}
}

func isLoopback(address string) bool {
	a, err := netip.ParseAddrPort(address)
	return err == nil && a.Addr().Unmap().IsLoopback()
}

package runner

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/machine/record"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// observeRequests lets faults aim at a guest's ZooKeeper requests. Its tap can lose data, so no other may wrap it.
func (w *world) observeRequests(spec *guest.Spec) {
	if w.scenario.Decode == nil && !w.plan.AimsAtZooKeeper || w.spares(spec.Index) {
		return
	}
	if w.requests == nil {
		w.requests = &caveats.Observer{Log: w.log, Faults: w.sim, Armed: w.faultsCanBegin}
		w.requests.Classes.BySpelling = w.plan.Rules.ClassesBySpelling
		w.requests.Classes.WordsBesideIDsStay = w.plan.Rules.WordsBesideIDsStay
	}
	decode := spec.Decode
	spec.Decode = func(log *history.Log, client int, port net.Port) guest.Tap {
		t := decode(log, client, port)
		if t == nil || port != record.ZooKeeperPort {
			return t
		}
		return w.requests.Tap(client, t)
	}
}

func (w *world) faultsCanBegin() bool { return w.sim.Ledger() != nil && !w.faultsOver }

// aimedPairs returns the value of Outcome.Aimed.
func (w *world) aimedPairs(log *history.Log) caveats.Pairs {
	if w.requests == nil {
		return nil
	}
	return w.requests.Pairs(log, func(client int) time.Duration {
		if granted := w.sim.SessionTimeouts(client); len(granted) > 0 {
			return slices.Min(granted)
		}
		return w.scenario.Session
	})
}

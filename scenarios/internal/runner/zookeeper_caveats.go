package runner

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// observeRequests lets faults aim at a guest's ZooKeeper requests. Its tap can lose data, so no other may wrap it.
func (w *world) observeRequests(spec *guest.Spec) {
	if w.scenario.Decode == nil && !w.plan.AimsAtZooKeeper || w.spares(spec.Index) {
		return
	}
	if w.requests == nil {
		w.requests = w.newObserver(w.sim)
		if w.options.Observing.Steps || slices.ContainsFunc(w.plan.Faults, aimsAtStep) {
			w.requests.FollowSteps()
		}
	}
	tapRequests(spec, w.requests)
}

func aimsAtStep(c fault.Clause) bool { return c.Kind == fault.Stop || caveats.IsStep(c.Request) }

// observeSteps adds the steps at which a later run may stop a client, and the drawn stops that have led there.
func (w *world) observeSteps(o *patterns.Observation, log *history.Log) {
	if w.requests == nil {
		return
	}
	origin := w.sim.ArmedAt()
	o.Steps = w.requests.Steps(origin, origin.Add(w.options.Observing.StepsUntil))
	for _, e := range w.sim.Ledger() {
		if e.Clause.Kind != fault.Stop || e.Clause.Pattern != patterns.Stops || e.Fired == 0 {
			continue
		}
		recorded := *e.Clause.Record()
		begins := func(f history.Fact) bool { return f.Kind == history.FaultOn && f.Fault != nil && *f.Fault == recorded }
		if i := slices.IndexFunc(log.Facts, begins); i >= 0 {
			o.Stops = append(o.Stops, patterns.Stopped{Fault: e.Clause, At: clock.Span(log.Facts[i].At.Sub(origin))})
		}
	}
}

// observeUnaimed only notes which requests a server loses, so that shrinking can aim at them.
func (w *world) observeUnaimed(spec *guest.Spec) {
	if w.scenario.Ensemble == 0 || w.spares(spec.Index) {
		return
	}
	if w.unaimed == nil {
		w.unaimed = w.newObserver(caveats.NoFaults{})
	}
	tapRequests(spec, w.unaimed)
}

func (w *world) newObserver(faults caveats.Faults) *caveats.Observer {
	o := &caveats.Observer{Log: w.log, Faults: faults, Armed: w.faultsCanBegin}
	o.Classes.BySpelling = w.plan.Rules.ClassesBySpelling
	o.Classes.WordsBesideIDsStay = w.plan.Rules.WordsBesideIDsStay
	return o
}

func tapRequests(spec *guest.Spec, o *caveats.Observer) {
	decode := spec.Decode
	spec.Decode = func(log *history.Log, client int, port net.Port) guest.Tap {
		t := decode(log, client, port)
		if t == nil || port != record.ZooKeeperPort {
			return t
		}
		return o.Tap(client, t)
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

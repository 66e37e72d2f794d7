package runchecks

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/wire"
)

// ClientCosts warns of what breaks no guarantee within a run, and costs a client of ZooKeeper dearly in production.
func ClientCosts(log *history.Log) []history.Warning {
	return slices.Concat(leakedWatch(log), slowFailover(log))
}

// leakedWatch needs a node that was there before, because a client may rightly wait for a number that is still to come.
func leakedWatch(log *history.Log) []history.Warning {
	created := map[wire.Path]uint64{}
	for _, n := range held.Of(log).Nodes() {
		created[n.Path] = n.Created
	}
	for i := range log.Ops {
		op := &log.Ops[i]
		isLate := op.Watches && op.Code == wire.NoNode && created[op.Path] != 0 && created[op.Path] < op.Call
		if !isLate || op.Name != wire.OpExists.String() || !held.IsSequential(op.Path) {
			continue
		}
		removes := func(o *history.Op) bool {
			return o.Path == op.Path && (o.Name == wire.OpRemoveWatches.String() || o.Name == wire.OpCheckWatches.String())
		}
		if slices.ContainsFunc(held.Of(log).Requests(op.Client, op.Call, held.Endless), removes) {
			continue
		}
		return []history.Warning{{
			Kind:    warnings.WatchLeak,
			Message: fmt.Sprintf("at %s, %s leaves a watch on %s, a numbered node that is gone", op.CallAt, log.HostName(op.Client), op.Path),
			Remedy:  "watch a sequential node with getData, which sets no watch if it is missing; those of exists pile up until the session ends",
		}}
	}
	return nil
}

// slowFailover finds a session that a leader has expired while its client, which no fault hindered, waited at one silent server.
func slowFailover(log *history.Log) (all []history.Warning) {
	x := held.Of(log)
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.Wire || op.Name != history.Handshake || op.Status == history.OK || op.Return == 0 {
			continue
		}
		hinders := func(f held.Fault) bool { return !f.Is("reset") && (!f.Is("pause") || f.Hits(op.Client)) }
		s, waited := x.Session(op.Session), op.ReturnAt.Sub(op.CallAt)
		_, timeout := s.LastHeard()
		if s.Expired == nil || s.Expired.At < op.CallAt || timeout == 0 || waited < timeout*9/10 || slices.ContainsFunc(x.Faults(), hinders) {
			continue
		}
		if s.Expired.At.Sub(op.ReturnAt) > timeout/2 { // the session has outlived this attempt
			continue
		}
		if w := failoverWarning(x, op); !slices.ContainsFunc(all, w.Same) {
			all = append(all, w)
		}
	}
	return all
}

// failoverWarning has the name of the library's defect as its subject, if there is one.
func failoverWarning(x *held.Index, hello *history.Op) history.Warning {
	w := history.Warning{
		Message: fmt.Sprintf("at %s, %s waits %.1f s for the handshake of one silent server, and the others expire its session",
			hello.CallAt, x.HostName(hello.Client), hello.ReturnAt.Sub(hello.CallAt).Seconds()),
		Remedy: "limit each handshake to the session timeout divided by the number of servers; if the library cannot, and the program survives an expiry, accept slow-failover",
	}
	if d, named := defects.OfSlowFailover(x, hello.Client); named {
		w = d.Warning("", w.Message)
	}
	w.Kind = warnings.SlowFailover
	return w
}

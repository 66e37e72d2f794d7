package library

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/simserver"
	"github.com/zoobreak/zoobreak/workloads"
	raw "github.com/zoobreak/zoobreak/workloads/wire"
)

// Observers is Servers with two more servers that have no vote. Clients use them as they
// use the others.
func Observers() *scenarios.Scenario { return scenarios.Ensemble("observers", 3, 2) }

// Edges is Wire where things end: in half of all plans an epoch has only a few zxids, and
// clients ask for more behind the end of their session.
func Edges() *scenarios.Scenario {
	s := scenarios.Wire()
	s.Name, s.Modes, s.ShortEpochs = "edges", false, true
	// An epoch that runs out of zxids has no leader for a moment, and every session gets its whole
	// timeout anew: this long it takes until none is left that ends, and nobody writes any more.
	s.Settle = 16 * time.Second
	s.Summary = "wire at its limits: epochs that run out of zxids, and requests after their session has closed"
	s.Ops = func(key rng.Key, client int) []workloads.Op { return raw.DrawEdges(key, client, 120, s.Duration) }
	return s
}

// WireReconfig is Reconfig with raw clients: what they are answered, and shown of the members, is
// judged against the reference model.
func WireReconfig() *scenarios.Scenario {
	s := scenarios.Reconfig()
	s.Name = "wire-reconfig"
	s.Summary = "three servers, two that may join, three raw clients of which two change the members: every reply, Stat and event is checked against the reference model, under every fault"
	clients := scenarios.RawZooKeeper()
	s.Service.Raw, s.Service.ClientMarks, s.Service.Client, s.Service.Probe = true, nil, clients.Client, clients.Probe
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		return raw.DrawReconfigs(key, client, s.Clients, s.Servers, 100, s.Duration)
	}
	cfg := scenarios.RawModel()
	cfg.ExtendedTypes, cfg.SuperDigest, cfg.Reconfig, cfg.LeastVoters, cfg.Members = false, raw.SuperDigest, true, 1, simserver.MemberLines(s.Servers-s.Spares)
	s.Checkers = append(scenarios.ServerCheckers(), checkers.Replies(cfg, scenarios.ClientAddress))
	return s
}

// ServersCore is five servers of which in the end only a quorum is healed. Where all come back, a
// server that waits for one too many gets it in the end, and nobody notices.
func ServersCore() *scenarios.Scenario {
	s := scenarios.Ensemble("servers-core", 5, 0)
	s.Summary = "five servers of which one or two stay faulty to the end, three built-in clients that write: the others must elect a leader and commit, within their configured timeouts"
	s.Core = true
	s.Settle = coreTime(s.Session)
	s.Checkers = []checkers.Checker{checkers.Agreement(), checkers.Durability(), checkers.CoreLiveness(runchecks.ProbeClient)}
	return s
}

// coreTime is how long a quorum may take to be of use again: (1) it notices that its leader is silent;
// (2) it elects a server that is broken, and waits for it in vain; (3) it elects another one, which is
// joined; (4) a client of a server that is lost finds one that serves.
func coreTime(session time.Duration) time.Duration {
	return scenarios.SyncLimit*scenarios.Tick + scenarios.InitLimit*scenarios.Tick + scenarios.InitLimit*scenarios.Tick + session
}

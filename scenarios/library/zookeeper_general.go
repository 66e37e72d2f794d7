package library

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/contract"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/native"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/simserver"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
	raw "github.com/zoobreak/zoobreak/workloads/wire"
)

// General returns the scenarios that draw everything that the servers and the client can do. With those of the recipes
// (catalogue.API) they replace the scenarios that were written for one kind of failure each.
func General() []*scenarios.Scenario {
	return []*scenarios.Scenario{replication(), apiWire(), apiMembers(), apiClient()}
}

// replication has few operations and many failures, at the steps of elections, synchronization and recovery.
func replication() *scenarios.Scenario {
	s := scenarios.Servers()
	s.Name, s.Summary = "replication", "three or five servers, and observers: rounds of failed elections, interrupted synchronizations, power losses and damaged disks, with small snapshots and logs"
	s.Faults.Max, s.MinOps, s.DrawSettings, s.Ops = 2, 6, drawEnsemble, nil
	s.Story = patterns.MixedRounds(roundsOf(s).ReplicationRounds()...)
	s.Workloads = []scenarios.Workload{
		{Name: "writers", Share: 7, Use: func(*scenarios.Scenario, *scenarios.Plan) {}, Draw: drawWriters},
		{Name: "imported", Use: func(s *scenarios.Scenario, _ *scenarios.Plan) { s.Initial = simserver.SampleImport() }, Draw: drawWriters},
	}
	s.Fix = drawLimits
	return s
}

func drawWriters(key rng.Key, p *scenarios.Plan) (ops []workloads.Op) {
	for c := 1; c <= p.Clients; c++ {
		if k := key.Int(uint64(c)); key.Of("bursts").Chance(1, 2) {
			ops = append(ops, patterns.Bursts(k, c)...)
		} else {
			ops = append(ops, workloads.DrawWrites(k, c, rng.Pick(key.Of("count"), 8, 24), time.Duration(p.Duration))...)
		}
	}
	return ops
}

// apiWire sends every request of the protocol to servers in every mode, and checks each reply against the reference model.
func apiWire() *scenarios.Scenario {
	s := scenarios.Wire()
	s.Name, s.Summary = "api-wire", "every request of the protocol, from raw clients, to servers in every mode: quotas, read-only, local sessions, changing timeouts, each release"
	s.Faults.Max, s.MinOps, s.Service, s.Checkers, s.Ops = 2, 6, scenarios.RawZooKeeper(), scenarios.ServerCheckers(), nil
	s.Story = patterns.MixedRounds(append(roundsOf(s).ReplicationRounds(), slices.Repeat(roundsOf(s).SessionRounds(), 2)...)...)
	s.Modes, s.DrawSettings = false, drawServerModes
	s.Workloads = []scenarios.Workload{
		{Name: "raw", Share: 11, Use: scenarios.CheckReplies, Draw: func(key rng.Key, p *scenarios.Plan) []workloads.Op {
			features := raw.Features{Quotas: p.Modes.Quotas, Members: p.Modes.Growing, Identities: p.Modes.Identities, Session: time.Duration(p.Session)}
			return raw.DrawSwarm(key, p.Clients, time.Duration(p.Duration), features)
		}},
		{Name: "bulk", Use: scenarios.CheckReplies, Draw: func(key rng.Key, p *scenarios.Plan) []workloads.Op {
			return raw.DrawBulk(key, p.Clients, time.Duration(p.Duration))
		}},
	}
	s.Fix = func(p *scenarios.Plan) {
		if drawLimits(p); p.Workload == "bulk" { // the time limits assume that little data passes through small buffers
			p.Knobs.Window, p.Knobs.Append, p.Knobs.SnapshotEvery, p.Knobs.SnapshotBytes = 0, 0, max(p.Knobs.SnapshotEvery, 20), 0
		}
		if key := p.Noise.First().Of("never used"); key.Chance(1, 4) {
			p.Knobs.NeverUsed = workloads.AnyOrder(key.Of("for"), 20*time.Millisecond, 4*time.Second)
		}
	}
	return s
}

// apiClient calls every method of the built-in client. Its packets are checked against the calls, and against the reference model.
func apiClient() *scenarios.Scenario {
	s := scenarios.API("api-client", "every method of the built-in client, under each policy: its packets, results, watches, reconnects and session states are checked against a model", scenarios.Workload{
		Name: "client", Use: func(s *scenarios.Scenario, p *scenarios.Plan) {
			policy, _ := client.ParsePolicy(p.Policy)
			scenarios.CheckReplies(s, p)
			s.Program, s.Checkers = workloads.API(), append(s.Checkers, contract.Checker(contract.Config{
				Policy: policy, Timeout: time.Duration(p.Session), ReadOnly: p.Modes.ReadOnly, MaxFrame: p.Knobs.MaxFrame, Bounds: p.Bounds(),
			}))
		},
		Draw: func(key rng.Key, p *scenarios.Plan) []workloads.Op {
			return workloads.DrawAPI(key, p.Clients, time.Duration(p.Duration)*4/5)
		},
	})
	s.Clients, s.Outside, s.OldNodes, s.Faults.Acquires, s.RecordsFrames = 3, false, false, false, true
	s.Service = scenarios.RawZooKeeper() // the probe is a raw client, so that the model knows its requests too
	s.Service.Raw, s.Service.ClientMarks, s.Service.Marks = false, native.Marks(), append(s.Service.Marks, node.ReconfigMarks()...)
	s.Service.CrossChecks = func(*scenarios.Scenario, *scenarios.Plan) scenarios.CrossChecks { return scenarios.CrossChecks{} } // the two models leave nothing to search for
	drawSession := s.DrawSettings
	s.DrawSettings = func(s *scenarios.Scenario, key rng.Key, p *scenarios.Plan) {
		drawSession(s, key, p)
		p.Modes = scenarios.Modes{ReadOnly: key.Of("read only").Chance(1, 4), Reconfig: key.Of("reconfig").Chance(1, 4), ZooKeeper: rng.Pick(key.Of("version"), "", wire.Version39)}
	}
	s.Fix = func(p *scenarios.Plan) {
		key := p.Noise.First().Of("client")
		if drawSessionLimits(&p.Knobs, key); key.Of("frame").Chance(1, 2) {
			p.Knobs.MaxFrame = scenarios.LeastFrame
		}
		if p.Modes.ReadOnly && len(p.Faults) > 0 {
			p.Faults = append(p.Faults, patterns.WithoutPeers(key.Of("alone"), p.ForPatterns())...)
			sorting.Stable(p.Faults, func(a, b fault.Clause) int { return cmp.Compare(a.At, b.At) })
		}
	}
	return s
}

// drawEnsemble adds two voters or two observers to some plans, and gives a few a single server.
func drawEnsemble(_ *scenarios.Scenario, key rng.Key, p *scenarios.Plan) {
	if p.Servers != 3 {
		return
	}
	switch key.Of("ensemble").Below(8) {
	case 0:
		p.Servers += 2
	case 1:
		p.Servers, p.Observers = p.Servers+2, 2
	case 2:
		if key.Of("single").Chance(1, 2) {
			p.Servers, p.Modes.Standalone = 1, key.Of("standalone").Chance(3, 4)
		}
	}
}

func drawServerModes(s *scenarios.Scenario, key rng.Key, p *scenarios.Plan) {
	p.Modes = scenarios.DrawModes(key.Of("modes"))
	drawEnsemble(s, key, p)
	p.Modes.Quotas, p.Modes.Growing = key.Of("quotas").Chance(1, 3), key.Of("growing").Chance(1, 6) && p.Servers > 1
	p.Modes.SkipACL = key.Of("skip acl").Chance(1, 16)
	p.Modes.Identities, p.Modes.ZooKeeper = key.Of("identities").Chance(1, 4), rng.Pick(key.Of("version"), "", "", wire.Version39)
}

// drawLimits makes snapshots, logs, syncs, epochs and sessions small in more plans than drawKnobs does.
func drawLimits(p *scenarios.Plan) {
	key, k := p.Noise.First().Of("limits"), &p.Knobs
	if key.Of("snapshots").Chance(1, 3) {
		k.SnapshotEvery = int(key.Of("every").Between(2, 12))
	}
	if key.Of("log").Chance(1, 4) {
		k.CommitLog = int(key.Of("kept").Between(1, 8))
	}
	if key.Of("chunks").Chance(1, 2) {
		k.SendChunk = max(k.SendChunk, 1) // or a history is one segment, which arrives whole
	}
	if key.Of("containers").Chance(1, 2) {
		k.ContainerCheck = workloads.AnyOrder(key.Of("sweep"), 20*time.Millisecond, time.Second)
	}
	drawSessionLimits(k, key)
	drawHostLimits(k, key.Of("host"))
	if key.Of("illegal").Chance(1, 3) && len(p.Faults) > 0 {
		k.IllegalOneIn = rng.Pick(key.Of("illegal one in"), 12, 24)
	}
	if p.Servers == 1 {
		p.FitOneServer()
	}
}

// drawHostLimits lowers the limits that only large or busy servers reach.
func drawHostLimits(k *scenarios.Knobs, key rng.Key) {
	sometimes := func(name string, least, most int64) int {
		if !key.Of(name).Chance(1, 6) {
			return 0
		}
		return int(key.Of(name).Of("value").Between(least, most))
	}
	k.SnapshotBytes, k.RollBytes, k.Outstanding = sometimes("snapshot", 500, 4000), sometimes("roll", 200, 2000), sometimes("outstanding", 2, 8)
	k.Turns = key.Of("turns").Chance(1, 2)
}

// drawSessionLimits gives the servers different limits for session timeouts in a quarter of the plans, so that a client is granted
// another timeout when it reconnects.
func drawSessionLimits(k *scenarios.Knobs, key rng.Key) {
	if key = key.Of("session limits"); key.Chance(1, 4) {
		k.MaxSession, k.MaxSessionStep = clock.Span(patterns.Millis(key.Of("first"), 1000, 2500)), clock.Span(patterns.Millis(key.Of("step"), 500, 1500))
	}
}

// apiMembers changes the members in every way, and aims its faults at the changes. One is in progress for a few
// milliseconds, so faults at random times almost never meet it.
func apiMembers() *scenarios.Scenario {
	s := scenarios.Ensemble("api-members", 5, 0)
	s.Summary = "every kind of reconfig, also to hierarchical quorums, with crashes, partitions and elections while it is in progress"
	s.Spares, s.Service, s.Ops, s.MinOps, s.Faults.Max = 2, scenarios.RawZooKeeper(), nil, 6, 2
	s.Service.Marks = append(scenarios.ZooKeeper().Marks, node.ReconfigMarks()...)
	s.Faults.Kinds = slices.DeleteFunc(s.Faults.Kinds, fault.Kind.Damages) // the fault budget knows only majorities
	s.DrawSettings = func(_ *scenarios.Scenario, _ rng.Key, p *scenarios.Plan) { p.Modes.Reconfig = true }
	s.Workloads = []scenarios.Workload{{Name: "raw", Use: scenarios.CheckReplies, Draw: func(key rng.Key, p *scenarios.Plan) []workloads.Op {
		return raw.DrawChanges(key, p.Clients, p.Servers, time.Duration(p.Duration))
	}}}
	s.Troubles = func(key rng.Key, p *scenarios.Plan, usual []fault.Clause) []fault.Clause {
		return patterns.DuringReconfigs(key, p.ForPatterns(), p.Clients, usual)
	}
	s.Fix, s.Weight = drawLimits, 3
	return s
}

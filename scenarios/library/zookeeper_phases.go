package library

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/simserver"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
	raw "github.com/zoobreak/zoobreak/workloads/wire"
)

// Handovers is Servers whose leader fails when it hurts: with writes that only its own log
// has, or when it has only begun to lead. Then it comes back, and servers start again. Between
// the handovers nothing is written, so that a log's end can wait for who comes.
func Handovers() *scenarios.Scenario {
	s := scenarios.Servers()
	s.Name = "handovers"
	s.Summary = "three servers whose leader fails with unreplicated writes, or just after its election, and then returns"
	s.Faults.Max = 2
	s.Ops = patterns.Bursts
	s.Story = patterns.EachRound(patterns.Handover)
	s.MinOps = 6
	return s
}

// Damage is an ensemble in which a disk rots or is wiped, and the server that has it is needed at once: in a
// quorum with one that was away, and without the one that knows best. Under other stories the healthy
// two mostly repair it before it has a say. So this one tries what fault.Budget promises.
func Damage() *scenarios.Scenario {
	s := Handovers()
	s.Name, s.Summary = "damage", "three servers; one has its disk damaged, and must then elect a leader together with one that was down"
	s.Story, s.FoldedInto = patterns.EachRound(patterns.DamagedAndNeeded), "replication"
	return s
}

// Phases are the scenarios that each stay in one part of the service. Under faults at random times an
// ensemble broadcasts nearly all the time: an election or a sync is over in milliseconds, and
// the next fault hardly ever falls into one.
func Phases() []*scenarios.Scenario {
	return []*scenarios.Scenario{Elections(), Syncs(), Recovery(), Sessions(), ReadOnly(), Watches(), Quotas(), Deposed(), Outages(), RollingRestart()}
}

// Elections is an ensemble that loses its leader in each round, and is not left in peace to
// find the next: whoever begins to look, to keep an epoch or to lead may crash, stand still or
// be cut off just then. So epochs are accepted and never led, votes arrive that are over,
// and leaders of different epochs are at work at one time. A third of the plans have observers besides.
func Elections() *scenarios.Scenario {
	s := scenarios.Servers()
	s.Name, s.Summary = "elections", "three servers that repeatedly lose their leader, with failures during the elections"
	s.FoldedInto = "replication"
	s.Faults.Max, s.MinOps = 2, 6
	s.Ops = func(key rng.Key, client int) []workloads.Op { return workloads.DrawWrites(key, client, 16, s.Duration) }
	s.Story = patterns.EachRound(roundsOf(s).FailedElection())
	s.Fix = func(p *scenarios.Plan) {
		if p.Noise.First().Of("observers").Chance(1, 3) {
			p.Servers, p.Observers = p.Servers+2, 2
		}
	}
	return s
}

// Syncs is an ensemble of which one server misses writes in each round, perhaps with some that
// nobody else has. It comes back over a link so narrow that DIFF, TRUNC and SNAP take their time,
// and that may break in the middle. Then servers start again, and show what their disks have.
func Syncs() *scenarios.Scenario {
	s := scenarios.Wire()
	s.Name, s.Summary = "syncs", "three servers; one lags, and is synchronized over a slow link that breaks"
	s.FoldedInto = "api-wire"
	s.Faults.Max, s.MinOps, s.Modes = 2, 6, false
	s.Ops = func(key rng.Key, client int) (ops []workloads.Op) {
		for r := range uint64(patterns.Rounds) {
			ops = append(ops, patterns.Later(raw.Draw(key.Int(r), client, 2, 40*time.Millisecond), patterns.Beginning(r))...)
			ops = append(ops, patterns.Later(raw.Draw(key.Int(r).Of("away"), client, 3, 1500*time.Millisecond), patterns.Beginning(r)+time.Second)...)
		}
		return ops
	}
	s.Story = patterns.EachRound(patterns.FallsBehind)
	s.Fix = func(p *scenarios.Plan) { p.Knobs.SendChunk = max(p.Knobs.SendChunk, 1) } // or a history is one segment, which arrives whole
	return s
}

// Recovery is an ensemble that takes snapshots all the time, and loses power or is failed by
// its disks in the middle of a write, and again when it has just started and repairs what the
// last time has left.
func Recovery() *scenarios.Scenario {
	s := scenarios.Wire()
	s.Name, s.Summary = "recovery", "three servers that take many snapshots, and crash while they write, and again while they recover"
	s.FoldedInto = "api-wire"
	s.Faults.Max, s.Modes = 2, false
	s.Ops = func(key rng.Key, client int) []workloads.Op { return raw.Draw(key, client, 25, s.Duration) }
	s.Story = patterns.EachRound(roundsOf(s).CrashInRecovery())
	s.Fix = func(p *scenarios.Plan) { p.Knobs.SnapshotEvery = int(p.Noise.First().Of("snapshots").Between(2, 12)) }
	return s
}

// Sessions is clients that move from server to server, close their sessions, leave them to
// expire, and ask for them with a wrong password, while what they have asked of the last server
// is still on its way, and servers disagree about how much time has passed. In each round one client
// is silent for about as long as its session lasts.
func Sessions() *scenarios.Scenario {
	s := scenarios.Wire()
	s.Name, s.Summary = "sessions", "three slow servers, and raw clients whose sessions constantly move, close and expire"
	s.FoldedInto = "api-wire"
	s.Faults.Max = 3
	s.Ops = func(key rng.Key, client int) []workloads.Op { return raw.DrawRestless(key, client, 40, s.Duration) }
	s.Story = patterns.EachRound(roundsOf(s).SilentClient())
	return s
}

// ReadOnly is an ensemble that is without a quorum for most of each round. What is left of it lets
// clients read, under sessions of its own, and must send them away and forget them when there
// is a leader again.
func ReadOnly() *scenarios.Scenario {
	s := scenarios.Wire()
	s.Name, s.Summary = "read-only", "three servers that repeatedly lose their quorum, and serve raw clients in read-only mode"
	s.FoldedInto = "api-wire"
	s.Faults.Max = 2
	s.Ops = func(key rng.Key, client int) []workloads.Op { return raw.Draw(key, client, 30, s.Duration) }
	s.Story = patterns.EachRound(patterns.QuorumLost)
	s.Fix = func(p *scenarios.Plan) { p.Modes.ReadOnly = true }
	return s
}

// Overloads are the scenarios in which many clients do the same at one instant, to servers that are too
// slow for it. Answers may come late then, and not wrong; and the service must come out of it by itself.
func Overloads() []*scenarios.Scenario {
	return []*scenarios.Scenario{ReconnectStorm(), WatchHerd(), RetryStorm()}
}

// crowd is how many clients they have.
const crowd = 16

// ReconnectStorm is a crowd that loses its connections in each round, and comes back at once,
// each client with its session, its credentials and its watches. Who is not answered in time
// tries the next server, and adds to what that one has to do.
func ReconnectStorm() *scenarios.Scenario {
	s := crowded(scenarios.Wire(), "reconnect-storm", "sixteen raw clients that lose their connections together, and come back to three slow servers")
	s.Ops = func(key rng.Key, client int) []workloads.Op { return raw.Draw(key, client, 8, s.Duration) }
	s.Story = patterns.EachRound(func(k rng.Key, at time.Duration) []fault.Clause {
		return []fault.Clause{patterns.Overloaded(k, at), {Kind: rng.Pick(k.Of("kind"), fault.Restart, fault.Reset), Who: fault.Majority(), At: clock.Span(at)}}
	})
	return s
}

// WatchHerd is a crowd that watches one node. Each change wakes all of them, and they read and
// watch again while the next changes are made: every one must be told once, and in order.
func WatchHerd() *scenarios.Scenario {
	s := crowded(scenarios.Wire(), "watch-herd", "fifteen raw clients that watch a node while another client changes it, on three slow servers")
	s.Ops = func(key rng.Key, client int) []workloads.Op { return raw.DrawHerd(key, client, 10, s.Duration) }
	s.Story = patterns.EachRound(func(k rng.Key, at time.Duration) []fault.Clause { return []fault.Clause{patterns.Overloaded(k, at)} })
	return s
}

// RetryStorm is a crowd whose library asks again for whatever was not answered. The leader
// goes while requests pile up, so that the next one gets them all once more: what a call says of
// its outcome must still be true.
func RetryStorm() *scenarios.Scenario {
	s := crowded(scenarios.Calls(), "retry-storm", "sixteen programs whose library retries, on three slow servers that lose their leader")
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		return workloads.DrawCalls(key, client, 12, s.Duration-4*time.Second)
	}
	s.Story = patterns.EachRound(func(k rng.Key, at time.Duration) []fault.Clause {
		return []fault.Clause{patterns.Overloaded(k, at), patterns.Ends(k.Of("leader"), at+patterns.Millis(k.Of("when"), 200, 1500))}
	})
	s.Fix = func(p *scenarios.Plan) { p.Policy = "curator" }
	return s
}

func crowded(s *scenarios.Scenario, name, summary string) *scenarios.Scenario {
	s.Name, s.Summary = name, summary
	s.Clients, s.Faults.Clients, s.Faults.Max = crowd, crowd, 2
	return s
}

// Watches is programs that watch many nodes, at servers with a small jute.maxbuffer. In each round
// connections break, and what the clients have to set again is more than one packet may hold.
func Watches() *scenarios.Scenario {
	s := scenarios.Calls()
	s.Name, s.Summary = "watches", "three programs that have more watches than fit in a packet, and repeatedly lose their connections"
	s.FoldedInto = "api-client"
	s.Faults.Max = 2
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		return workloads.DrawWatching(key, client, 16, s.Duration-4*time.Second)
	}
	s.Story = patterns.EachRound(roundsOf(s).Flurry(3, fault.Reset, fault.Restart, fault.Kill, fault.HalfOpen))
	s.Fix = func(p *scenarios.Plan) { p.Knobs.MaxFrame = scenarios.LeastFrame }
	return s
}

// Quotas is Wire with hard limits, which are set, changed and deleted while clients write up to them. A
// leader counts what is proposed, and every server what it applies, also behind a snapshot or a sync:
// all must come to the same.
func Quotas() *scenarios.Scenario {
	s := scenarios.Wire()
	s.Name, s.Summary = "quotas", "three servers that enforce quotas, and raw clients that set them and write up to them, under every fault"
	s.FoldedInto = "api-wire"
	s.Modes, s.Service = false, scenarios.RawZooKeeper(func(c *node.Config) { c.EnforceQuota = true })
	s.Ops = func(key rng.Key, client int) []workloads.Op { return raw.DrawQuotas(key, client, 30, s.Duration) }
	s.Checkers = append(scenarios.ServerCheckers(), checkers.Replies(model.Config{ExtendedTypes: true, EnforceQuota: true}, scenarios.ClientAddress))
	return s
}

// Deposed is a leader that is cut off from the other servers and not from its clients, and whose clock
// lags: it believes that it leads long after the others have chosen another. Nothing but progress
// may rest on clocks, so it must commit nothing and vouch for nothing meanwhile.
func Deposed() *scenarios.Scenario {
	s := scenarios.Wire()
	s.Name, s.Summary = "deposed", "three servers whose leader is replaced without noticing, and keeps answering raw clients"
	s.FoldedInto = "api-wire"
	s.Faults.Max = 2
	s.Ops = func(key rng.Key, client int) []workloads.Op { return raw.DrawRestless(key, client, 30, s.Duration) }
	s.Story = patterns.EachRound(roundsOf(s).DeposedLeader)
	return s
}

// Outages is a room whose power does not come back at the first try. All machines fail, and again
// each time that they have come as far with their start, and in the end the switch of one is slow to come up: so what it
// has promised or logged the next quorum may never have heard of.
func Outages() *scenarios.Scenario {
	s := scenarios.Servers()
	s.Name, s.Summary = "outages", "three servers that lose power together, several times in a row, and come back at different times"
	s.FoldedInto = "replication"
	s.Faults.Max, s.MinOps = 1, 6
	s.Ops = patterns.Bursts
	s.Story = patterns.EachRound(patterns.PowerCuts)
	return s
}

// RollingRestart is an ensemble whose members are changed without a reconfig: the operator has written an observer
// that is yet to come into the file of each server, and starts one after the other again. Meanwhile they
// disagree about who belongs to them, and bring each other up to date.
func RollingRestart() *scenarios.Scenario {
	s := scenarios.Wire()
	s.Name, s.Summary = "rolling-restart", "three servers that restart one by one with a new configuration, and raw clients that read it"
	s.FoldedInto = "api-wire"
	s.Faults.Max, s.Modes = 2, false
	s.Service = scenarios.RawZooKeeper(simserver.GrowWithRestarts)
	s.Ops = func(key rng.Key, client int) []workloads.Op { return raw.DrawMembers(key, client, 30, s.Duration) }
	s.Story = func(key rng.Key) (all []fault.Clause) {
		for r := range uint64(patterns.Rounds) {
			who := fault.Server(int(1 + (key.Of("first").Below(3)+r)%3))
			all = append(all, fault.Clause{Kind: fault.Kill, Who: who, At: clock.Span(patterns.Beginning(r)), For: clock.Span(patterns.Millis(key.Int(r), 100, 4000))})
		}
		return all
	}
	file := func(servers, start int) string {
		return simserver.Edited(scenarios.Members(scenarios.World{Servers: make([]string, servers)}), start).Lines()
	}
	s.Checkers = append(scenarios.ServerCheckers(), checkers.Replies(model.Config{ExtendedTypes: true, File: file}, scenarios.ClientAddress))
	return s
}

// roundsOf returns the rounds of faults for the ensemble of a scenario.
func roundsOf(s *scenarios.Scenario) patterns.Ensemble {
	return patterns.Ensemble{Servers: &s.Servers, Session: &s.Session}
}

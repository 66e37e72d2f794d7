package scenarios

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// fewVoters is the smallest ensemble that survives a failure.
const fewVoters = 3

// ServerCheckers check the servers.
func ServerCheckers() []checkers.Checker {
	return []checkers.Checker{checkers.Agreement(), checkers.Durability(), checkers.Liveness(runchecks.ProbeClient)}
}

// lockCheckers check the servers, and what a lock on it promises.
func lockCheckers() []checkers.Checker {
	return append(ServerCheckers(), checkers.Effects(), checkers.FencedEffects(), checkers.Belief(), checkers.Phantom(), checkers.Orphan(), checkers.Lock())
}

// Servers is three servers and three built-in writers, under every fault.
func Servers() *Scenario { return Ensemble("servers", 3, 0) }

// Ensemble is voters, observers and three built-in writers, under every fault.
func Ensemble(name string, voters, observers int) *Scenario {
	who := amount(voters, "server")
	if observers > 0 {
		who += " and " + amount(observers, "observer")
	}
	s := &Scenario{
		Name:    name,
		Summary: who + ", three built-in clients that write, every fault in the fault model",
		Servers: voters + observers, Observers: observers, Clients: 3,
		Duration: 20 * time.Second, Settle: 12 * time.Second, Session: 4 * time.Second,
		Knobs:    true,
		Checkers: ServerCheckers(),
		MinOps:   10,
	}
	s.Faults = fault.Menu{
		Servers: s.Servers, Clients: 3, Stages: patterns.Stages, Max: 8, From: 2 * time.Second, Until: 18 * time.Second, Session: s.Session,
		Kinds: everyKind(), Events: fault.EveryServerEvent(), Limits: []time.Duration{2 * Tick, SyncLimit * Tick, InitLimit * Tick},
	}
	if s.Servers == 1 {
		s.Faults.Kinds = slices.DeleteFunc(s.Faults.Kinds, needsCompany)
	}
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		return workloads.DrawWrites(key, client, 40, s.Duration)
	}
	return s
}

// needsCompany reports whether a fault is for servers that have others: a partition among
// servers, or a loss of what only others could give back.
func needsCompany(k fault.Kind) bool {
	return k == fault.Bridge || k == fault.Ring || k == fault.Wipe || k == fault.Rot
}

// amount says how many there are, in words.
func amount(n int, what string) string {
	words := []string{"no", "one", "two", "three", "four", "five"}
	if n != 1 {
		what += "s"
	}
	if n < len(words) {
		return words[n] + " " + what
	}
	return fmt.Sprint(n, " ", what)
}

// everyKind is the whole menu: this service must survive all of it.
func everyKind() (kinds []fault.Kind) {
	for _, i := range fault.General() {
		kinds = append(kinds, i.Kind)
	}
	return kinds
}

// Guests is a world of servers and guests that all run one program.
func Guests(name string, servers, clients int, session, duration time.Duration, program Program) *Scenario {
	menu := ensembleMenu(servers, clients, session, duration)
	return &Scenario{
		Name: name, Summary: "unmodified Go clients under faults of servers, network and disks",
		Servers: servers, Clients: clients,
		Duration: duration, Settle: 10 * time.Second, Session: session,
		Guest:    program,
		Checkers: lockCheckers(),
		MinOps:   1, Partial: true, unknownGuests: true,
		Faults: menu, usualUntil: menu.Until,
	}
}

// ensembleMenu is the fault set of an ensemble whose clients are guests.
func ensembleMenu(servers, clients int, session, duration time.Duration) fault.Menu {
	return fault.Menu{
		Servers: servers, Clients: clients, Stages: patterns.Stages, Max: 6, From: duration / 20, Until: duration * 2 / 3, Session: session, Acquires: true, Guests: true,
		Kinds: []fault.Kind{fault.Kill, fault.PowerLoss, fault.Pause, fault.Isolate, fault.Cut, fault.OneWay, fault.SlowLink, fault.Reset, fault.SlowDisk},
	}
}

// Lock is three servers and three guests that take turns under a lock.
func Lock(program Program) *Scenario {
	s := Guests("lock", 3, 3, 4*time.Second, 20*time.Second, program)
	s.Summary = "three servers, three clients on unmodified github.com/go-zookeeper/zk v1.0.4: its Lock guards two external counters, named fenced (checks fencing tokens) and plain (does not)"
	s.MinOps, s.Partial, s.unknownGuests = 20, false, false
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		return workloads.DrawLocks(key, client, 15, s.Duration)
	}
	return s
}

// This does not compile unless the patterns are timed for the servers' settings.
var _ = [1]bool{}[patterns.PeerTimeout-SyncLimit*Tick]

// ForPatterns describes the plan to the patterns that draw a scenario's Troubles.
func (p *Plan) ForPatterns() patterns.Plan {
	return patterns.Plan{
		Servers: p.Servers, Observers: p.Observers, Spares: p.Spares, ClientsStart: clock.Span(resolved.WarmUp), Duration: p.Duration, Session: p.Session,
		ReadOnly: p.Modes.ReadOnly, Upgrade: p.Modes.ZooKeeper != "", Ops: p.Ops,
	}
}

// drawWith makes a pattern the troubles of a scenario.
func drawWith(draw func(rng.Key, patterns.Plan, []fault.Clause) []fault.Clause) func(rng.Key, *Plan, []fault.Clause) []fault.Clause {
	return func(key rng.Key, p *Plan, usual []fault.Clause) []fault.Clause {
		return draw(key, p.ForPatterns(), usual)
	}
}

// Calls is three servers and three clients whose programs make all kinds of calls, by the
// policy of one library or another. What a client says of its writes is compared with what the
// servers have applied.
func Calls() *Scenario {
	s := Servers()
	s.Name = "calls"
	s.Summary = "three servers, three programs on built-in clients with different libraries' retry policies: each call's reported outcome is checked, under every fault"
	s.Program, s.Policies = workloads.Calls(), client.Policies()
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		return workloads.DrawCalls(key, client, 60, s.Duration-4*time.Second) // clocks that a fault has held up come later to its end
	}
	s.Checkers = append(ServerCheckers(), checkers.Calls())
	return s
}

// API is a scenario whose workloads use everything that a client or a family of recipes offers. Each plan draws its session
// timeout, and one kind of trouble: see patterns.AtOperations. Up to five clients take part, and faults select the first three.
func API(name, summary string, all ...Workload) *Scenario {
	s := Servers()
	s.Name, s.Summary, s.Workloads, s.Ops = name, summary, all, nil
	s.Clients, s.Checkers, s.MinOps, s.Partial = 5, nil, 5, true
	s.Outside, s.OldNodes, s.Faults.Acquires, s.detailed = true, true, true, true
	s.Policies, s.DrawSettings, s.Troubles = client.Policies(), drawSession, drawWith(patterns.AtOperations)
	s.Program = s.forPlan(&Plan{Workload: all[0].Name, Party: all[0].Parties}).Program // plans replace it
	return s
}

// drawSession halves the session timeout in half of the plans, so that more sessions expire.
func drawSession(_ *Scenario, key rng.Key, p *Plan) {
	if half := p.Session / 2; key.Of("session").Chance(1, 2) && half >= clock.Span(2*minSession) {
		p.Session = half
	}
}

// FitOneServer removes what needs a second server.
func (p *Plan) FitOneServer() {
	p.Faults = slices.DeleteFunc(p.Faults, func(c fault.Clause) bool { return needsCompany(c.Kind) || p.validateFault(c) != nil })
	for i := range p.Ops {
		if p.Ops[i].Do == "resend" { // checkers tell the two requests apart by their servers
			p.Ops[i].Do = "send"
		}
	}
}

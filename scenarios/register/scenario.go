package register

import (
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// Service describes the register to the simulator.
func Service() *scenarios.Service {
	return &scenarios.Service{
		Name: "register", Roles: []scenarios.Role{{Name: "replica", Count: 3}},
		Server: bootServer, Client: bootClient, Probe: probe,
		Operations: []scenarios.Operation{{Name: "get"}, {Name: "set", Validate: func(op workloads.Op) error {
			_, err := number(op)
			return err
		}}},
		Checkers: []checkers.Checker{linearizable{}, progress{}},
		Survives: fault.NoDamage,
		Bugs:     []string{AckBeforeSync, DeposedServes, Forgets}, Canary: Forgets,
	}
}

// Scenario puts three servers and three clients into a world, and everything that goes
// wrong there with them.
func Scenario() *scenarios.Scenario {
	const duration, session = 5 * time.Second, 1 * time.Second
	service := Service()
	return &scenarios.Scenario{
		Name:    "register",
		Summary: "scenarios/register: a primary-backup register, as an example of a custom service",
		Servers: 3, Clients: 3, Duration: duration, Settle: 4 * time.Second, Session: session, MinOps: 5, Knobs: true,
		Service: service, Checkers: service.Checkers,
		Faults: fault.Menu{
			Servers: 3, Clients: 3, Max: 6, From: 500 * time.Millisecond, Until: 4 * time.Second, Session: session,
			Events: append(fault.MachineEvents(), fault.OnEstablished),
			Kinds:  []fault.Kind{fault.Kill, fault.PowerLoss, fault.Pause, fault.Isolate, fault.OneWay, fault.SlowLink, fault.Reset, fault.SlowDisk},
		},
		Ops: drawOps,
	}
}

// drawOps draws what a client does: half of it writes, each another number.
func drawOps(key scenarios.Key, client int) []workloads.Op {
	ops := make([]workloads.Op, 30)
	for i := range ops {
		k := key.Int(uint64(i))
		ops[i] = workloads.Op{Client: client, Do: "get", At: clock.Span(time.Duration(500+130*i+int(k.Of("at").Below(130))) * time.Millisecond)}
		if k.Of("write").Chance(1, 2) {
			ops[i].Do, ops[i].Args = "set", history.JSON(strconv.Itoa(100*client+i))
		}
	}
	return ops
}

// bootServer says what the world gives a server: what it stands on, and a way to tell who
// leads, so that faults can be aimed at the leader.
func bootServer(w scenarios.World, id int) sim.Boot {
	return func(env sim.Env, now clock.Now) (sim.Server, error) {
		leads := func(view int64) { env.Leads(uint64(view)) }
		return Boot(Config{
			ID: int64(id), Servers: w.Servers, Net: env.Net, Disk: env.Disk, Alarm: env.Alarm,
			Halt: env.Halted, Leads: leads, Bug: w.Has,
		}, now)
	}
}

func bootClient(w scenarios.World, id int, ops []workloads.Op) sim.Boot {
	agenda := workloads.NewAgenda(ops)
	return func(env sim.Env, now clock.Now) (sim.Server, error) {
		c := &Client{id: id, servers: w.Servers, net: env.Net, alarm: env.Alarm, log: w.Log, agenda: agenda, server: id}
		c.Wake(now)
		return c, nil
	}
}

// probe writes when all faults are over.
func probe(from clock.Instant, settle time.Duration) (ops []workloads.Op) {
	for i := range 5 {
		ops = append(ops, workloads.Op{Do: "set", Args: history.JSON(strconv.Itoa(i + 1)), At: clock.Span(from.Add(time.Duration(i) * settle / 6))})
	}
	return ops
}

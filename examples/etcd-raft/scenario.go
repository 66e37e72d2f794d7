package etcdraft

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/register"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Scenario is that of scenarios/register with these servers, and with disks that fail.
func Scenario(m Misuse) *scenarios.Scenario {
	s := register.Scenario()
	s.Name, s.Summary = "etcd-raft", "a register that go.etcd.io/raft/v3 replicates"
	s.Faults.Kinds = append(s.Faults.Kinds, fault.FailSync, fault.FailWrite)
	s.Service.Name, s.Service.Bugs, s.Service.Canary = "etcd-raft", nil, ""
	s.Service.Server = func(w scenarios.World, id int) sim.Boot {
		return func(env sim.Env, now clock.Now) (sim.Server, error) {
			return Boot(Config{ID: uint64(id), Servers: w.Servers, Net: env.Net, Disk: env.Disk, Alarm: env.Alarm, Halt: env.Halted, Leads: env.Leads, Misuse: m}, now)
		}
	}
	return s
}

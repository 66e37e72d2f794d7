package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/node/sasl"
	"github.com/zoobreak/zoobreak/scenarios/internal/simserver"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
	raw "github.com/zoobreak/zoobreak/workloads/wire"
)

// Wire is three servers and three raw clients that use all of the protocol, under every
// fault. Every packet that they get is judged against the reference model.
func Wire() *Scenario {
	s := Servers()
	s.Name = "wire"
	s.Summary = "three servers, three raw clients that use all of the protocol: every reply, Stat and event is checked against the reference model, under every fault"
	s.Service = RawZooKeeper()
	s.Modes = true
	s.Ops = func(key rng.Key, client int) []workloads.Op { return raw.Draw(key, client, 120, s.Duration) }
	s.Checkers = append(ServerCheckers(), checkers.Replies(RawModel(), ClientAddress))
	return s
}

// RawZooKeeper is the replicated service of this project, with TTL nodes, used by raw
// clients. Its servers may have further settings.
func RawZooKeeper(settings ...func(*node.Config)) *Service {
	s := ZooKeeper()
	s.Raw, s.ClientMarks, s.hasAllModes = true, nil, true
	s.Marks = append(s.Marks, node.ModeMarks()...)
	s.Server = func(w World, id int) sim.Boot {
		return bootServerWith(w, id, func(c *node.Config) {
			c.ExtendedTypes, c.ContainerCheck = true, rawSweep
			c.ReadOnly, c.LocalSessions, c.UpgradeSessions = w.Modes.ReadOnly, w.Modes.LocalSessions, w.Modes.UpgradeSessions
			c.SkipACL, c.NeverUsed = w.Modes.SkipACL, time.Duration(w.knobs.NeverUsed)
			if w.ContainerCheck != 0 && w.sweepsByKnob {
				c.ContainerCheck = w.ContainerCheck
			}
			if w.Modes.Identities {
				c.SASL, c.X509, c.SASLUsers, c.SASLSuperUser = true, true, sasl.NewUsers(workloads.SASLUsers()), workloads.SASLSuperUser
			}
			switch c.EnforceQuota = w.Modes.Quotas; {
			case w.Modes.Reconfig:
				simserver.AllowReconfig(c)
			case w.Modes.Growing:
				simserver.GrowWithRestarts(c)
			}
			for _, set := range settings {
				set(c)
			}
		})
	}
	s.Client, s.Probe = bootRaw, probeRaw
	s.CrossChecks = func(in *Scenario, p *Plan) CrossChecks {
		cross := crossCheckZooKeeper(in, p)
		if !p.Beyond && p.Knobs.hindrance() == "" {
			sweep := max(rawSweep, time.Duration(p.Knobs.ContainerCheck))
			cross.Checkers = append(cross.Checkers, checkers.Containers(p.model(), ClientAddress, sweep), checkers.Freshness(ClientAddress, rawLag(in, p)))
		}
		return cross
	}
	return s
}

// rawLag bounds how stale the read of a raw client may be. Unlike a library, that client never leaves a slow server,
// so the duration of every fault that can delay a server or its timeouts is added.
func rawLag(s *Scenario, p *Plan) time.Duration {
	lag := SyncLimit*Tick + max(s.Session, p.Bounds().Session)
	for _, f := range p.Faults {
		if !slices.Contains([]fault.Kind{fault.Cut, fault.Isolate, fault.Kill, fault.PowerLoss, fault.Reset}, f.Kind) {
			lag += time.Duration(cmp.Or(f.For, p.Duration))
		}
	}
	return lag
}

// rawSweep is how often the servers of raw clients look for empty containers.
const rawSweep = 2 * time.Second

// ClientAddress is from where a client speaks.
func ClientAddress(client int) string {
	if client == runchecks.ProbeClient {
		return resolved.ProbeHost
	}
	return sim.ClientHost(client)
}

// certificateOf returns the subject of the certificate that the client at an address shows, if Modes.Identities is on.
func certificateOf(address string) string {
	if address == sim.ClientHost(1) {
		return ""
	}
	return "CN=" + address
}

// rawClient is a raw client as a process of the world; it has no use for its disk.
type rawClient struct{ *raw.Client }

// DiskDone implements sim.Server.
func (rawClient) DiskDone(clock.Now, disk.Done) {
	panic("scenarios: a raw client has submitted nothing to a disk")
}

func bootRaw(w World, client int, ops []workloads.Op) sim.Boot {
	script := raw.NewScript(ops)
	return func(env sim.Env, now clock.Now) (sim.Server, error) {
		cfg := raw.Config{Client: client, Servers: serverAddrs(w.Servers), Timeout: w.Session, Log: w.Log}
		cfg.ReadOnly = w.Modes.ReadOnly && client > 1 // some do not ask for it
		cfg.Return = w.Modes.LocalSessions            // where they would come back to nothing elsewhere
		cfg.Granted = w.MaxSessions != nil
		return rawClient{raw.New(cfg, script, env.Net, env.Alarm, now)}, nil
	}
}

// probeRaw is probeWrites in raw operations.
func probeRaw(from clock.Instant, settle time.Duration) (ops []workloads.Op) {
	for i, op := range probeWrites(from, settle) {
		op.Do, op.Send = "send", []workloads.Send{{Op: wire.OpCreate.String(), Path: wire.Path(fmt.Sprintf("/probe-%d", i))}}
		op.Path = ""
		ops = append(ops, op)
	}
	return ops
}

// Reconfig is three servers, two more that are no members to begin with, and three writers,
// which change the members all the time: every server joins, leaves, votes and observes,
// also the one that leads.
func Reconfig() *Scenario {
	s := Ensemble("reconfig", 5, 0)
	s.Spares, s.Service = 2, reconfigurable(ZooKeeper())
	s.Summary = "three servers, two that may join, three built-in clients that write and change the members, every fault in the fault model"
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		ops := workloads.DrawWrites(key, client, 40, s.Duration)
		ops = append(ops, workloads.DrawReconfigs(key.Of("reconfig"), client, s.Servers, 5, s.Duration)...)
		sorting.Stable(ops, func(a, b workloads.Op) int { return cmp.Compare(a.At, b.At) })
		return ops
	}
	return s
}

// reconfigurable makes the members of a service change: by anybody, or if its clients are raw,
// by who is above the ACLs.
func reconfigurable(s *Service) *Service {
	s.alwaysReconfigures = true
	s.Marks = append(s.Marks, node.ReconfigMarks()...)
	s.Server = func(w World, id int) sim.Boot {
		return bootServerWith(w, id, func(c *node.Config) {
			simserver.AllowReconfig(c)
			c.SkipACL = !s.Raw // writers have no credentials
		})
	}
	return s
}

// model returns the settings of the reference model for the servers of raw clients.
func (p *Plan) model() model.Config {
	cfg := RawModel()
	cfg.EnforceQuota, cfg.Version = p.Modes.Quotas, p.Modes.ZooKeeper
	cfg.SkipACL, cfg.NeverUsed = p.Modes.SkipACL, time.Duration(p.Knobs.NeverUsed)
	if p.Modes.Identities {
		cfg.SASLUsers, cfg.SASLSuperUser, cfg.Certificate = workloads.SASLUsers(), workloads.SASLSuperUser, certificateOf
	}
	switch {
	case p.Modes.Reconfig:
		cfg.SuperDigest, cfg.Reconfig, cfg.LeastVoters, cfg.Members = raw.SuperDigest, true, 1, simserver.MemberLines(p.Servers-p.Spares)
	case p.Modes.Growing:
		cfg.File = func(_, start int) string { return simserver.Edited(Members(p.world()), start).Lines() }
	}
	return cfg
}

// CheckReplies adds the reference model.
func CheckReplies(s *Scenario, p *Plan) {
	s.Checkers = append(s.Checkers, checkers.Replies(p.model(), ClientAddress))
}

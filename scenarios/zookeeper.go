package scenarios

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/invariants"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/native"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/history/tap"
	"github.com/zoobreak/zoobreak/internal/lib/invariant"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/host"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/txnlog"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/scenarios/internal/simserver"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// ZooKeeper is the replicated service of this project, used by writers of our own.
func ZooKeeper() *Service {
	s := &Service{
		Name: "ZooKeeper", Port: host.ClientPort, Decode: guest.DecodeZooKeeper, Survives: fault.WhileReplicated, CrossChecks: crossCheckZooKeeper,
		Server: bootServer, Client: bootWriter, Probe: probeWrites, Watch: watchInvariants,
		Marks: append(node.Marks(), txnlog.Marks()...), ClientMarks: native.Marks(), Canary: string(bugs.AckBeforeSync),
		hooks: zooKeeperHooks{},
	}
	for _, b := range bugs.All() {
		s.Bugs = append(s.Bugs, string(b.Bug))
	}
	return s
}

// likeZooKeeper returns the service with ZooKeeper's values where it has none.
func (s Service) likeZooKeeper() *Service {
	s.Port = cmp.Or(s.Port, ownService.Port)
	if s.Decode == nil {
		s.Decode = ownService.Decode
	}
	if s.CrossChecks == nil {
		s.CrossChecks = ownService.CrossChecks
	}
	s.hooks = ownService.hooks
	return &s
}

// ownService is made once, and never changed: Admit asks for it at each operation of a plan.
var ownService = ZooKeeper()

// maxFrame is the size of the largest request that a server accepts by default.
const maxFrame = wire.MaxFrame

// watchInvariants judges what the servers report while they run. Only voters are a quorum.
func watchInvariants(w World) Watcher {
	m := invariants.New(invariants.Majority(len(w.Servers) - w.Observers - w.Spares)).EpochsBegin(max(1, w.FirstCounter))
	if w.Modes.Standalone {
		return m.Standalone()
	}
	return m
}

// Tick is the unit of a service's times: the session of a built-in client lasts 2 to 20. SyncLimit is after how many a learner
// that does not hear of its leader gives it up. The session timeouts of plans lie well above two ticks.
const (
	Tick      = 500 * time.Millisecond
	SyncLimit = 4
)

// InitLimit is how many ticks a learner has to join its leader.
const InitLimit = 10

const snapEvery = 60 // few, so that runs see snapshots

func serverConfig(w World, id node.ID) (node.Config, error) {
	set, err := bugs.Parse(w.Bugs...)
	c := node.Config{
		ID: id, Tick: Tick, InitLimit: InitLimit, SyncLimit: SyncLimit, SnapEvery: snapEvery, CommitLog: w.CommitLog,
		FirstCounter: w.FirstCounter, FirstSequence: w.FirstSequence, FirstVersion: w.FirstVersion,
		ContainerCheck: w.ContainerCheck, SendChunk: w.SendChunk, SendAhead: w.SendAhead, MaxFrame: w.MaxFrame, Version: w.Modes.ZooKeeper,
		MinSession: cmp.Or(time.Duration(w.knobs.MinSession), minSession), MaxSession: cmp.Or(w.longestSession, usualLongest),
		Bugs: set.Noting(w.Asked), Marks: w.Marks, ReportChanges: w.Guests,
		SnapBytes: w.knobs.SnapshotBytes, Standalone: w.Modes.Standalone, ExtendedTypes: w.hasTTLNodes,
	}
	if int(id) <= len(w.MaxSessions) {
		c.MaxSession = time.Duration(w.MaxSessions[id-1])
	}
	c.MaxSession = max(c.MaxSession, c.MinSession)
	if m := w.Modes; w.hasGuestModes {
		c.ReadOnly, c.LocalSessions, c.UpgradeSessions = m.ReadOnly, m.LocalSessions, m.UpgradeSessions
		c.SkipACL, c.EnforceQuota, c.NeverUsed = m.SkipACL, m.Quotas, time.Duration(w.knobs.NeverUsed)
		if m.ReadOnly || m.LocalSessions || m.Quotas || c.NeverUsed > 0 { // the scenario collects none of their marks
			c.Marks = nil
		}
	}
	if w.SnapshotEvery > 0 {
		c.SnapEvery = w.SnapshotEvery
	}
	if err == nil {
		c.Ensemble, err = quorum.New(0, Members(w))
	}
	return c, err
}

// Members are those that the servers begin with.
func Members(w World) (all []quorum.Member) {
	observers := len(w.Servers) - w.Observers
	for i, name := range w.Servers {
		m := quorum.Member{ID: node.ID(i + 1)}
		if w.hasCommands { // no client address, or Curator would replace the connect string that it was given
			m.Host, m.Quorum, m.Election = name, uint16(host.QuorumPort), uint16(host.ElectionPort)
		}
		if w.realTime { // a plain process must learn no simulated address, which may be a real host's
			m.Host, m.Quorum, m.Election = "127.0.0.1", m.Quorum+uint16(i), m.Election+uint16(i)
		}
		switch {
		case i >= observers:
			m.Role = quorum.Observer
		case i >= observers-w.Spares:
			continue
		}
		all = append(all, m)
	}
	return all
}

func bootServer(w World, id int) sim.Boot { return bootServerWith(w, id, func(*node.Config) {}) }

// bootServerWith lets settings be changed.
func bootServerWith(w World, id int, set func(*node.Config)) sim.Boot {
	lives := uint16(0)
	return func(env sim.Env, now clock.Now) (sim.Server, error) {
		peers := map[node.ID]host.Peer{}
		for i, name := range w.Servers {
			peers[node.ID(i+1)] = host.At(name)
		}
		cfg, err := serverConfig(w, node.ID(id))
		if err != nil {
			return nil, err
		}
		cfg.Life = lives * simserver.LifeStep
		lives++
		set(&cfg)
		machine := host.Env{Net: env.Net, Disk: env.Disk, Log: w.initial.Files(), Alarm: env.Alarm, Peers: peers, Evidence: env.Evidence, Halted: env.Halted}
		machine.Outstanding, machine.Log.RollBytes = w.knobs.Outstanding, cmp.Or(int64(w.knobs.RollBytes), machine.Log.RollBytes)
		if w.audits != nil {
			return simserver.BootAudited(w.audits, cfg, machine, now)
		}
		if w.answersWords {
			return simserver.BootWithWords(cfg, machine, now, w.shortConf)
		}
		return simserver.Boot(cfg, machine, now)
	}
}

// writer is a native client as a process of the world; it has no use for its disk.
type writer struct{ *workloads.Writer }

// DiskDone implements sim.Server.
func (writer) DiskDone(clock.Now, disk.Done) {
	panic("scenarios: a writer has submitted nothing to a disk")
}

func bootWriter(w World, id int, ops []workloads.Op) sim.Boot {
	agenda := workloads.NewAgenda(ops)
	return func(env sim.Env, now clock.Now) (sim.Server, error) {
		cfg := native.Config{
			Servers: serverAddrs(w.Servers), First: id, Timeout: w.Session, Policy: client.GoZK,
			Tap:      func() native.Tap { return tap.New(w.Log, id) },
			Violated: func(what string) { invariant.That(false, "servers speak the protocol: %s", what) },
		}
		if id != runchecks.ProbeClient { // no fault selects the probe: it has no rare branches to reach
			cfg.Marks = w.Marks
		}
		return writer{workloads.NewWriter(agenda, cfg, env.Net, env.Alarm, now)}, nil
	}
}

func serverAddrs(servers []string) (addrs []net.Addr) {
	for _, name := range servers {
		addrs = append(addrs, net.MakeAddr(name, host.ClientPort))
	}
	return addrs
}

// probeWrites creates a few nodes, spread over most of the time.
func probeWrites(from clock.Instant, settle time.Duration) (ops []workloads.Op) {
	for i := range 5 {
		ops = append(ops, workloads.Op{
			Client: runchecks.ProbeClient, At: clock.Span(from.Add(time.Duration(i) * settle / 6)),
			Do: "create", Path: wire.Path(fmt.Sprintf("/probe-%d", i)),
		})
	}
	return ops
}

// audits is what a run checks inside the built-in servers.
type audits = simserver.Audits

// zooKeeperHooks implements serviceHooks.
type zooKeeperHooks struct{}

// prepare turns the audits on for the general scenarios. Disks cost more, and are left to those that are about the servers.
func (zooKeeperHooks) prepare(b *binding, w runner.Access, about *World) runner.Hooks {
	s, p := b.scenario, b.plan
	run := simserver.Run{
		World: w.World, Check: w.Check, MustJoin: len(p.Bugs) == 0 && len(p.Lasting) == 0 && !p.Beyond,
		HalfOpen: slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return c.Kind == fault.HalfOpen }),
	}
	if len(s.Workloads) == 0 {
		return run
	}
	a := &audits{
		Log: w.World.Log, Key: p.Noise.First().Of("audit"), Servers: p.Servers, Spares: p.Spares > 0, Turns: p.Knobs.Turns,
		Disks: s.Program == nil && !p.Beyond && !slices.ContainsFunc(p.Faults, losesData),
	}
	if p.Knobs.IllegalOneIn != 0 {
		a.Illegal = &simserver.IllegalMessages{Key: p.Noise.First().Of("illegal messages"), OneIn: uint64(p.Knobs.IllegalOneIn)}
	}
	if p.Modes.Identities {
		a.Certificate = certificateOf
	}
	about.audits, run.Audits = a, a
	return run
}

// programs returns what the built-in clients run, or nil if they are the service's own.
func (b *binding) programs(w World) *runner.Programs {
	s := b.scenario
	if s.Program == nil {
		return nil
	}
	return &runner.Programs{
		Program: s.Program, Policy: b.plan.Policy, Servers: serverAddrs(w.Servers), Session: w.Session, Marks: w.Marks,
		WatchBytes: func() int { return watchBytes(w) }, Detailed: s.detailed, Frames: s.RecordsFrames, ReadOnly: w.Modes.ReadOnly,
	}
}

// watchBytes is how much of its watches a client sets again in one packet.
func watchBytes(w World) int {
	if w.MaxFrame > 0 && w.Has(string(bugs.WatchesInOnePacket)) {
		// Z63: (1) a connection breaks; (2) the next server refuses the packet, and ends the connection;
		// (3) each handshake keeps the session alive, so that this goes on for ever.
		return math.MaxInt
	}
	return w.MaxFrame / 2
}

// programMarks are the rare branches that only programs reach in the built-in client.
func programMarks() []*invariant.Mark { return native.ProgramMarks() }

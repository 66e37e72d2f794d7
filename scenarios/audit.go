package scenarios

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/invariants"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/invariant"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/node/host"
	"github.com/zoobreak/zoobreak/node/quorum"
)

// audits says what a run checks inside the built-in servers, where no history shows it. A failed audit is a failed
// assertion. Audits cause no event, so they change no digest.
type audits struct {
	memory bool // see node.Node.Audit
	disks  bool // see audit_disk.go
}

// auditsFor audits the scenarios that cover the API. Disks cost more, and are left to those that are about the servers.
func (s *Scenario) auditsFor(p *Plan) audits {
	on := len(s.Workloads) > 0
	return audits{memory: on, disks: on && s.Program == nil && !p.Beyond && !slices.ContainsFunc(p.Faults, losesData)}
}

// auditGap is how many events a server handles between two audits, unless its role or configuration changes.
const auditGap = 96

// audited is a server that is audited between events.
type audited struct {
	server
	world  World
	id     int
	disk   disk.Reader
	due    int  // events until the next audit
	halted bool // its state is void
	// What the server has reported of its configuration: to the checkers, and to its host.
	members    *history.Hosts
	configured *quorum.Config
}

// bootAudited is host.Boot with audits.
func bootAudited(w World, cfg node.Config, env host.Env, now clock.Now) (*audited, error) {
	a := &audited{world: w, id: int(cfg.ID), disk: env.Disk}
	evidence, halted := env.Evidence, env.Halted
	env.Evidence = func(f history.Fact) { a.see(&f); evidence(f) }
	env.Halted = func(why string) { a.halted = true; halted(why) }
	env.Configured = a.auditQuorums
	if w.Spares > 0 { // like a real server, it knows only where its members are
		env.Place = func(m quorum.Member) host.Peer { return env.Peers[m.ID] }
	}
	if w.audits.disks {
		env.Found = a.auditStart
	}
	h, err := host.Boot(cfg, env, now)
	if a.server = (server{h, env.Net}); err == nil {
		a.step()
	}
	return a, err
}

func (a *audited) see(f *history.Fact) {
	switch f.Kind {
	case history.Configured:
		a.members, a.due = f.Hosts, 0
	case history.Role, history.Restored, history.Established, history.Synced, history.Adopted, history.Reconfiguring, history.SessionClosed, history.CutOff:
		a.due = 0
	}
}

// NetEvent implements sim.Server.
func (a *audited) NetEvent(now clock.Now, ev net.Event) {
	if ev.Kind == net.Accepted && ev.Port == host.ClientPort && a.world.Modes.Identities {
		address, _, _ := ev.Peer.Split()
		ev.Subject = certificateOf(address)
	}
	a.server.NetEvent(now, ev)
	a.step()
}

// DiskDone implements sim.Server.
func (a *audited) DiskDone(now clock.Now, d disk.Done) {
	a.server.DiskDone(now, d)
	a.step()
}

// Wake implements sim.Server.
func (a *audited) Wake(now clock.Now) {
	a.server.Wake(now)
	a.step()
}

func (a *audited) step() {
	if a.due--; a.due > 0 || a.halted {
		return
	}
	a.due = auditGap
	a.Node().Audit()
	if a.members != nil {
		invariant.That(a.configured != nil && slices.Equal(a.configured.Members(), a.Node().Members()), "a server tells its host which configuration is in force")
	}
}

// auditQuorums compares a configuration that comes into force with the checkers' definition, on every set of servers.
// Faults alone would seldom show a quorum that is too large.
func (a *audited) auditQuorums(c *quorum.Config) {
	if a.configured = c; a.members == nil {
		return
	}
	isQuorum := invariants.QuorumOf(a.members)
	for set := range 1 << len(a.world.Servers) {
		has := func(id int) bool { return set>>(id-1)&1 == 1 }
		invariant.That(c.Quorum(func(id node.ID) bool { return has(int(id)) }) == isQuorum(has), "the quorums of a configuration are its weighted majorities")
	}
}

// auditServers audits each running server at the end of a run.
func (w *world) auditServers() {
	var all []node.Status
	for i, p := range w.Servers() {
		a, ok := p.Server().(*audited)
		if !ok || a.halted {
			continue
		}
		a.due = 0
		a.step()
		all = append(all, a.Node().Status())
		// One disk a run is enough, and the plan picks it.
		if key := w.plan.Noise.first().Of("audit"); w.about.audits.disks && key.Below(uint64(w.plan.Servers)) == uint64(i) {
			a.auditEnd(key)
		}
	}
	if len(all) == w.plan.Servers {
		auditStatus(all)
	}
}

// auditStatus checks what operators are shown of an ensemble in which every server serves in one epoch.
func auditStatus(all []node.Status) {
	leader := slices.IndexFunc(all, func(s node.Status) bool { return s.Role == node.Leading })
	if leader < 0 || slices.ContainsFunc(all, func(s node.Status) bool { return !s.Serving || s.Epoch != all[leader].Epoch }) {
		return
	}
	l, observers := all[leader], 0
	for _, s := range all {
		invariant.That(s.Leader == l.ID && !s.ReadOnly && s.Committed <= s.Logged && s.Logged <= l.Logged, "a server's status names its leader and its part of the log")
		if s.Role == node.Observing {
			observers++
		}
	}
	invariant.That(l.Learners == len(all)-1 && l.Synced == l.Learners && l.Observers == observers, "a leader's status counts its learners")
	sizes := l.Proposed
	invariant.That(l.Logged.Epoch() < l.Epoch || 0 < sizes.Min && sizes.Min <= sizes.Last && sizes.Last <= sizes.Max, "a leader's status has the sizes of its proposals")
}

// repeatOneIn is how many audited runs there are for each that is run twice. The plan's timing seed picks them.
const repeatOneIn = 32

// auditDeterminism runs some plans again. A change that only depends on the order of a map breaks no other rule.
func (w *world) auditDeterminism() error {
	if !w.about.audits.memory || w.bubble != nil || w.Kernel.Stopped() || w.plan.Noise[0].Key%repeatOneIn != 1 {
		return nil
	}
	if again, _ := Run(w.scenario, w.plan, Options{}); again.Digest != fmt.Sprintf("%016x", w.Kernel.Digest()) {
		return invariant.Violation{Sentence: "two runs of one plan have the same events"}
	}
	return nil
}

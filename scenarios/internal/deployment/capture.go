package deployment

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/net/capture"
	"github.com/zoobreak/zoobreak/net/pcapng"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// maxCapture bounds the traffic that a finding keeps, in bytes.
const maxCapture = 16 << 20

// beginCapture has the packets of guests recorded, which show their logins. They are also evidence if the run may become a finding
// of real processes, or its verdict depends on them.
func (d *Deployment) beginCapture() {
	recorder := &capture.Recorder{}
	if d.scenario.Secrets != nil {
		d.sent = recorder
		d.sim.Net.Capture(recorder)
	}
	if d.plan.Servers == 0 { // the pings of a test to its embedded server would fill the timeline
		return
	}
	if (d.options.History || d.readsReplies()) && d.scenario.Kinds.HasRealProcesses() {
		d.packets = recorder
		d.sim.Net.Capture(recorder)
	}
}

// Sent returns the payloads of the run: each datagram, and each direction of a connection as a whole.
func (d *Deployment) Sent() [][]byte {
	if d.sent == nil {
		return nil
	}
	return d.sent.View(nil).Streams()
}

// readsReplies reports whether the replies to commands and loads have a part in the verdict.
func (d *Deployment) readsReplies() bool {
	if config := d.scenario.System.ReadyWorkload(); config != nil {
		return config.Commands != nil && d.scenario.DrivenRole().Calls
	}
	return slices.ContainsFunc(d.scenario.Clients, func(p resolved.Process) bool { return p.Calls && p.Kind == resolved.RealProcess })
}

// Traffic returns the value of history.Log.Traffic.
func (d *Deployment) Traffic(log *history.Log, findings []outcome.Finding, m *secret.Mask) []byte {
	if d.packets == nil {
		return nil
	}
	c := d.packets.Capture(d.capturedHosts())
	c.HideSecrets()
	if m != nil {
		c.Mask(m.Bytes)
	}
	c.Cut(maxCapture, lastEvidence(log, findings))
	return pcapng.Encode(c)
}

func (d *Deployment) capturedHosts() []capture.Host {
	all := slices.Concat(d.hosts, d.goClientHosts())
	if d.scenario.Probe.Kind == resolved.InProcess {
		all = append(all, capture.Host{Addr: netip.MustParseAddr(resolved.ProbeHost), Name: "probe"})
	}
	secrets := slices.ContainsFunc(all, func(h capture.Host) bool { return h.Secret })
	for i := range all {
		if all[i].Process == 0 { // steps run there with the environments of roles
			all[i].Secret = secrets
		}
	}
	for i, s := range d.scenario.Servers[:d.plan.Servers] {
		if s.Kind != resolved.RealProcess {
			all = append(all, capture.Host{Addr: netip.MustParseAddr(sim.ServerHost(i + 1)), Name: fmt.Sprint("server-", i+1), Process: history.ServerAsClient(i + 1)})
		}
	}
	return all
}

// mayKnowSecrets reports whether the role's program gets a secret that the user has kept out of the scenario.
func mayKnowSecrets(r resolved.Role, p *program.Program) bool {
	return p.Container.HasSecret() || r.Command != nil && slices.ContainsFunc(secret.FromEnvironment(r.Command.Env), secret.Value.IsOutsideSecret)
}

// hostNames returns the value of history.End.HostNames. The clients of ZooKeeper alone keep their letters.
func (d *Deployment) hostNames() map[int]string {
	if !d.scenario.Kinds.HasRealProcesses() || d.scenario.System == nil || !d.scenario.HasServingRole() {
		return nil
	}
	names := map[int]string{}
	for _, h := range slices.Concat(d.hosts, d.goClientHosts()) {
		if h.Process != 0 {
			names[h.Process] = h.Name
		}
	}
	return names
}

// lastEvidence returns the time of the last event that a finding cites, or clock.Never if none cites any.
func lastEvidence(log *history.Log, findings []outcome.Finding) (last clock.Instant) {
	cited := map[uint64]bool{}
	for _, f := range findings {
		for _, position := range f.Evidence {
			cited[position] = true
		}
	}
	for i := range log.Ops {
		if op := &log.Ops[i]; cited[op.Call] {
			last = max(last, op.CallAt, op.ReturnAt)
		}
	}
	for i := range log.Facts {
		if f := &log.Facts[i]; cited[f.Seq] {
			last = max(last, f.At)
		}
	}
	return cmp.Or(last, clock.Never)
}

// goClientHosts describes the clients that are Go functions, for captures and reports.
func (d *Deployment) goClientHosts() (all []capture.Host) {
	for i, c := range d.scenario.Clients {
		if c.Kind != resolved.InProcess {
			continue
		}
		host := capture.Host{Addr: netip.MustParseAddr(sim.ClientHost(i + 1)), Name: history.ClientName(i + 1), Process: i + 1}
		if c.Name != "" {
			host.Name = d.processName(c.Name, c.Instance)
		}
		all = append(all, host)
	}
	return all
}

package runner

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/host/trap/program"
	"github.com/zoobreak/zoobreak/internal/traffic/capture"
	"github.com/zoobreak/zoobreak/internal/traffic/pcapng"
	"github.com/zoobreak/zoobreak/sim"
)

// maxCapture bounds the traffic that a finding keeps, in bytes.
const maxCapture = 16 << 20

// beginCapture has the packets recorded if the run may become a finding of real processes, or its verdict depends on them.
func (w *world) beginCapture() {
	if (w.keepsHistory || w.readsReplies()) && slices.Contains(w.scenario.Kinds, RealProcess) {
		w.packets = &capture.Recorder{}
		w.Net.Capture(w.packets)
	}
}

// readsReplies reports whether the replies to commands and loads have a part in the verdict.
func (w *world) readsReplies() bool {
	if !w.scenario.Cluster || w.plan.Rules.RepliesAreUnread {
		return false
	}
	if config := w.scenario.System.ReadyWorkload(); config != nil {
		return config.Commands != nil
	}
	return slices.ContainsFunc(w.scenario.Clients, func(p Process) bool { return p.Kind == RealProcess })
}

// traffic returns the value of history.Log.Traffic.
func (w *world) traffic(log *history.Log, findings []outcome.Finding) []byte {
	if w.packets == nil {
		return nil
	}
	c := w.packets.Capture(w.capturedHosts())
	c.HideSecrets()
	if w.secrets != nil {
		c.Mask(w.secrets.Bytes)
	}
	c.Cut(maxCapture, lastEvidence(log, findings))
	return pcapng.Encode(c)
}

func (w *world) capturedHosts() []capture.Host {
	all := slices.Concat(w.commands().hosts, w.goClientHosts())
	if w.scenario.Probe.Kind == InProcess {
		all = append(all, capture.Host{Addr: netip.MustParseAddr(ProbeHost), Name: "probe"})
	}
	secrets := slices.ContainsFunc(all, func(h capture.Host) bool { return h.Secret })
	for i := range all {
		if all[i].Process == 0 { // steps run there with the environments of roles
			all[i].Secret = secrets
		}
	}
	for i, s := range w.scenario.Servers[:w.plan.Servers] {
		if s.Kind != RealProcess {
			all = append(all, capture.Host{Addr: netip.MustParseAddr(sim.ServerHost(i + 1)), Name: fmt.Sprint("server-", i+1), Process: history.ServerAsClient(i + 1)})
		}
	}
	return all
}

// mayKnowSecrets reports whether the role's program gets the value of one of the user's environment variables.
func (r Role) mayKnowSecrets(p *program.Program) bool {
	if p.Container != nil && p.Container.Secret {
		return true
	}
	return r.Command != nil && slices.ContainsFunc(p.Env, func(variable string) bool {
		name, value, _ := strings.Cut(variable, "=")
		return value != "" && slices.Contains(r.Command.Env, name)
	})
}

// hostNames returns the value of history.End.HostNames. The clients of ZooKeeper alone keep their letters.
func (w *world) hostNames() map[int]string {
	r, ok := w.runtimeOf(RealProcess).(*commandRuntime)
	if !ok || w.scenario.System == nil || !w.scenario.Cluster {
		return nil
	}
	names := map[int]string{}
	for _, h := range slices.Concat(r.hosts, w.goClientHosts()) {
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

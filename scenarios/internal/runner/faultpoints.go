package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/delays"
	"github.com/zoobreak/zoobreak/sim/host/machine/cpu"
)

// equip gives a guest the crash points and the processor of its machine, and the disk that its role asks for.
func (w *world) equip(spec *guest.Spec, role resolved.Role, m *sim.Machine) {
	awaitsPoint := func(c fault.Clause) bool { return c.AtCrashPoint() || c.On == fault.OnUnsynced }
	if w.options.CrashPoints || w.countsTriggers() || w.deployment.AwaitsReadiness() || slices.ContainsFunc(w.plan.Faults, awaitsPoint) {
		spec.Points, spec.SyncPointsFrom = w.sim.CrashPointsOf(m), w.firstSyncPoint()
	}
	if role.Kind.Controlled && !w.plan.Rules.GuestsAreNeverSlow {
		spec.CPU = cpu.New(w.sim.Kernel, m.Host.Name())
	}
	spec.Delays = w.addDelays(spec.Index)
	if role.Disk {
		spec.Disk = w.sim.AddGuestDisk(m, role.SyncCommitsName)
		spec.Disk.SetRules(w.plan.Rules)
		spec.Rules.EtcdSnapshotsUnsynced = w.plan.Rules.EtcdSnapshotsUnsynced
		if role.Command != nil && !w.plan.Rules.ZerosAnywhere && !w.plan.Rules.UnorderedAppends {
			spec.Disk.LimitZerosToTails()
		}
		if w.options.History {
			spec.Disk.KeepEvents()
		}
	}
}

// addDelays returns nil unless the plan has slow threads for the process.
func (w *world) addDelays(process int) *delays.Host {
	var faults []int
	for i, c := range w.plan.Faults {
		if delays.Names(c, process) {
			faults = append(faults, i)
		}
	}
	if faults == nil {
		return nil
	}
	h := &delays.Host{
		World: w.sim, Log: w.log, Key: w.plan.Key.Of("delays").Int(uint64(process)), Process: process, Faults: faults,
		Held: w.plan.Root != nil, Explains: w.options.Debugging.Sites || w.options.Guest.CallSites,
		Narrow: w.plan.Rules.NarrowDelays, Packages: w.scenario.DelayedPackages,
	}
	w.delays = append(w.delays, h)
	return h
}

// firstSyncPoint returns the instant from which synchronization points are counted.
func (w *world) firstSyncPoint() clock.Instant {
	if w.options.CrashPoints {
		return 0
	}
	first := clock.Never
	for _, c := range w.plan.Faults {
		if c.On == fault.OnSyncPoint {
			first = min(first, clock.Instant(c.At))
		}
	}
	return first
}

// crashPointsReached returns how often each guest server has come to each kind of crash point.
func (w *world) crashPointsReached() (all []outcome.CrashPoints) {
	for server := 1; server <= w.plan.Servers && w.options.CrashPoints; server++ {
		for _, event := range []string{fault.OnDiskCall, fault.OnNetWrite, fault.OnSyncPoint} {
			if n := w.sim.Tally(server, event); n > 0 {
				all = append(all, outcome.CrashPoints{Server: server, Event: event, Count: n})
			}
		}
	}
	return all
}

// connect gives a guest what the plan's faults and triggers need. It changes nothing for a plan that has none of them.
func (w *world) connect(spec *guest.Spec) {
	client := spec.Index
	spec.Elected = func() { w.sim.ClientDid(client, fault.OnAcquire) }
	spec.Reset = func() bool { return w.sim.ResetsWithReply(client) }
	if w.deployment.AwaitsReadiness() || slices.ContainsFunc(w.plan.Faults, isOptional) {
		if w.sim.DNS == nil {
			w.sim.DNS = w.newDNS()
		}
		spec.DNS, _ = w.sim.DNS.(*guest.DNS)
	}
	if decode := spec.Decode; w.countsTriggers() || slices.ContainsFunc(w.plan.Faults, AwaitsRequest) {
		spec.Decode = func(log *history.Log, client int, port net.Port) guest.Tap {
			if t := decode(log, client, port); t != nil {
				return requestCounter{t, w}
			}
			return nil
		}
	}
	w.observeRequests(spec)
}

func isOptional(c fault.Clause) bool {
	return c.Kind.IsOptional() && c.Kind != fault.SlowThread && c.Kind != fault.LostReply && !c.Kind.IsGraceful() || awaitsLookup(c)
}

func awaitsLookup(c fault.Clause) bool { return c.On == fault.OnLookup }

func (w *world) newDNS() *guest.DNS {
	dns := &guest.DNS{}
	if slices.ContainsFunc(w.plan.Faults, awaitsLookup) {
		dns.Faults.Watch = func(host *simnet.Host, answer func()) { w.sim.LookedUp(host, answer) }
	}
	return dns
}

// AwaitsRequest reports whether a fault waits for a request of a client, which only a tap can see.
func AwaitsRequest(c fault.Clause) bool {
	return c.On == fault.OnRequest || c.On == fault.OnAuthenticating || c.On == fault.OnRewatching
}

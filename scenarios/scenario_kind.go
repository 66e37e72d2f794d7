package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/resolved"
)

// systemKind says what kind of system a scenario has. A Scenario cannot keep it, because users change its fields. So a
// binding has it.
type systemKind struct {
	// servers and clients are the kinds of those that are guests, and guests has that of the probe too.
	servers, clients, guests resolved.Kinds
	probe                    *resolved.Kind // nil: it is built in, or there is none

	guestClients bool
	guestServers bool          // other than those that stand in for the built-in servers
	commands     bool          // some role is a real process
	apache       observedHooks // nil unless Apache's servers stand in for the built-in ones
}

func (s *Scenario) systemKind() systemKind {
	service := s.service()
	k := systemKind{
		servers: kindsOf(service.Roles), clients: kindsOf(s.Roles), probe: s.probeKind(),
		guestServers: service.guestServers(), apache: service.observed(),
	}
	if s.Guest != nil {
		k.clients = append(k.clients, resolved.InProcess)
	}
	k.guests = slices.Clone(k.clients)
	if k.probe != nil {
		k.guests = append(k.guests, k.probe)
	}
	k.guests = append(k.guests, k.servers...)
	for _, kinds := range []resolved.Kinds{k.servers, k.clients, k.guests} {
		for i := range kinds {
			kinds[i] = s.inWorker(kinds[i])
		}
	}
	k.guestClients, k.commands = len(k.clients) > 0, k.guests.HasRealProcesses()
	return k
}

// inWorker returns a kind as the workers of the scenario have it.
func (s *Scenario) inWorker(k *resolved.Kind) *resolved.Kind {
	if k == resolved.InProcess && s.ExactWorkers {
		return resolved.InExactWorker
	}
	return k
}

// kind returns how the role's processes run.
func (r Role) kind() *resolved.Kind {
	switch {
	case r.Run != nil || r.RunOps != nil:
		return resolved.InProcess
	case r.Command != nil:
		return resolved.RealProcess
	}
	return nil
}

// kindsOf returns the kinds of the roles that are guests.
func kindsOf(roles []Role) (kinds resolved.Kinds) {
	for _, r := range roles {
		if k := r.kind(); k != nil && !slices.Contains(kinds, k) {
			kinds = append(kinds, k)
		}
	}
	return kinds
}

// probeKind returns how the probe runs. It is nil for the built-in probe, and if there is none.
func (s *Scenario) probeKind() *resolved.Kind {
	if s.Service == nil {
		return nil
	}
	if s.Service.GuestProbe != nil {
		return resolved.InProcess
	}
	if s.System.ReadyWorkload() != nil {
		return resolved.RealProcess
	}
	return s.Service.probeRole().kind()
}

// HasGuests reports whether a client, a server or the probe is a guest.
func (s *Scenario) HasGuests() bool { return len(s.systemKind().guests) > 0 }

// HasInProcessGuests reports whether a guest is a Go function. Only such a scenario depends on the tier of the build.
func (s *Scenario) HasInProcessGuests() bool { return s.systemKind().guests.HasInProcess() }

// HasRealProcesses reports whether a client, a server or the probe is one.
func (s *Scenario) HasRealProcesses() bool { return s.systemKind().commands }

// Exact reports whether equal plans give equal digests. With in-process guests that needs a build for tier B.
func (s *Scenario) Exact() bool { return s.systemKind().guests.Exact() }

// Tier names the kind of determinism, for reports: "exact" without guests, "A" or "B" with in-process guests, and
// "process" if all guests are real processes.
func (s *Scenario) Tier() string { return s.systemKind().guests.Tier() }

package scenarios

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/scenarios/internal/resolved"
)

// GuestChecks adjusts how guests are checked; see package checkers/programs. The zero value is usable.
type GuestChecks struct {
	// Patience, if set, says that programs must return. One that has not at the end is stuck if no program made progress for so long.
	Patience time.Duration
	// Converge is how long declarations have to come true after the faults. 0 is enough for a library that retries every
	// 10 s, after the slowest handshake of go-zookeeper/zk. It is also how long a connected client may lead after it was
	// deposed; there 0 is a session timeout plus 2 s.
	Converge time.Duration
	// Strict makes findings of the known defects of client libraries.
	Strict bool
	// Failed, if set, reports whether an assertion of the test has failed. The history then has the instant.
	Failed func() bool
	// Writes are the nodes that a background writer changes.
	Writes []Write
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

// clientRole returns the role of a client, from 1. Scenario.Guest is the program of every client, if it is set.
func (s *Scenario) clientRole(client int) (r Role, instance int) {
	if r, instance = roleOf(s.Roles, client); s.Guest != nil {
		r.Run, r.RunOps = nil, s.Guest
	}
	return r, instance
}

func (s *Scenario) clientKind(client int) *resolved.Kind {
	r, _ := s.clientRole(client)
	return r.kind()
}

// clientKinds returns the kinds of the clients that are guests. A kind may appear more than once.
func (s *Scenario) clientKinds() resolved.Kinds {
	if s.Guest != nil {
		return append(kindsOf(s.Roles), resolved.InProcess)
	}
	return kindsOf(s.Roles)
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

// guestKinds returns the kinds of all guests: clients, servers and the probe. A kind may appear more than once.
func (s *Scenario) guestKinds() resolved.Kinds {
	kinds := s.clientKinds()
	if s.Service == nil {
		return kinds
	}
	if k := s.probeKind(); k != nil {
		kinds = append(kinds, k)
	}
	return append(kinds, kindsOf(s.Service.Roles)...)
}

func (s *Scenario) hasGuestClients() bool { return len(s.clientKinds()) > 0 }

// HasGuests reports whether a client, a server or the probe is a guest.
func (s *Scenario) HasGuests() bool { return len(s.guestKinds()) > 0 }

// HasInProcessGuests reports whether a guest is a Go function. Only such a scenario depends on the tier of the build.
func (s *Scenario) HasInProcessGuests() bool { return s.guestKinds().HasInProcess() }

// Exact reports whether equal plans give equal digests. With in-process guests that needs a build for tier B.
func (s *Scenario) Exact() bool { return s.guestKinds().Exact() }

// Tier names the kind of determinism, for reports: "exact" without guests, "A" or "B" with in-process guests, and
// "process" if all guests are real processes.
func (s *Scenario) Tier() string { return s.guestKinds().Tier() }

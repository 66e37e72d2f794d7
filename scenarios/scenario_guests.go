package scenarios

import (
	"time"

	"github.com/zoobreak/zoobreak/scenarios/resolved"
)

// GuestChecks adjusts how guests are checked; see package checkers/programs. The zero value is usable.
type GuestChecks struct {
	// Patience, if set, says that programs must return. One that has not at the end is stuck if no program made progress for so long.
	Patience time.Duration
	// Converge is how long declarations have to come true after the faults. 0 is enough for a library that retries every
	// 10 s, after the slowest handshake of go-zookeeper/zk. It is also how long a connected client may lead after it was
	// deposed; there 0 is a session timeout plus 2 s.
	Converge time.Duration
	// Failed, if set, reports whether an assertion of the test has failed. The history then has the instant.
	Failed func() bool
	// Writes are the nodes that a background writer changes.
	Writes []Write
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

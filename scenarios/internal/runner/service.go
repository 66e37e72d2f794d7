package runner

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/workloads"
)

// Access is what a service may do in a world.
type Access struct {
	World *sim.World
	// Pass lets virtual time pass. It returns an error if the run cannot go on, also if it was only stopped.
	Pass func(time.Duration) error
	// Check calls f at the present instant, and returns the assertion that fails in it.
	Check func(f func()) error
	// Report records an event of a guest server, for which faults may wait.
	Report func(server int, f history.Fact)
	// Warn adds a warning to the run.
	Warn func(history.Warning)
}

// Service is the part of one run that depends on the system under test.
type Service struct {
	// Server, Client and Probe are those of scenarios.Service. Probe is nil if there is no built-in probe.
	Server func(id int) sim.Boot
	Client func(id int, ops []workloads.Op) sim.Boot
	Probe  func(from clock.Instant, settle time.Duration) []workloads.Op
	// LocalServer, if set, serves an existing test that dials localhost:2181. No fault selects it, and nothing checks it.
	LocalServer sim.Boot
	// Programs, if set, is what built-in clients run in place of Client.
	Programs *Programs
	Hooks    Hooks
	// Judge adds the checks and the verdict to the outcome of the run.
	Judge func(*history.Log, *outcome.Outcome)
	// Recheck judges the history of an outcome again, and changes nothing.
	Recheck func(*outcome.Outcome) *outcome.Outcome
}

// Hooks let a built-in service take part in the phases of a run.
type Hooks interface {
	// Healed is called when the faults are over.
	Healed()
	// ExtraSettle returns how much longer than Settle the servers need. It is called when that time is over.
	ExtraSettle() time.Duration
	// Settled is called last, and may end the run with an error. Neither it nor ExtraSettle is called in a world with guests.
	Settled() error
}

// NoHooks does nothing in any phase.
type NoHooks struct{}

func (NoHooks) Healed()                    {}
func (NoHooks) ExtraSettle() time.Duration { return 0 }
func (NoHooks) Settled() error             { return nil }

// serverObserver is implemented by the Hooks of real processes that stand in for the built-in servers.
type serverObserver interface {
	// Attach is called for each server before its guest is made.
	Attach(server int, c *trap.Config)
	// Audit is the last phase of the run.
	Audit() error
}

func (w *world) auditServers() error {
	if observer, ok := w.service.Hooks.(serverObserver); ok {
		return observer.Audit()
	}
	return nil
}

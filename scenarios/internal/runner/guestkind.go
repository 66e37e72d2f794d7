package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/resource"
	"github.com/zoobreak/zoobreak/workloads"
)

// Kind is one way to run guests. A nil kind stands for a built-in process, which is a state machine.
// What a world can do to a guest depends only on its kind.
type Kind struct {
	// Controlled says that guests can be paused, slowed and killed, and can have clock faults, disks and crash points.
	// Otherwise only the network fails.
	Controlled bool
	// deterministic says that equal plans give equal digests.
	deterministic bool
	tier          string // for reports
	// MaxIncarnations limits the incarnations of all guests of a run together. 0 is no limit.
	MaxIncarnations int
	// open returns the runtime of one world. It is called before the first guest is added.
	open func(w *world) guestRuntime
}

// Kinds are those of some guests. A kind may appear more than once.
type Kinds []*Kind

// Controlled reports whether every one of the kinds is controlled.
func (kinds Kinds) Controlled() bool {
	return !slices.ContainsFunc(kinds, func(k *Kind) bool { return k != nil && !k.Controlled })
}

// HasInProcess reports whether a guest is a Go function.
func (kinds Kinds) HasInProcess() bool { return slices.Contains(kinds, InProcess) }

// Exact reports whether equal plans give equal digests.
func (kinds Kinds) Exact() bool {
	return !slices.ContainsFunc(kinds, func(k *Kind) bool { return !k.deterministic })
}

// Tier names the kind of determinism, for reports.
func (kinds Kinds) Tier() string {
	switch {
	case len(kinds) == 0:
		return "exact"
	case kinds.HasInProcess():
		return InProcess.tier
	default:
		return kinds[0].tier
	}
}

// guestRuntime runs the guests of one kind in one world.
type guestRuntime interface {
	// add makes a guest that has not started. Spec.Index says whether it is a client, a server or the probe.
	add(spec guest.Spec, role Role) guestProcess
	// effect is called when a request takes effect at the outside resource, whichever client made it.
	effect(resource.Request, resource.Reply)
	// echo passes every line of output to f from now on.
	echo(f func(process, line string))
	// census describes what is left of the clients after they were told to stop.
	census() []history.Fact
	// limits returns where guests have depended on something that is not simulated. It is called once, at the end.
	limits() []history.Limit
	// err returns why the run cannot go on, or nil. A runtime that has an error also stops the kernel. A history.Limit
	// makes the run undecided.
	err() error
	// teardown ends all guests once the run has been checked. It reports whether nothing of them is left.
	teardown() (clean bool)
}

// guestProcess is the program on one machine, in its latest incarnation. Kill, Pause, Resume and the clocks are used
// only if its kind is controlled.
type guestProcess interface {
	// start runs the first incarnation, or the next one after Kill. Ops are the plan's operations that are left for it.
	start(ops []workloads.Op)
	clocks() sim.Clocks
	// Alive reports whether the program has started, and has neither ended nor been killed.
	Alive() bool
	// Declares reports whether the program is alive and has made a declaration.
	Declares() bool
	// Stop asks the program to end, and later incarnations too. It may be called more than once, and before start.
	Stop()
	// Hold delays what the program declares about its lock, until Unhold. Holds nest, and outlast a Kill.
	Hold()
	Unhold()
	Kill()
	Pause()
	// Resume returns how much of what was due during the pause happens late.
	Resume() (late int)
}

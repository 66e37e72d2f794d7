package deployment

import (
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/workloads"
)

// Guest is the program on one machine, in its latest incarnation. Kill, Pause, Resume and the clocks are used
// only if its kind is controlled.
type Guest interface {
	// Start runs the first incarnation, or the next one after Kill. Ops are the plan's operations that are left for it.
	Start(ops []workloads.Op)
	Clocks() sim.Clocks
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

// commandGuest implements Guest for a real process. What it prints counts at once, also while it is isolated: holding a
// line back would block a thread that holds the locks of its runtime.
type commandGuest struct{ guest *trap.Guest }

func (g *commandGuest) Start([]workloads.Op) { g.guest.Start() }
func (g *commandGuest) Clocks() sim.Clocks   { return g.guest.Clock() }
func (g *commandGuest) Alive() bool          { return g.guest.Alive() }
func (g *commandGuest) Declares() bool       { return g.guest.Declares() }
func (g *commandGuest) Stop()                { g.guest.Stop() }
func (*commandGuest) Hold()                  {}
func (*commandGuest) Unhold()                {}
func (g *commandGuest) Kill()                { g.guest.Kill() }
func (g *commandGuest) Pause()               { g.guest.Pause() }
func (g *commandGuest) Resume() int          { return g.guest.Resume() }

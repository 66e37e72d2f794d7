package runner

import (
	"errors"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// RealTime ties a world to the real machine: its clients are plain processes, and its kernel follows the real clock.
type RealTime interface {
	trap.Launcher
	// Drive is called when the world has no machines yet.
	Drive(*sim.World)
	// Server returns what runs in place of a built-in server.
	Server(id int, builtIn sim.Boot) sim.Boot
	// Starting reports whether a client has been started recently, and has not connected yet.
	Starting() bool
}

// RealGrace is how much longer faults wait for their triggers in real time, where computing takes time.
const RealGrace = 3 * time.Second

// awaitRealStarts ends the faults, and waits for the clients that they have killed. A real start takes seconds, which must
// not count against a deadline.
func (w *world) awaitRealStarts() error {
	if err := w.advance(w.sim.EndFaults, 0); err != nil {
		return err
	}
	return w.passWhile(deployment.Forever, w.options.RealTime.Starting)
}

// errDecided ends a run whose remaining phases could not change its result.
var errDecided = errors.New("the run is decided")

// endIfDecided saves the waits after the faults, which can take minutes.
func (w *world) endIfDecided() error {
	if w.options.Decided == nil {
		return nil
	}
	if err := w.pass(RealGrace); err != nil {
		return err
	}
	log := w.log.Sorted()
	log.End = &history.End{At: w.now()}
	if w.options.Decided(log) {
		return errDecided
	}
	return nil
}

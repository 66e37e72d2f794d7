package runner

import (
	"errors"
	"iter"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// usesCaches reports whether a run may use snapshots and forecasts. One that is watched or stopped early may not, because it
// might have to be repeated.
func (o Options) usesCaches(p *resolved.Plan) bool {
	watched := o.Look != nil || o.Debugging.Print != nil || o.Debugging.Sites || o.watchesWrites(p)
	return o.Snapshots != nil && o.Until == 0 && o.Debugging.StopAt == 0 && !watched
}

// sessions yields the ways to start a run.
func (o Options) sessions(s *resolved.Scenario, p *resolved.Plan) iter.Seq[*tape.Session] {
	if p.Root == nil || !o.usesCaches(p) {
		return slices.Values([]*tape.Session{nil})
	}
	key := tape.Key{Scenario: s.Name, Root: p.Root.Noise}
	if s.Names != nil { // the processes have another environment
		key.Root = ^key.Root
	}
	if p.Previous { // they are other programs
		key.Root++
	}
	for _, role := range deployment.RolesWithCarriedVolumes(s) { // they have other mounts
		key.Root = rng.New(key.Root).Of(role).Uint64()
	}
	return o.Snapshots.Sessions(key, max(o.Shared, sharedWarmUp(p)))
}

// beginRoot is called when the world has no machines yet.
func (w *world) beginRoot(session *tape.Session) {
	if r := w.plan.Root; r != nil {
		w.tape = session
		w.sim.Kernel.Shake(kernel.Noise{Key: rng.New(r.Noise)})
		w.sim.Net.Mix(uint64(r.Mixed))
	}
}

func (w *world) branchBeforeClients() error {
	if r := w.plan.Root; r != nil && r.Clients == 0 {
		return w.branch()
	}
	return nil
}

// runClients starts the clients, branches when their start-up is over if it has not yet, and runs until an instant.
func (w *world) runClients(end clock.Instant) error {
	if w.scenario.Startup.ServersStartLate {
		return w.runLateServers(end)
	}
	if r := w.plan.Root; r == nil || r.Clients == 0 {
		return w.runRaces(end, w.startClients)
	}
	if err := w.startAndBranch(end, w.startClients); err != nil {
		return err
	}
	if err := w.measureWarmUp(end); err != nil {
		return err
	}
	return w.runRaces(end, func() {})
}

// runLateServers is runClients for a run that starts the user's servers only now. Their clients follow after the usual time.
func (w *world) runLateServers(end clock.Instant) (err error) {
	warm := w.now().Add(resolved.WarmUp)
	if r := w.plan.Root; r == nil || r.Clients == 0 {
		err = w.advance(w.deployment.StartServers, 0)
	} else {
		err = w.startAndBranch(end, w.deployment.StartServers)
	}
	if err == nil {
		err = w.pass(max(0, warm.Sub(w.now())))
	}
	if err != nil {
		return err
	}
	return w.runRaces(max(end, w.now()), w.startClients)
}

// startAndBranch starts processes, and branches when the start-up of the first is over.
func (w *world) startAndBranch(end clock.Instant, start func()) error {
	startupEnded := w.deployment.WatchStartup()
	if !w.plan.Rules.TriggersInStartup {
		w.startup = &startupRequests{ended: startupEnded}
	}
	latest, err := min(end, w.now().Add(time.Duration(w.plan.Root.Clients))), w.advance(start, 0)
	for err == nil && w.now() < latest && !startupEnded() {
		err = w.pass(min(w.sim.Kernel.Next(), latest).Sub(w.now()))
	}
	if err != nil {
		return err
	}
	if w.plan.Root.Warm > 0 {
		return w.branchWhenWarm(end)
	}
	return w.branch()
}

// checkpointGap is the least time that is worth a checkpoint.
const checkpointGap = 100 * time.Millisecond

// runUntil is advance for the part of a run that follows the branch. It halts just before the time of each checkpoint, which changes no event.
func (w *world) runUntil(end clock.Instant, begin func()) error {
	return w.runWithCheckpoints(deployment.Forever, end, begin)
}

// runWithCheckpoints leaves those after latest to a later call.
func (w *world) runWithCheckpoints(latest time.Duration, end clock.Instant, begin func()) error {
	for at, ok := w.tape.Next(); ok && at <= latest; at, ok = w.tape.Next() {
		if halt := w.sim.ArmedAt().Add(at - 1); halt > end || halt.Sub(w.now()) < checkpointGap {
			ok = w.tape.Forgo()
		} else if err := w.advance(begin, halt.Sub(w.now())); err != nil {
			return err
		} else {
			begin, ok = func() {}, w.tape.Reach(at)
		}
		if !ok {
			w.sim.Kernel.Stop()
			return deployment.ErrStopped
		}
	}
	return w.advance(begin, end.Sub(w.now()))
}

// branch ends the start-up: the plan's own randomness holds from now on.
func (w *world) branch() error {
	if err := w.reachSnapshot(); err != nil {
		return err
	}
	w.useOwnRandomness()
	w.countStartupRequests()
	return nil
}

func (w *world) reachSnapshot() error {
	if !w.tape.Branch() {
		w.sim.Kernel.Stop()
		return deployment.ErrStopped
	}
	return nil
}

func (w *world) useOwnRandomness() {
	noise, from := []kernel.Noise{{Key: rng.New(w.plan.Root.Noise)}}, w.now()+1
	for _, x := range w.plan.Sim.Noise {
		if x.From <= from {
			noise, x.From = noise[:1], from
		}
		noise = append(noise, x)
	}
	w.sim.Kernel.Shake(noise...)
	w.sim.Net.Mix(uint64(w.plan.Sim.Mixed))
	w.deployment.Reseed(w.plan.Key.Of("branch"))
	for _, h := range w.delays {
		h.Held = false
	}
}

func (w *world) countStartupRequests() {
	if held := w.startup; held != nil {
		w.startup = nil
		for _, client := range held.clients {
			w.requested(client)
		}
	}
}

// startupRequests are those of the start-up's last instant. Their faults wait for the branch, which comes in the same instant.
// Otherwise a plan that loses the first handshake could not use the snapshot.
type startupRequests struct {
	ended   func() bool
	clients []int
}

// requested counts a request for the faults that wait for one.
func (w *world) requested(client int) {
	if w.startup != nil && w.startup.ended() {
		w.startup.clients = append(w.startup.clients, client)
		return
	}
	w.sim.ClientDid(client, fault.OnRequest)
}

// errSnapshot ends a run that must be repeated without its snapshot.
var errSnapshot = errors.New("the snapshot does not fit the run")

func (w *world) checkSnapshot() error {
	if w.tape.Failed() {
		return errSnapshot
	}
	return nil
}

// discard ends a world that is not judged.
func (w *world) discard() (clean bool) {
	w.finished = true
	w.deployment.Mute()
	if w.programs != nil {
		w.programs.stop()
	}
	return w.tearDownGuests()
}

package runner

import (
	"iter"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/internal/host/trap/tape"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/kernel"
)

// Root is the randomness of a start-up of real processes. Consecutive seeds share one, and branch where it ends, so a worker
// can keep a snapshot of that instant. A run branches in the same way with a snapshot and without.
type Root struct {
	Noise uint64 `json:"noise"`
	Mixed int    `json:"mixed_segments,omitempty"`
	// Clients is how long after their start the clients are part of the start-up at most. It ends earlier if one connects,
	// declares or exits, so that each run has its own races between them. With 0 it ends before they start.
	Clients clock.Span `json:"clients,omitempty"`
	// FixedBoots says that all restarts of one of Apache's servers are alike until it uses its data or the network.
	FixedBoots bool `json:"fixed_boots,omitempty"`
}

// startupKey returns the source of a real process's randomness until the run branches.
func (p *Plan) startupKey(spec guest.Spec) rng.Key {
	if p.Root == nil {
		return spec.Seed
	}
	return rng.New(p.Root.Noise).Of("guest").Of(spec.Host.Name())
}

// sessions yields the ways to start a run. One that is watched or stopped early gets no snapshot, because it may have to be repeated.
func (o Options) sessions(s *Scenario, p *Plan) iter.Seq[*tape.Session] {
	if o.Snapshots == nil || p.Root == nil || o.Until > 0 || o.Look != nil || o.Debugging.Print != nil || o.Debugging.StopAt > 0 {
		return slices.Values([]*tape.Session{nil})
	}
	return o.Snapshots.Sessions(tape.Key{Scenario: s.Name, Root: p.Root.Noise}, o.Shared)
}

// beginRoot is called when the world has no machines yet.
func (w *world) beginRoot(session *tape.Session) {
	if r := w.plan.Root; r != nil {
		w.tape = session
		w.Kernel.Shake(kernel.Noise{Key: rng.New(r.Noise)})
		w.Net.Mix(uint64(r.Mixed))
	}
}

func (w *world) branchBeforeClients() {
	if r := w.plan.Root; r != nil && r.Clients == 0 {
		w.branch()
	}
}

// runClients starts the clients, branches when their start-up is over if it has not yet, and runs until an instant.
func (w *world) runClients(end clock.Instant) error {
	r := w.plan.Root
	if r == nil || r.Clients == 0 {
		return w.runUntil(end, w.startClients)
	}
	var starting []*trap.Guest
	if runtime, ok := w.runtimeOf(RealProcess).(*commandRuntime); ok {
		starting = slices.DeleteFunc(slices.Clone(runtime.clients), (*trap.Guest).PastStartup)
	}
	latest, err := min(end, w.Kernel.Now().Add(time.Duration(r.Clients))), w.phase(w.startClients, 0)
	for err == nil && !w.Kernel.Stopped() && w.Kernel.Now() < latest && !slices.ContainsFunc(starting, (*trap.Guest).PastStartup) {
		err = w.pass(min(w.Kernel.Next(), latest).Sub(w.Kernel.Now()))
	}
	if err != nil {
		return err
	}
	if w.branch(); w.Kernel.Stopped() {
		return nil
	}
	return w.runUntil(end, func() {})
}

// checkpointGap is the least time that is worth a checkpoint.
const checkpointGap = 100 * time.Millisecond

// runUntil is phase for the part of a run that follows the branch. It halts just before the time of each checkpoint, which changes no event.
func (w *world) runUntil(end clock.Instant, begin func()) error {
	for at, ok := w.tape.Next(); ok && !w.Kernel.Stopped(); at, ok = w.tape.Next() {
		if halt := w.ArmedAt().Add(at - 1); halt > end || halt.Sub(w.Kernel.Now()) < checkpointGap {
			ok = w.tape.Forgo()
		} else if err := w.phase(begin, halt.Sub(w.Kernel.Now())); err != nil || w.Kernel.Stopped() {
			return err
		} else {
			begin, ok = func() {}, w.tape.Reach(at)
		}
		if !ok {
			w.Kernel.Stop()
		}
	}
	return w.phase(begin, end.Sub(w.Kernel.Now()))
}

// branch ends the start-up: the plan's own randomness holds from now on.
func (w *world) branch() {
	if w.Kernel.Stopped() {
		return
	}
	if !w.tape.Branch() {
		w.Kernel.Stop()
		return
	}
	noise, from := []kernel.Noise{{Key: rng.New(w.plan.Root.Noise)}}, w.Kernel.Now()+1
	for _, x := range w.plan.Sim.Noise {
		if x.From <= from {
			noise, x.From = noise[:1], from
		}
		noise = append(noise, x)
	}
	w.Kernel.Shake(noise...)
	w.Net.Mix(uint64(w.plan.Sim.Mixed))
	if runtime, ok := w.runtimeOf(RealProcess).(*commandRuntime); ok {
		for i, g := range runtime.guests {
			g.Reseed(w.plan.Key.Of("branch").Int(uint64(i)))
		}
	}
}

// discard ends a world that is not judged.
func (w *world) discard() (clean bool) {
	if w.finished = true; w.programs != nil {
		w.programs.stop()
	}
	return w.tearDownGuests()
}

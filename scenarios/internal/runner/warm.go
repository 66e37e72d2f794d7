package runner

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// A framework goes on loading long after its first connection. A warm plan shares that time too, through a checkpoint of the
// root's snapshot.

// sharedWarmUp returns the time of that checkpoint, or 0 if the plan's run may differ from the others before it.
func sharedWarmUp(p *resolved.Plan) time.Duration {
	if slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return c.At < p.Root.Warm }) {
		return 0
	}
	return time.Duration(p.Root.Warm)
}

// branchWhenWarm is branch for a warm plan.
func (w *world) branchWhenWarm(end clock.Instant) error {
	if err := w.reachSnapshot(); err != nil {
		return err
	}
	w.countStartupRequests()
	warm := time.Duration(w.plan.Root.Warm)
	if err := w.runWithCheckpoints(warm, max(w.now(), min(end, w.sim.ArmedAt().Add(warm-1))), func() {}); err != nil {
		return err
	}
	w.useOwnRandomness()
	return nil
}

const (
	// The clients' system calls are counted at warmUpSamples instants, warmUpStep apart. The second half shows their steady rate.
	warmUpSamples = 60
	warmUpStep    = 100 * time.Millisecond
	// costlyWarmUp is how many calls of a client, beyond that rate, are worth a second snapshot.
	costlyWarmUp = 2000
)

// measureWarmUp runs the first seconds after the branch in steps, which changes no event.
func (w *world) measureWarmUp(end clock.Instant) error {
	if !w.options.Observing.WarmUp || end.Sub(w.now()) < warmUpSamples*warmUpStep {
		return nil
	}
	first, calls := w.now().Sub(w.sim.ArmedAt()).Truncate(warmUpStep), []int{w.deployment.ClientCalls()}
	for at := first + warmUpStep; len(calls) <= warmUpSamples; at += warmUpStep {
		if err := w.runUntil(w.sim.ArmedAt().Add(at), func() {}); err != nil {
			return err
		}
		calls = append(calls, w.deployment.ClientCalls())
	}
	if steps := stepsToWarmUp(calls); steps > 0 {
		w.warmAt = clock.Span(first + time.Duration(steps)*warmUpStep)
	}
	return nil
}

// stepsToWarmUp returns the first sample that has nine tenths of the calls beyond the steady rate, or 0 if those are few.
func stepsToWarmUp(calls []int) int {
	half := len(calls) / 2
	steady := (calls[len(calls)-1] - calls[half]) / half
	var excess []int
	for i, n := range calls[:half+1] {
		excess = append(excess, n-calls[0]-i*steady)
	}
	most := slices.Max(excess)
	if most < costlyWarmUp {
		return 0
	}
	return max(2, slices.IndexFunc(excess, func(n int) bool { return 10*n >= 9*most })) // one step is less than checkpointGap
}

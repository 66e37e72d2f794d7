package runner

import (
	"errors"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
)

// A step does one part of a run, and returns at once if the run has no use for it. Its error ends the run.
type step func() error

// phase is a sequence of steps, which runs if it applies to the world.
type phase struct {
	name    string
	applies bool
	steps   []step
}

const always = true

// phases lists all that happens in a run, in order. Stored plans depend on that order.
func (w *world) phases() []phase {
	d, guests := w.deployment, len(w.runtimes) > 0
	return []phase{
		{"start", always, []step{w.start}},
		{"faults", always, []step{w.begin, w.checkSnapshot, w.awaitDeploy, w.awaitScaledFaults, w.awaitRetransmissions, instant(w.judgeFailover)}},
		{"real time", w.options.RealTime != nil, []step{w.awaitRealStarts, w.endIfDecided}},
		{"erase", w.options.EraseData, []step{w.eraseData}},
		{"heal", always, []step{instant(w.followSessions), instant(w.reviveKilled), instant(w.demandProgress)}},
		{"settle servers", !guests, []step{w.settleBuiltIn, w.letCommitsArrive, w.service.Hooks.Settled}},
		{"settle clients", guests, []step{
			d.AwaitJobs,
			d.AwaitFinish,
			d.AwaitRestarts,
			w.awaitFlows,
			w.awaitProperties,
			w.awaitProgress,
			w.awaitReconnects,
			w.awaitTurn,
			d.ConfirmLeaks,
			w.awaitHabits,
		}},
		{"rest", guests && w.options.Repeats > 0, []step{w.awaitRest}},
		{"converge", guests, []step{d.AwaitRestarts, instant(w.stopContenders), w.awaitDeclarations, w.awaitProgress, d.ConfirmLeaks}},
		{"stop clients", guests, []step{d.AwaitRestarts, instant(w.stopClients), w.awaitReturn, w.awaitFinalRead, w.sinceStop(d.AwaitExits)}},
		{"recover", guests, []step{w.awaitLateGoProbe, w.sinceStop(d.SettleServers)}},
		{"census", guests, []step{w.cleanUpClients, w.awaitPolls, w.lookForLeaks}},
		{"final checks", guests, []step{d.RunFinalCheck, d.AwaitSystemAgain}},
		{"audit", always, []step{w.auditServers, d.CheckClaims}},
		{"clean up", always, []step{w.cleanUpServers}},
		{"repeat", w.options.Repeat != nil, []step{w.compareDigests}},
	}
}

// run takes the steps of the phases until one fails or the kernel is stopped. A stop is no error: the kernel has its cause.
func (w *world) run(phases []phase) error {
	for _, p := range phases {
		if !p.applies {
			continue
		}
		for _, s := range p.steps {
			switch err := w.try(s); {
			case errors.Is(err, deployment.ErrStopped), errors.Is(err, errDecided):
				return nil
			case err != nil:
				return err
			}
		}
	}
	return nil
}

// instant makes a step of a function that lets no time pass.
func instant(f func()) step {
	return func() error {
		f()
		return nil
	}
}

// sinceStop makes a step of a wait whose time counts from stopClients.
func (w *world) sinceStop(await func(clock.Instant) error) step {
	return func() error { return await(w.stoppedAt) }
}

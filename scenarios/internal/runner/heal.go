package runner

import (
	"slices"
	"time"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
)

// demandProgress ends all faults, or all that reach a core of the servers, stops the guests, and
// makes a client that no fault can touch use the service until the end: whether the service
// recovers is judged by the servers alone, not by what the guests left behind.
func (w *world) demandProgress() {
	w.service.Hooks.Healed()
	if len(w.plan.Lasting) > 0 {
		w.sim.HealCore(slices.Clone(w.plan.Lasting))
	} else {
		w.sim.Heal()
		w.resumeRestarts()
	}
	w.deployment.DemandReadiness()
	w.stopUnneeded(guestchecks.Contenders)
	w.probeEnsemble()
	switch {
	case w.guestProbe != nil:
		w.guestProbe.Start(nil)
	case w.probe != nil:
		mustStart(w.probe)
	}
}

// resumeRestarts lets a server recover that has kept exiting because of the faults, as a supervisor would.
func (w *world) resumeRestarts() {
	if !w.plan.Rules.CrashLoopsStayDown {
		w.sim.ResumeRestarts(w.deployment.Supervisor().Policy.Dependencies)
	}
}

// settleBuiltIn gives the servers of a world without guests their time to recover.
func (w *world) settleBuiltIn() error {
	if err := w.pass(w.scenario.Settle); err != nil {
		return err
	}
	if extra := w.service.Hooks.ExtraSettle(); extra > 0 {
		return w.pass(extra)
	}
	return nil
}

// onItsWay is longer than a commit takes to all servers of a world without faults.
const onItsWay = 20 * time.Millisecond

// letCommitsArrive ends a run between two commits, if there is such a moment within a second. Otherwise (1) a client
// that is late closes its session; (2) the leader applies that; (3) the run ends, and the followers are called behind.
func (w *world) letCommitsArrive() (err error) {
	for left := time.Second; left > 0 && err == nil && w.justCommitted(); left -= onItsWay {
		err = w.pass(onItsWay)
	}
	return err
}

func (w *world) justCommitted() bool {
	for i := len(w.log.Facts) - 1; i >= 0 && w.now().Sub(w.log.Facts[i].At) < onItsWay; i-- {
		if w.log.Facts[i].Kind == history.Committed {
			return true
		}
	}
	return false
}

package runner

import (
	"slices"
	"time"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
)

// settle is the part of a run after the faults.
func (w *world) settle() error {
	if len(w.runtimes) > 0 {
		if err := w.settleGuests(); err != nil || w.Kernel.Stopped() {
			return err
		}
		if err := w.runFinalCheck(); err != nil || w.Kernel.Stopped() {
			return err
		}
		return w.awaitSystemAgain()
	}
	if err := w.phase(w.demandProgress, w.scenario.Settle); err != nil {
		return err
	}
	if extra := w.service.Hooks.ExtraSettle(); extra > 0 {
		if err := w.phase(func() {}, extra); err != nil {
			return err
		}
	}
	if err := w.letCommitsArrive(); err != nil || w.Kernel.Stopped() {
		return err
	}
	return w.service.Hooks.Settled()
}

// demandProgress ends all faults, or all that reach a core of the servers, stops the guests, and
// makes a client that no fault can touch use the service until the end: whether the service
// recovers is judged by the servers alone, not by what the guests left behind.
func (w *world) demandProgress() {
	w.service.Hooks.Healed()
	if len(w.plan.Lasting) > 0 {
		w.HealCore(slices.Clone(w.plan.Lasting))
	} else {
		w.Heal()
		w.resumeRestarts()
	}
	w.demandReadiness()
	w.stopUnneeded(guestchecks.Contenders)
	switch {
	case w.guestProbe != nil:
		w.guestProbe.start(nil)
	case w.probe != nil:
		mustStart(w.probe)
	}
}

// resumeRestarts lets a server recover that has kept exiting because of the faults, as a supervisor would.
func (w *world) resumeRestarts() {
	if !w.plan.Rules.CrashLoopsStayDown {
		w.ResumeRestarts(w.policy().Dependencies)
	}
}

// onItsWay is longer than a commit takes to all servers of a world without faults.
const onItsWay = 20 * time.Millisecond

// letCommitsArrive ends a run between two commits, if there is such a moment within a second. Otherwise (1) a client
// that is late closes its session; (2) the leader applies that; (3) the run ends, and the followers are called behind.
func (w *world) letCommitsArrive() (err error) {
	for left := time.Second; left > 0 && err == nil && !w.Kernel.Stopped() && w.justCommitted(); left -= onItsWay {
		err = w.phase(func() {}, onItsWay)
	}
	return err
}

func (w *world) justCommitted() bool {
	for i := len(w.Log.Facts) - 1; i >= 0 && w.Kernel.Now().Sub(w.Log.Facts[i].At) < onItsWay; i-- {
		if w.Log.Facts[i].Kind == history.Committed {
			return true
		}
	}
	return false
}

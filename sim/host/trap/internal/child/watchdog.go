//go:build linux && (amd64 || arm64)

package child

import "time"

const (
	defaultPatience = 5 * time.Second
	// idleLimit is how long a thread may use no processor time at all: it reads a FIFO of the host, or a stalled mount.
	idleLimit = time.Minute
	// timePerStep is the processor time for which a thread is examined for one more instruction. It keeps the cost of
	// examining a thread that computes to a fraction of its own. A group with more patience is expected to compute, and
	// reaches the same number of steps only when that runs out.
	timePerStep            = 100 * time.Microsecond
	fewestSteps, mostSteps = 64, defaultPatience / timePerStep
	// A process whose memory grows by this much gets new patience, so that it is blamed for its memory and not for its loop.
	fastGrowth = 256 << 20
)

// watchdog looks after a thread that makes no call. It goes by the processor time of the process, so the load of the
// machine does not matter.
type watchdog struct {
	running  *Thread       // may be parked; nil: none
	interval time.Duration // until the next check

	first, last time.Duration // the processor time at those checks
	examined    time.Duration // how much had been used when the thread was last examined
	idle        time.Duration
	memory      int64 // at the first check
}

func newWatchdog(running *Thread) watchdog {
	if running == nil || !running.Process.group.policy.ParksSpinners {
		return watchdog{interval: pollInterval}
	}
	if running.parks > 0 { // it is likely to spin again
		return watchdog{running: running, interval: 200 * time.Microsecond}
	}
	return watchdog{running: running, interval: pollInterval}
}

func (w *watchdog) check(p *Process) error {
	now := p.cpuTime()
	if w.first == 0 {
		w.first, w.memory = now-1, p.Memory(false)
	}
	w.idle, w.interval = w.idle+w.interval, min(2*w.interval, pollInterval)
	if now == w.last {
		if w.idle > idleLimit {
			return ErrBlocked
		}
		return nil
	}
	w.last, w.idle = now, 0
	used := now - w.first
	if used > p.group.Patience {
		if p.group.MayGoOn == nil || p.Memory(false) < w.memory+fastGrowth {
			return ErrSpinning
		}
		w.first = 0
	}
	if t := w.running; t != nil && used >= 2*w.examined {
		w.examined = used
		perStep := max(timePerStep, p.group.Patience/mostSteps)
		t.parkIfSpinning(max(fewestSteps, 2*t.loopSteps, int(used/perStep)))
	}
	return nil
}

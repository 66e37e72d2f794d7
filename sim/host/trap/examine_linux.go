//go:build amd64 || arm64

package trap

import (
	"errors"
	"math"
	"time"
)

func (h *host) listProcesses() (all []Process) {
	for _, p := range h.processes {
		if p.ended {
			continue
		}
		x := Process{ID: p.id, RealID: p.real.ID()}
		for _, arg := range p.args {
			x.Args = append(x.Args, h.guest.paths().RealText(arg))
		}
		for _, t := range p.threads() {
			x.Threads = append(x.Threads, t.describe()+", in "+t.row().name)
		}
		all = append(all, x)
	}
	return all
}

// A runtime that prints its stacks may sleep briefly until its threads have stopped. So many of such sleeps end at once.
const briefSleep, briefSleeps = int64(10 * time.Millisecond), 200

func (h *host) printStacksNow() {
	h.paused, h.timers, h.errands = false, nil, nil
	for _, t := range h.threads {
		if completed := t.wait.deadline == math.MinInt64; !completed {
			t.wait.attempt, t.wait.deadline = nil, never
		}
	}
	for _, kind := range []runtimes{goingOn, exiting} {
		for round, more := 0, h.alive() && h.printStacks(kind); more && h.alive() && round < briefSleeps; round++ {
			h.restUntil = 0
			h.run()
			more = h.endBriefSleeps() || h.restUntil > h.mono
		}
	}
}

func (h *host) endBriefSleeps() (ended bool) {
	for _, t := range h.threads {
		if t.wait.deadline <= h.now()+briefSleep {
			t.wait.deadline, ended = h.mono, true
		}
	}
	return ended
}

func (h *host) hold() (err error) {
	for _, p := range h.processes {
		if threads := p.threads(); len(threads) > 0 && !p.inVfork() {
			err = errors.Join(err, threads[0].AllowDebuggers())
		}
	}
	for _, t := range h.threads {
		t.Hold()
	}
	return err
}

// inVfork reports whether the process has a thread that waits in the real kernel, and can make no call.
func (p *process) inVfork() bool {
	for _, o := range p.host.processes {
		if !o.ended && o.vforker != nil && o.vforker.process == p {
			return true
		}
	}
	return false
}

//go:build linux && (amd64 || arm64)

package trap

import (
	"path"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// stopContainer sends the stop signal to the first process, as Docker does. It returns false if all processes are to get it.
// That is so only at the end of a run, where a shell must not keep the programs from making their final checks.
func (h *host) stopContainer() bool {
	c, g := h.container(), h.guest
	if c == nil {
		return false
	}
	name := path.Base(h.first.executable)
	isShell, isHandled := slices.Contains(shells, name) || name == "busybox", h.first.handles(c.StopSignal)
	isRestart := g.restarting != nil
	switch {
	case h.rules.ShellsPassSignalsOn && isShell, !isRestart && isShell && !isHandled:
		return false
	case h.rules.ShellsPassSignalsOn:
	case isRestart && !isHandled && !c.HasInit: // the kernel drops it
		g.signalKept = KeptByKernel
		if isShell {
			g.signalKept = KeptByShell
		}
		return true
	case isShell && !isRestart && h.hasAskedShell:
		return g.signalKept == NotKept
	case isShell:
		g.signalKept = KeptByShell // until it sends a signal
		h.hasAskedShell = !isRestart
		if h.hasAskedShell {
			g.kernel.At(g.kernel.Now().Add(g.GracePeriod()), g.actor, sendTerminate, 0)
		}
	}
	h.first.queue(h.sentBy(0, c.StopSignal, child.FromKill))
	return true
}

// handles reports whether a signal reaches the process even as process 1. One that is blocked may be awaited.
func (p *process) handles(s syscall.Signal) bool {
	return s == syscall.SIGKILL || slices.ContainsFunc(p.threads(), func(t *thread) bool {
		state := t.Signals()
		return state.Caught.Has(s) || state.Blocked.Has(s)
	})
}

// noteSignalSent is called for each signal that a process sends.
func (h *host) noteSignalSent(sender *process) {
	if sender == h.first {
		h.guest.signalKept = NotKept
	}
}

// stopSignal returns the container's stop signal, unless the process ignores that, as bash does SIGQUIT.
func (p *process) stopSignal() syscall.Signal {
	c, threads := p.host.container(), p.threads()
	if c == nil || p.host.rules.BasicContainers || len(threads) == 0 || threads[0].Signals().Ignored.Has(c.StopSignal) {
		return syscall.SIGTERM
	}
	return c.StopSignal
}

//go:build linux && (amd64 || arm64)

package trap

import (
	"slices"
	"syscall"
)

// stopState is how signals have stopped a process. Its real threads are stopped anyway; the scheduler passes them over.
type stopState struct {
	stopped bool
	held    []func() // sends a signal that has come meanwhile
	// unreported is the latest stop or continuation, until the parent has waited for it.
	unreported childChange
}

func (p *process) stop(s syscall.Signal) {
	p.stopped = true
	p.report(childChange{childStopped, int(s)})
}

// holdsBack reports whether a signal must wait because the process is stopped. SIGCONT ends that, whatever its handler.
func (p *process) holdsBack(info siginfo, send func(siginfo)) bool {
	switch s := syscall.Signal(info.Signal); {
	case !p.stopped || s == syscall.SIGKILL:
		return false
	case s == syscall.SIGCONT:
		p.goOn()
		return p.ended
	case !slices.Contains(stopping, s): // SIGCONT would discard it
		p.held = append(p.held, func() { send(info) })
	}
	return true
}

func (p *process) goOn() {
	held := p.held
	p.stopped, p.held = false, nil
	p.report(childChange{childContinued, int(syscall.SIGCONT)})
	for _, send := range held {
		if !p.ended {
			send()
		}
	}
}

func (p *process) report(c childChange) {
	p.unreported = c
	if p.host.changed(); p.parent != nil {
		p.parent.childChanged(p, c)
	}
}

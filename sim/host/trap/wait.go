//go:build linux && (amd64 || arm64)

package trap

import (
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// What a parent learns of its children, by SIGCHLD and by waiting, and who the parent is.

// childChange is what has happened to a process, as siginfo_t says it.
type childChange struct {
	code   int32
	status int // the exit code, or the signal
}

const childExited, childKilled, childStopped, childContinued = 1, 2, 5, 6

func (e Exit) change() childChange {
	if e.Signal != 0 {
		return childChange{childKilled, int(e.Signal)}
	}
	return childChange{childExited, e.Code}
}

// waitStatus is how wait4 encodes it.
func (c childChange) waitStatus() int32 {
	switch c.code {
	case childExited:
		return int32(c.status << 8)
	case childStopped:
		return int32(c.status<<8 | 0x7f)
	case childContinued:
		return 0xffff
	}
	return int32(c.status)
}

func (c childChange) info(of *process) siginfo {
	info := of.host.sentBy(of.id, syscall.SIGCHLD, c.code)
	info.Value = uint64(c.status)
	return info
}

// childChanged sends SIGCHLD, and reaps a child that has ended if the process has asked for that.
func (p *process) childChanged(of *process, c childChange) {
	const noStops, noZombies = 1, 2 // SA_NOCLDSTOP and SA_NOCLDWAIT
	threads := p.threads()
	if len(threads) == 0 {
		return
	}
	t := threads[0]
	state, flags := t.Signals(), uint64(0)
	if !p.host.rules.RealSignals && (state.Caught | state.Blocked).Has(syscall.SIGCHLD) {
		flags = t.ActionFlags(syscall.SIGCHLD, state)
	}
	ignored := state.Ignored.Has(syscall.SIGCHLD)
	if of.ended && (ignored || flags&noZombies != 0) {
		of.reap()
	}
	switch {
	case ignored || !of.ended && flags&noStops != 0:
	case p.host.rules.RealSignals && len(threads) == 1 && t.id == p.id && (state.Pending & state.Caught &^ state.Blocked).Has(syscall.SIGCHLD):
		// The real kernel has sent it too, and a second one would run the handler twice.
		t.signaled = true
		p.host.changed()
	default:
		p.queue(c.info(of))
	}
}

func (p *process) reap() {
	p.host.processes = slices.DeleteFunc(p.host.processes, func(o *process) bool { return o == p })
}

// kinship is what prctl has set about a process's parent and descendants.
type kinship struct {
	creator     *thread        // the thread of its parent that has made it
	deathSignal syscall.Signal // is sent when that thread ends
	subreaper   bool           // it adopts the orphans among its descendants
}

// leaveChildren is for a thread that exits while another one of its process goes on.
func (t *thread) leaveChildren(heir *thread) {
	for _, p := range slices.Clone(t.host.processes) {
		if p.creator == t {
			p.creator = heir
			p.mourn()
		}
	}
}

func (p *process) mourn() {
	if p.deathSignal != 0 && p.host.alive() {
		p.queue(p.host.sentBy(p.parentID(), p.deathSignal, child.FromKill))
	}
}

// orphanChildren is for a process that has ended.
func (p *process) orphanChildren() {
	heir := p.parent
	for heir != nil && !heir.subreaper {
		heir = heir.parent
	}
	for _, o := range slices.Clone(p.host.processes) {
		if o.parent != p {
			continue
		}
		if o.mourn(); o.parent == p {
			o.parent, o.creator = heir, nil
		}
		if o.ended && heir != nil {
			heir.childChanged(o, o.exit.change())
		}
	}
}

// The options of wait4 and waitid.
const (
	waitNoHang    = 1
	waitStopped   = 2
	waitEnded     = 4
	waitContinued = 8
	waitNoWait    = 0x1000000
)

func (t *thread) wait4() result {
	return t.awaitChild(t.int(0), t.int(2)|waitEnded, func(p *process, c childChange) result {
		storeOptional(t, t.Args[1], c.waitStatus())
		storeOptional(t, t.Args[3], usageOf(p.used+p.reaped))
		return result(p.id)
	})
}

func (t *thread) waitid() result {
	const all, byID, byGroup = 0, 1, 2
	type head [7]int32 // the part of siginfo_t that Linux writes
	id, known := map[int]int{all: -1, byID: t.int(1), byGroup: -t.int(1)}[t.int(0)]
	if !known || !t.has(3, waitEnded|waitStopped|waitContinued) {
		return fail(syscall.EINVAL)
	}
	storeOptional(t, t.Args[2], head{})
	return t.awaitChild(id, t.int(3), func(p *process, c childChange) result {
		return storeOptional(t, t.Args[2], head{int32(syscall.SIGCHLD), 0, c.code, 0, int32(p.id), int32(t.host.user().uid), int32(c.status)})
	})
}

// news returns what a wait with the options reports of the process, if anything.
func (p *process) news(options int) (childChange, bool) {
	if p.ended {
		return p.exit.change(), options&waitEnded != 0
	}
	c := p.unreported
	return c, c.code == childStopped && options&waitStopped != 0 || c.code == childContinued && options&waitContinued != 0
}

// awaitChild waits for news of a child that the id selects, and reaps it if it has ended.
func (t *thread) awaitChild(id, options int, report func(*process, childChange) result) result {
	return t.retry(wait{deadline: never, interrupted: restarts, attempt: func() result {
		r := fail(syscall.ECHILD)
		for _, p := range t.host.processes {
			if p.parent != t.process || !p.matches(id, t.process) {
				continue
			}
			if c, ok := p.news(options); ok {
				if options&waitNoWait == 0 {
					t.process.acknowledge(p)
				}
				return report(p, c)
			}
			if r = blocked; options&waitNoHang != 0 {
				r = 0
			}
		}
		return r
	}})
}

func (p *process) acknowledge(of *process) {
	if of.unreported = (childChange{}); of.ended {
		p.reaped += of.used + of.reaped
		of.reap()
	}
}

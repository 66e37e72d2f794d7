//go:build amd64 || arm64

package trap

import (
	"syscall"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// reader returns what collects the call sites of the thread's process, or nil.
func (t *thread) reader() *processes.Process {
	h, p := t.host, t.process
	if h.guest.sites == nil || h.guest.step != nil {
		return nil
	}
	if p.sites == nil && processes.IsReadable(p.executable) {
		p.sites = h.guest.sites.Process(p.executable, h.probeStubs())
	}
	if p.sites == nil && p.isUsersGo {
		p.sites = h.guest.sites.GoProcess(h.guest.realFile(p.executable), h.guest.config.Program.Dir)
	}
	return p.sites
}

func (h *host) probeStubs() *hotspot.Stubs {
	if h.stubs == nil {
		h.stubs = &hotspot.Stubs{Address: child.SpareCode, Size: child.SpareCodeSize}
	}
	return h.stubs
}

func (t *thread) stopped() processes.Thread {
	maps := func() []byte { return t.ProcFile("maps") }
	return processes.Thread{Thread: remote.Thread{ID: t.id, ExitWord: t.clearID}, Memory: t.Thread, Maps: maps, Auxv: t.auxv}
}

// observe shows the collector a thread that has stopped in a call, and reports whether that call is to be handled. The calls of
// probes and hooks are neither counted nor traced, and draw nothing, so the run stays the same.
func (t *thread) observe() bool {
	r := t.reader()
	for goesOn := true; goesOn; {
		switch {
		case t.isInHook():
			goesOn = t.passHook()
		case t.Number == syscall.SYS_FUTEX && t.Args[1] == hotspot.ProbeOperation && t.host.stubs != nil:
			t.passFuture()
			if r != nil {
				r.Probed(t.stopped(), t.Args[0])
			}
			goesOn = t.host.survived(t, t.Return(0))
		default:
			t.searchFutures()
			if r != nil {
				r.Stopped(t.stopped(), t.mayWake())
			}
			return true
		}
	}
	return false
}

// mayWake reports whether the current call starts a thread, or can end the wait of one.
func (t *thread) mayWake() bool {
	switch t.Number {
	case syscall.SYS_FUTEX:
		return t.int(1)&^(futexPrivate|futexRealtime) == futexWakeOp
	case syscall.SYS_WRITE:
		return t.int(0) > syscall.Stderr
	}
	return t.Number == syscall.SYS_CLONE || t.Number == syscall.SYS_SENDTO
}

// beginWait is called when a thread has blocked.
func (t *thread) beginWait() {
	if r := t.reader(); r != nil && t.waiting == (processes.Wait{}) {
		t.waiting = r.Waits()
		if t.Number == syscall.SYS_EPOLL_PWAIT {
			r.Polls(t.stopped())
		}
	}
}

// endWait is called before a thread runs again, or is gone.
func (t *thread) endWait(until clock.Instant) {
	if r := t.reader(); r != nil {
		r.Waited(t.stopped(), t.waiting, until, t.row().name)
		t.waiting = processes.Wait{}
	}
}

func (h *host) endWaits(until clock.Instant) {
	for i := 0; h.guest.sites != nil && h.group != nil && i < len(h.threads); i++ {
		h.threads[i].endWait(until)
		if r := h.threads[i].reader(); r != nil && until != clock.Never {
			r.Ends()
		}
	}
}

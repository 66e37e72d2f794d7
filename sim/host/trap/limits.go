//go:build linux && (amd64 || arm64)

package trap

import (
	"strings"
	"syscall"
)

// refuse fails a call that is not simulated, and names it in the history.
func (t *thread) refuse(what string, errno syscall.Errno) result {
	r := t.newRefusal("was refused "+what, doWithout, errno)
	if c := t.row(); c.support == isRefused {
		r.name = c.name
	}
	t.host.guest.refused(r)
	return fail(errno)
}

// atPoint counts a crash point, and then makes the call. If a fault is due there, the thread first waits until it is released.
func (t *thread) atPoint(event, subject string, call func() result) result {
	h := t.host
	now := h.guest.kernel.Now()
	if h.points == nil || h.booting || !h.points.Awaited(event, now) {
		return call()
	}
	begin := h.points.Reach(event, now)
	if begin == nil {
		return call()
	}
	h.guest.explain(strings.TrimSpace("crash point " + event + " in " + t.describe() + ": " + t.row().name + " " + subject))
	released := false
	begin(func() {
		released = true
		h.changed()
	})
	return t.block(wait{deadline: never, attempt: func() result {
		if !released {
			return blocked
		}
		t.wait = wait{deadline: never}
		return call()
	}})
}

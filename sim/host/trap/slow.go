//go:build linux && (amd64 || arm64)

package trap

import "github.com/zoobreak/zoobreak/sim/host/machine/socket"

// isSlowOn reports whether a read or write of a socket must wait for the processor. Unix sockets are free, because runtimes
// wake their own threads through them. So is a fixed boot, which must be the same in every run.
func (h *host) isSlowOn(s *socketFile) bool {
	return h.guest.config.CPU.IsSlow() && !h.booting && s.Family() != socket.Unix
}

// awaitCPU blocks the thread for one task of a slow host, and then goes on with its call. To the program the thread is
// computing, so no signal interrupts that.
func (t *thread) awaitCPU(rest func() result) result {
	finished := false
	r := t.block(wait{deadline: never, attempt: func() result {
		if !finished {
			return blocked
		}
		t.wait = wait{deadline: never}
		return rest()
	}})
	t.host.guest.config.CPU.Submit(func() {
		finished = true
		t.host.changed()
	})
	return r
}

// noteRead is called when the thread's call has taken bytes from a socket.
func (t *thread) noteRead(s *socketFile, bytes int) {
	t.owesCPU = t.owesCPU || bytes > 0 && t.host.isSlowOn(s)
}

// payForRead delays the result of a completed call that has read data.
func (t *thread) payForRead(r result) {
	t.owesCPU = false
	t.awaitCPU(func() result { return r })
}

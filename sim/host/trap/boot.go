//go:build linux && (amd64 || arm64)

package trap

import (
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/internal/memfile"
)

// A fixed boot makes all restarts of a guest begin alike, so that a snapshot can replace that part. The program sees the
// clocks of the start of the run, and process ids, random bytes and thread choices that depend only on the start-up. The boot
// takes no virtual time, and ends when the program first uses its state or the network, or would wait. Then its clocks jump to the
// present, as if it had been paused. That happens with a snapshot and without.

// fixedIncarnation is the incarnation whose ids a fixed boot has.
const fixedIncarnation = 2

// hasFixedBoot reports whether the incarnation that is starting does.
func (g *Guest) hasFixedBoot() bool { return g.config.State != "" && g.machine.Incarnation > 1 }

// endBoot may be called while a thread's call is being handled. It does nothing unless the host is in a fixed boot.
func (h *host) endBoot() {
	if !h.booting {
		return
	}
	h.group.EndBoot()
	if h.charged != nil {
		h.account()
	}
	h.booting = false
	h.reseed()
	if h.readClock(); h.charged != nil {
		h.beginAccounting(h.charged)
	}
}

// endBootAt is called with each path that the program names.
func (h *host) endBootAt(name string) {
	if h.booting && within(name, h.guest.config.State) {
		h.endBoot()
	}
}

// newMemory ends a fixed boot, because its snapshot has no memory files.
func (h *host) newMemory() (memfile.Memory, syscall.Errno) {
	h.endBoot()
	return h.guest.config.Tape.NewMemory()
}

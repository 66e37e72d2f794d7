//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"syscall"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/simclock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/internal/memfile"
)

// A fixed boot makes all restarts of a guest begin alike, so that a snapshot can replace that part. The program sees the
// clocks of the start of the run, and process ids, random bytes and thread choices that depend only on the start-up. The boot
// takes no virtual time, and ends when the program first uses its state or the network, or would wait. Then its clocks jump to the
// present, as if it had been paused. That happens with a snapshot and without. Clients have a stricter kind: see boot_client.go.

// fixedIncarnation is the incarnation whose ids a fixed boot has.
const fixedIncarnation = 2

// hasFixedBoot reports whether the incarnation that is starting does.
func (g *Guest) hasFixedBoot() bool { return g.config.State != "" && g.machine.Incarnation > 1 }

// endBoot may be called while a thread's call is being handled. It does nothing unless the host is in a fixed boot.
func (h *host) endBoot() {
	if !h.booting {
		return
	}
	if h.charged != nil {
		h.account()
	}
	if h.boot != nil {
		h.endClientBoot()
	} else {
		h.leaveBoot()
	}
	if h.charged != nil {
		h.beginAccounting(h.charged)
	}
}

// leaveBoot gives the host its real processes, its own randomness and the present time.
func (h *host) leaveBoot() {
	h.group.EndBoot()
	h.booting = false
	h.reseed()
	h.readClock()
}

// finishBoot is called when no thread of a booting host can go on at this instant.
func (h *host) finishBoot() {
	for h.booting && h.alive() {
		if !h.passBootTime() {
			h.endBoot()
		}
		h.runThreads()
	}
}

// bootName tells apart the boots of a start-up's hosts.
func (h *host) bootName() string {
	name := h.guest.config.HostName
	if h.guest.runsPrevious() {
		name += " previous"
	}
	if h.boot != nil {
		return fmt.Sprint(name, " ", h.guest.machine.Incarnation)
	}
	return name
}

// bootKey is the source of a boot's randomness.
func (h *host) bootKey() rng.Key {
	if h.boot != nil {
		return h.boot.key
	}
	return h.guest.config.Machine.Key.Of("fixed boot")
}

// bootClock returns the time within a boot.
func (h *host) bootClock() clock.Now {
	if h.boot != nil {
		return clock.Now{Wall: simclock.Start + clock.Wall(h.boot.now), Mono: clock.Instant(h.boot.now)}
	}
	return clock.Now{Wall: simclock.Start}
}

// endBootAt is called with each path that the program names.
func (t *thread) endBootAt(name string) {
	switch h := t.host; {
	case h.boot != nil && t.endsClientBootAt(name), h.booting && h.boot == nil && within(name, h.guest.config.State):
		h.endBoot()
	}
}

// endBootBefore is called with each trapped call.
func (t *thread) endBootBefore(c *call) {
	if t.host.boot != nil && t.endsClientBoot(c) {
		t.host.endBoot()
	}
}

// newMemory ends a fixed boot, because its snapshot has no memory files.
func (h *host) newMemory() (memfile.Memory, syscall.Errno) {
	h.endBoot()
	return h.guest.config.Tape.NewMemory()
}

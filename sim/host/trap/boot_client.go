//go:build linux && (amd64 || arm64)

package trap

import (
	"strings"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// A client's boot is a fixed boot that the user's code cannot tell from a cold start:
//
//   - It ends before that code, and before the program prints, changes a file, uses the network or starts a process.
//   - Each incarnation has a boot of its own, and so its own process id and random bytes.
//   - Time passes within it as usual, on a clock that begins just before the run. At its end the clock moves forward to the
//     time of the restart, and so do the start times that the kernel and a JVM have kept.

// lastBootedIncarnation is the last that has such a boot. Later ones are too rare to be worth the memory of a snapshot.
const lastBootedIncarnation = 3

// longestBoot ends a boot that only waits.
const longestBoot = int64(time.Second)

// clientBoot is the state of a boot that has not ended.
type clientBoot struct {
	program.Boot
	key rng.Key
	now int64 // on its clock, which shows 0 at the start of the run
}

// newClientBoot returns nil if the incarnation that is starting has none.
func (g *Guest) newClientBoot(p *program.Program) *clientBoot {
	if n := g.machine.Incarnation; !g.config.ClientBoots || n == 1 || n > lastBootedIncarnation {
		return nil
	}
	b := program.BootOf(p)
	if b == nil {
		return nil
	}
	// Each boot begins at another time, because a JVM seeds some generators from its clock.
	key := g.config.Machine.Key.Of("client boot").Int(uint64(g.machine.Incarnation))
	return &clientBoot{Boot: b, key: key, now: -int64(key.Of("start").Below(uint64(time.Second)))}
}

// passBootTime moves the boot's clock to the next deadline, and reports whether the boot may go on.
func (h *host) passBootTime() bool {
	next := h.nextDeadline()
	if h.boot == nil || next > h.started+longestBoot {
		return false
	}
	h.boot.now = max(next, h.mono) - h.uptime
	h.readClock()
	h.fireTimers()
	return true
}

// endsClientBoot reports whether the call that the thread is about to make has an effect outside its process.
func (t *thread) endsClientBoot(c *call) bool {
	switch c.name {
	case "write", "writev", "fork", "vfork":
		return true
	case "clone":
		return t.Args[0]&syscall.CLONE_THREAD == 0
	case "open", "openat", "stat", "lstat", "newfstatat", "statfs", "access", "faccessat", "faccessat2", "readlink", "readlinkat", "ioctl", "fcntl":
		return false
	}
	return c.has(takesPath)
}

// endsClientBootAt reports whether the current call must not use a path within the boot.
func (t *thread) endsClientBootAt(name string) bool {
	const changes = syscall.O_WRONLY | syscall.O_RDWR | syscall.O_CREAT | syscall.O_TRUNC | fs.TempFile
	use, flags := program.PathUse{Name: name, Threads: len(t.host.threads)}, 0
	switch t.row().name {
	case "open":
		use.Opens, flags = true, t.int(1)
	case "openat":
		use.Opens, flags = true, t.int(2)
	}
	return flags&changes != 0 && !strings.HasPrefix(name, "/proc/") || t.host.boot.EndsAt(use)
}

// endClientBoot moves the host to the present, as if the boot had begun now. The host rests for as long as the boot has taken.
func (h *host) endClientBoot() {
	t, length, wall := h.threads[0], h.now()-h.started, h.started+h.offset(clockRealtime)
	var ticks, dates []tape.Word
	if t.process.jvm != nil {
		ticks, dates = t.findJVMStart(wall, length)
	}
	h.boot = nil
	h.leaveBoot()
	delay := h.mono - h.started
	t.shift(ticks, delay)
	t.shift(dates, (h.mono+h.offset(clockRealtime)-wall)/int64(time.Millisecond))
	h.started, t.process.started = h.mono, t.process.started+delay
	h.page.Now, h.restUntil = h.mono+length, h.mono+length
}

// findJVMStart returns the words from which HotSpot computes its uptime and reports its start time. They have no symbols, so they
// are found by their values: one of the first readings of the monotonic clock, and the milliseconds of the wall clock.
func (t *thread) findJVMStart(wall, length int64) (ticks, dates []tape.Word) {
	const firstReadings, millisecond = 16 * (readingStep + readingJitter), int64(time.Millisecond)
	started := t.host.started
	return t.FindInLibrary("libjvm.so", started+1, started+firstReadings), t.FindInNativeHeap(wall/millisecond, (wall+length)/millisecond)
}

func (t *thread) shift(words []tape.Word, by int64) {
	for _, w := range words {
		tape.Store(t.Thread, w.Address, w.Value+by)
	}
}

//go:build linux && (amd64 || arm64)

package trap

import (
	"math"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// result is what a system call returns: a value, a negated error number, or one of the constants below.
type result int64

const (
	native  result = math.MinInt64 + iota // the real kernel is to make the call
	blocked                               // the thread waits, as its wait says
	gone                                  // the thread has ended
	again                                 // the thread is stopped in another call, which has not begun
)

// restart is the kernel's ERESTARTSYS: after the signal handler the call fails with EINTR, or is repeated under SA_RESTART.
const restart result = -512

func fail(errno syscall.Errno) result { return -result(errno) }

// count is the result of a call that returns a number or an error.
func count(n int, errno syscall.Errno) result {
	if errno != 0 {
		return fail(errno)
	}
	return result(n)
}

// never is the deadline of a wait without one.
const never = math.MaxInt64

// thread is a thread of a simulated process. Unless it is the one that runs, it is stopped in a system call and has a wait.
type thread struct {
	onVolume bool // its call has named a file of a volume
	*tape.Thread
	host    *host
	process *process
	id      int
	name    string
	nice    int
	identity

	used   int64 // processor time, in nanoseconds
	spin   spinState
	late   lateness
	busy   busyState
	habits habits

	hasBlocked bool // in its current call

	wait     wait
	signaled bool                // a handler will run when it is resumed
	cost     cost                // of the current call
	faulted  bool                // the current call has touched memory that is not mapped
	owesCPU  bool                // the current call has read from the network while the host was slow
	epilogue func(result) result // if set, it gets the result of the current call, however long that waits

	clearID      uint64    // the word that is cleared, and woken, when it exits
	kernelClears bool      // the real kernel knows of that word
	partial      [2][]byte // the incomplete lines that it has written to standard output and error
	borrowed     []byte    // see borrow

	keepsConnection bool // see noteConnect

	lastWords     lines.LastWords
	diesOnPurpose bool // see recorded.BackgroundCrash.OnPurpose
	waiting       processes.Wait
}

// wait is what a stopped thread waits for.
type wait struct {
	// attempt completes the call, or returns blocked. It is repeated whenever something on the host has changed.
	attempt func() result
	// At the deadline, on the monotonic clock, the call returns late.
	deadline int64
	late     result
	// interrupted, if set, ends the call when a signal handler is to run.
	interrupted func() result

	futex futexWait
	seen  uint64 // the host's count of changes at the last attempt
}

// done is the wait of a thread whose call has completed.
func done(r result) wait { return wait{deadline: math.MinInt64, late: r} }

func restarts() result   { return restart }
func interrupts() result { return fail(syscall.EINTR) }

func (t *thread) block(w wait) result {
	w.seen = t.host.changes
	t.wait, t.late.hasSlept, t.hasBlocked = w, true, true
	t.beginWait()
	t.wakeMonitor()
	return blocked
}

// retry makes an attempt, and if that cannot complete, waits to make it again.
func (t *thread) retry(w wait) result {
	if r := w.attempt(); r != blocked {
		return r
	}
	if w.deadline <= t.host.now() {
		return w.late
	}
	return t.block(w)
}

// andThen has f called with the result of the current call, if that succeeds.
func (t *thread) andThen(r result, f func(result)) result {
	t.epilogue = func(r result) result {
		if r >= 0 {
			f(r)
		}
		return r
	}
	return r
}

// The arguments of the current call.

func (t *thread) int(i int) int        { return int(int32(t.Args[i])) }
func (t *thread) long(i int) int       { return int(t.Args[i]) }
func (t *thread) has(i, bits int) bool { return t.long(i)&bits != 0 }

// The functions below access the thread's memory. If that is not mapped, the call fails with EFAULT whatever its handler returns.

func load[T comparable](t *thread, address uint64) T {
	v, ok := tape.Load[T](t.Thread, address)
	t.faulted = t.faulted || !ok
	return v
}

// store returns the result of a call that ends with it.
func store[T comparable](t *thread, address uint64, v T) result {
	if address == 0 && t.host.rules.NullPointersIgnored {
		return 0
	}
	t.faulted = t.faulted || !tape.Store(t.Thread, address, v)
	return 0
}

// storeOptional is store for a result that the caller may decline with a null pointer.
func storeOptional[T comparable](t *thread, address uint64, v T) result {
	if address == 0 {
		return 0
	}
	return store(t, address, v)
}

// refusesNull is for a required pointer whose handler is shared with calls in which it is optional.
func (t *thread) refusesNull(address uint64) bool {
	return address == 0 && !t.host.rules.NullPointersIgnored
}

// maxTransfer bounds what one call reads or writes, as Linux does at a greater size.
const maxTransfer = 64 << 20

func (t *thread) bytes(address uint64, size int) []byte {
	b := make([]byte, max(0, min(size, maxTransfer)))
	t.faulted = t.faulted || !t.Read(address, b)
	return b
}

// put stores bytes, and returns their number.
func (t *thread) put(address uint64, b []byte) result {
	t.faulted = t.faulted || !t.Write(address, b)
	return result(len(b))
}

func (t *thread) text(address uint64) string {
	s, ok := t.String(address)
	t.faulted = t.faulted || !ok
	return s
}

// segment is struct iovec.
type segment struct{ address, size uint64 }

// segments is a buffer in the thread's memory.
type segments []segment

func (t *thread) segments(address uint64, n int) segments {
	const maxSegments = 1024
	return loadAll[segment](t, address, min(n, maxSegments))
}

func (s segments) size() (n int) {
	for _, part := range s {
		n += int(min(part.size, maxTransfer))
	}
	return min(n, maxTransfer)
}

func (t *thread) gather(s segments) []byte { return t.gatherInto(make([]byte, s.size()), s) }

// borrow is gather for bytes that nothing keeps after the current call. They stay valid while that call waits.
func (t *thread) borrow(s segments) []byte {
	const maxKept = 256 << 10
	if s.size() > maxKept {
		return t.gather(s)
	}
	t.borrowed = slices.Grow(t.borrowed[:0], s.size())
	return t.gatherInto(t.borrowed[:s.size()], s)
}

func (t *thread) gatherInto(b []byte, s segments) []byte {
	for rest := b; len(rest) > 0; s = s[1:] {
		n := min(s[0].size, uint64(len(rest)))
		t.faulted = t.faulted || !t.Read(s[0].address, rest[:n])
		rest = rest[n:]
	}
	return b
}

func (t *thread) scatter(s segments, b []byte) {
	for ; len(b) > 0; s = s[1:] {
		n := min(s[0].size, uint64(len(b)))
		t.put(s[0].address, b[:n])
		b = b[n:]
	}
}

func loadAll[T comparable](t *thread, address uint64, n int) []T {
	all := make([]T, max(n, 0))
	t.faulted = t.faulted || !t.Read(address, child.Bytes(all))
	return all
}

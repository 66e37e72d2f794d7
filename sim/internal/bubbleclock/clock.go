//go:build !go1.29 && !race

package bubbleclock

import (
	"time"
	"unsafe"
)

// Clock is the clock of one bubble. Only one goroutine of that bubble may use it, and only while GOMAXPROCS is 1.
// A nil Clock is never idle, and skips nothing.
type Clock struct{ bubble *bubble }

// Open returns the clock of the caller's bubble, or nil if the runtime's structures are not as expected.
func Open() *Clock {
	const delay = 1000 * time.Hour
	now := time.Now().UnixNano()
	probe := time.AfterFunc(delay, func() {})
	defer probe.Stop()
	t := (*timer)(unsafe.Pointer(probe))
	if !t.isFake || t.when != now+int64(delay) || t.period != 0 || t.heap == nil {
		return nil
	}
	b := (*bubble)(unsafe.Add(unsafe.Pointer(t.heap), -int(unsafe.Offsetof(bubble{}.timers))))
	if next := b.timers.next(); b.now != now || next < now || next > t.when || b.running < 1 || b.running >= b.total {
		return nil
	}
	return &Clock{b}
}

// Idle reports whether synctest.Wait would return without running anything.
func (c *Clock) Idle() bool { return c != nil && c.bubble.idleThrough(c.bubble.now) }

// Skip moves the clock forward by d, as time.Sleep would. It reports false, and does nothing, if another goroutine can run
// or a timer is due by then.
func (c *Clock) Skip(d time.Duration) bool {
	if c == nil {
		return false
	}
	procPin() // no goroutine may set a timer between the test and the move
	defer procUnpin()
	end := c.bubble.now + int64(d)
	if end < c.bubble.now || !c.bubble.idleThrough(end) {
		return false
	}
	c.bubble.now = end
	return true
}

// Goroutines returns how many the bubble has. A nil Clock does not know.
func (c *Clock) Goroutines() (n int, known bool) {
	if c == nil {
		return 0, false
	}
	return c.bubble.total, true
}

// idleThrough reports whether nothing but the caller runs before the clock has passed an instant.
func (b *bubble) idleThrough(instant int64) bool {
	return b.running == 1 && b.active == 0 && b.timers.next() > instant
}

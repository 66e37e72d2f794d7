//go:build !go1.29 && !race

package bubbleclock

import (
	"math"
	"sync/atomic"
	"unsafe"
)

// These types have the layout of runtime.timeTimer, runtime.timers and runtime.synctestBubble in the releases that
// the build constraint admits. make overlay compares them with a new release.

type timer struct {
	_ unsafe.Pointer // channel
	_ uintptr        // a flag, or since Go 1.28 a pointer
	timerState
}

type timerState struct {
	_            uintptr // mutex
	_            [3]uint8
	isFake       bool
	_            [2]uint32
	when, period int64
	_            func()
	_            [2]unsafe.Pointer // argument
	_            uintptr
	heap         *timers
}

type timers struct {
	_               uintptr // mutex
	_               []byte  // heap
	_               [2]uint32
	_               uintptr
	minWhenHeap     atomic.Int64
	minWhenModified atomic.Int64
}

type bubble struct {
	_       uintptr // mutex
	timers  timers
	_       uint64
	now     int64
	_       [3]unsafe.Pointer // goroutines
	_       [2]bool
	total   int // goroutines
	running int // those that are not durably blocked
	active  int
}

// next returns an instant before which no timer is due. A stopped timer may still count. The runtime writes 0 for none.
func (t *timers) next() int64 {
	next := int64(math.MaxInt64)
	for _, when := range [...]int64{t.minWhenModified.Load(), t.minWhenHeap.Load()} {
		if when != 0 {
			next = min(next, when)
		}
	}
	return next
}

// The runtime keeps these two available to other packages. Between them, the caller is not preempted.

//go:linkname procPin runtime.procPin
func procPin() int

//go:linkname procUnpin runtime.procUnpin
func procUnpin()

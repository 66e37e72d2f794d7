//go:build linux && (amd64 || arm64)

package trap_test

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// busyGuest polls in the named way until another goroutine tells it to stop, and prints how often.
func busyGuest(args []string) {
	closed, idle, set := make(chan int), make(chan int), map[int]bool{1: true, 2: true}
	close(closed)
	poll := map[string]func(){
		"select": func() {
			select {
			case <-idle:
			case <-closed:
			}
		},
		"receive": func() { <-closed },
		"send": func() {
			select {
			case idle <- 1:
			default:
			}
		},
		"map": func() {
			for range set {
			}
		},
	}[args[0]]
	var stop atomic.Bool
	time.AfterFunc(time.Millisecond, func() { stop.Store(true) })
	laps := 0
	for ; !stop.Load(); laps++ {
		poll()
	}
	fmt.Println(laps)
}

func TestAGoroutineThatPollsIsPreemptedDeterministically(t *testing.T) {
	for _, way := range []string{"select", "receive", "send", "map"} {
		laps := run(t, 1, self("busy", way)...)
		assert.Regexp(t, `^\d{4,6}$`, laps, way)
		assert.Equal(t, laps, run(t, 1, self("busy", way)...), way)
	}
}

// tightGuest waits in loops that call no function, so only a signal can preempt them. It prints how long that has taken.
func tightGuest([]string) {
	busyGuest([]string{"select"}) // the signal that the runtime sends meanwhile is postponed
	start := time.Now()
	var flag atomic.Bool
	time.AfterFunc(time.Millisecond, func() { flag.Store(true) })
	for !flag.Load() {
	}
	var mu sync.Mutex
	done := false
	time.AfterFunc(time.Millisecond, func() {
		mu.Lock()
		defer mu.Unlock()
		done = true
	})
	for seen := false; !seen; {
		mu.Lock()
		seen = done
		mu.Unlock()
	}
	fmt.Println(time.Since(start))
}

func TestAGoroutineThatCallsNoFunctionIsPreemptedDeterministically(t *testing.T) {
	slowtest.EndToEnd(t)
	for seed := range uint64(3) {
		took := run(t, seed, self("tight")...)
		assert.Regexp(t, `\n[\d.]+ms$`, took)
		assert.Equal(t, took, run(t, seed, self("tight")...))
	}
}

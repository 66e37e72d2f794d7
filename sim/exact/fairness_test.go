//go:build zoobreak_exact

package exact_test

import (
	"context"
	"os"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
)

var pollLock sync.Mutex

// pollers make a condition, and the function that makes it true.
var pollers = map[string]func() (done func() bool, finish func()){
	"atomic value": func() (func() bool, func()) {
		var done atomic.Bool
		return done.Load, func() { done.Store(true) }
	},
	"context": func() (func() bool, func()) {
		ctx, cancel := context.WithCancel(context.Background())
		return func() bool { return ctx.Err() != nil }, cancel
	},
	"channel": func() (func() bool, func()) {
		c := make(chan bool)
		return func() bool {
			select {
			case <-c:
				return true
			default:
				return false
			}
		}, func() { close(c) }
	},
	"TryLock": func() (func() bool, func()) {
		var mu sync.Mutex
		mu.Lock()
		return mu.TryLock, mu.Unlock
	},
	"package-level mutex": func() (func() bool, func()) {
		done := false
		return func() bool { pollLock.Lock(); defer pollLock.Unlock(); return done }, func() { pollLock.Lock(); defer pollLock.Unlock(); done = true }
	},
}

// poll runs a program under a policy, and reports whether the history says that a yield was forced.
func poll(t *testing.T, policy string, program func(*guest.Process)) (out *outcome.Outcome, forced bool) {
	s := calm(1, program)
	p := s.Draw(1)
	p.Schedule = guest.Schedule{Policy: policy, Seed: 1}
	out, clean := scenarios.Run(s, p, scenarios.Options{History: true})
	require.True(t, clean, out.Findings())
	return out, slices.ContainsFunc(out.History.Ops, func(op history.Op) bool { return strings.Contains(op.Name, "was made to yield") })
}

// The number of iterations is logged, so equal digests show that the yield comes after a count.
func TestAPollingLoopYieldsAfterACount(t *testing.T) {
	for name, poller := range pollers {
		program := func(p *guest.Process) {
			done, finish := poller()
			go finish()
			n := 0
			for !done() {
				n++
			}
			p.Printf("%d", n)
		}
		for _, policy := range guest.Policies {
			first, forced := poll(t, policy, program)
			require.False(t, forced, "%s under %s", name, policy)
			second, _ := poll(t, policy, program)
			require.Equal(t, first.Digest, second.Digest, "%s under %s", name, policy)
		}
	}
}

// Calls of the functions of sync/atomic cannot be counted. Five such loops take less than the watchdog's patience.
func TestAForcedYieldIsNoted(t *testing.T) {
	_, forced := poll(t, "fifo", func(*guest.Process) {
		for range 5 {
			var done int32
			go atomic.StoreInt32(&done, 1)
			for atomic.LoadInt32(&done) == 0 {
			}
		}
	})
	require.True(t, forced)
}

// Check-then-act under a mutex of the run is a race that fifo cannot show.
func TestFinePoliciesPreemptAtMutexes(t *testing.T) {
	lostUpdates := func(policy string) (lost int) {
		poll(t, policy, func(*guest.Process) {
			for range 100 {
				var mu sync.Mutex
				var all sync.WaitGroup
				n := 0
				for range 2 {
					all.Go(func() {
						mu.Lock()
						old := n
						mu.Unlock()
						mu.Lock()
						defer mu.Unlock()
						n = old + 1
					})
				}
				all.Wait()
				lost += 2 - n
			}
		})
		return lost
	}
	require.Zero(t, lostUpdates("fifo"))
	require.NotZero(t, lostUpdates("random-fine"))
}

// The stock signal.Notify starts a goroutine that never blocks in the bubble's sense, which would stop virtual time.
func TestAGuestCanAskForSignals(t *testing.T) {
	poll(t, "fifo", func(*guest.Process) {
		_, stop := signal.NotifyContext(context.Background(), os.Interrupt)
		defer stop()
		time.Sleep(time.Second)
	})
}

func TestAGuestNeverMeasuresZero(t *testing.T) {
	var instant, second time.Duration
	poll(t, "fifo", func(*guest.Process) {
		start := time.Now()
		instant = time.Since(start)
		time.Sleep(time.Second)
		second = time.Since(start)
	})
	require.Equal(t, [2]time.Duration{1, time.Second}, [2]time.Duration{instant, second})
}

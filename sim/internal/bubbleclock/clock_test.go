//go:build !go1.29 && !race

package bubbleclock_test

import (
	"math"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/internal/bubbleclock"
)

func inBubble(t *testing.T, test func(*testing.T, *bubbleclock.Clock)) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	synctest.Test(t, func(t *testing.T) {
		synctest.Wait()
		c := bubbleclock.Open()
		require.NotNil(t, c, "the runtime of %s has another layout", runtime.Version())
		test(t, c)
	})
}

func TestSkipStopsBeforeATimer(t *testing.T) {
	inBubble(t, func(t *testing.T, c *bubbleclock.Clock) {
		start, woken := time.Now(), make(chan time.Time, 1)
		go func() {
			time.Sleep(time.Second)
			woken <- time.Now()
		}()
		synctest.Wait()
		require.True(t, c.Skip(time.Second-1))
		require.False(t, c.Skip(1))
		require.False(t, c.Skip(math.MaxInt64))
		require.Equal(t, time.Second-1, time.Since(start))
		require.Equal(t, time.Second, (<-woken).Sub(start))
	})
}

func TestSkipSeesATimerThatWasMovedEarlier(t *testing.T) {
	inBubble(t, func(t *testing.T, c *bubbleclock.Clock) {
		timer := time.AfterFunc(time.Hour, func() {})
		defer timer.Stop()
		require.True(t, c.Skip(time.Minute))
		timer.Reset(time.Second)
		require.False(t, c.Skip(time.Minute))
	})
}

// The runtime keeps a timer with a channel in its heap only while a goroutine waits for it.
func TestATimerThatNobodyWaitsForIsDueAfterASkip(t *testing.T) {
	inBubble(t, func(t *testing.T, c *bubbleclock.Clock) {
		start, timer := time.Now(), time.NewTimer(time.Second)
		require.True(t, c.Skip(time.Minute))
		require.Equal(t, time.Second, (<-timer.C).Sub(start))
		require.Equal(t, time.Minute, time.Since(start))
	})
}

func TestNothingIsSkippedWhileAnotherGoroutineCanRun(t *testing.T) {
	inBubble(t, func(t *testing.T, c *bubbleclock.Clock) {
		before, _ := c.Goroutines()
		wake := make(chan struct{})
		go func() { <-wake }()
		synctest.Wait()
		require.True(t, c.Idle())
		during, _ := c.Goroutines()

		close(wake)
		idle, skipped := c.Idle(), c.Skip(time.Second)
		require.False(t, idle)
		require.False(t, skipped)

		synctest.Wait()
		after, _ := c.Goroutines()
		require.Equal(t, []int{before + 1, before}, []int{during, after})
	})
}

func TestThereIsNoClockOutsideABubble(t *testing.T) {
	c := bubbleclock.Open()
	require.Nil(t, c)
	require.False(t, c.Idle())
	require.False(t, c.Skip(time.Second))
}

//go:build zoobreak_exact

package exact_test

import (
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
)

func TestTimePassesForAShortPollOfTheClock(t *testing.T) {
	for name, between := range map[string]func(){"spinning": func() {}, "yielding": runtime.Gosched} {
		var waited time.Duration
		program := func(p *guest.Process) {
			var done atomic.Bool
			start, n := time.Now(), 0
			time.AfterFunc(200*time.Millisecond, func() { done.Store(true) })
			for ; !done.Load() && time.Since(start) < 10*time.Second; n++ {
				between()
			}
			waited = time.Since(start)
			p.Printf("%d", n)
		}
		first, forced := poll(t, "pct", program)
		require.Empty(t, first.Findings(), name)
		require.False(t, forced, name)
		require.InDelta(t, 200*time.Millisecond, waited, float64(5*time.Millisecond), name)
		second, _ := poll(t, "pct", program)
		require.Equal(t, first.Digest, second.Digest, name)
	}
}

func TestManyReadingsOfTheClockTakeNoTimeBetweenWaits(t *testing.T) {
	var took time.Duration
	poll(t, "fifo", func(*guest.Process) {
		start := time.Now()
		for range 10 {
			for range 1_000_000 {
				_ = time.Now()
			}
			time.Sleep(time.Millisecond)
		}
		took = time.Since(start)
	})
	require.Equal(t, 10*time.Millisecond, took)
}

// findLoop runs a program that is given the end of its test, after which it must not use the processor.
func findLoop(t *testing.T, engine int, program func(p *guest.Process, over *atomic.Bool)) []outcome.Finding {
	over := new(atomic.Bool)
	defer over.Store(true)
	s := calm(1, func(p *guest.Process) { program(p, over) })
	p := s.Draw(1)
	p.Engine = engine
	out, _ := scenarios.Run(s, p, scenarios.Options{Guest: guest.Options{Patience: 2 * time.Second}})
	return out.Findings()
}

func TestAnEndlessPollOfTheClockIsABusyLoop(t *testing.T) {
	found := findLoop(t, 13, func(p *guest.Process, over *atomic.Bool) {
		<-p.Context().Done()
		go func() {
			for !over.Load() {
				_ = time.Now()
			}
		}()
	})
	require.Len(t, found, 1)
	require.Equal(t, "busy-loop", found[0].Rule)
}

func TestAShortPollOfAStoredPlanStaysABusyLoop(t *testing.T) {
	found := findLoop(t, 12, func(_ *guest.Process, over *atomic.Bool) {
		for start := time.Now(); !over.Load() && time.Since(start) < time.Millisecond; {
		}
	})
	require.Len(t, found, 1)
	require.Equal(t, "busy-loop", found[0].Rule)
}

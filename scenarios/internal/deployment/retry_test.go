package deployment

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// fakeWorld only passes time, until it is stopped after a minute.
type fakeWorld struct {
	World
	sim *sim.World
}

func (w fakeWorld) Sim() *sim.World { return w.sim }

func (w fakeWorld) Pass(d time.Duration) error {
	if end := w.sim.Kernel.Now().Add(d); end.Sub(0) <= time.Minute {
		return w.sim.Kernel.Run(end)
	}
	return ErrStopped
}

func TestRetryKeepsToItsLimits(t *testing.T) {
	fixed := supervisor.Backoff{Least: time.Second, Most: time.Second, Divisor: 1}
	growing := supervisor.Backoff{Least: time.Second, Most: time.Hour, Divisor: 1}
	// Times are in seconds. An attempt takes 2 s, or the whole of its timeout.
	for _, c := range []struct {
		name              string
		limits            retries
		deadline, readyAt int
		attempts          []int
		end               int
		err               error
	}{
		{name: "success", limits: retries{pause: fixed}, deadline: 20, readyAt: 5, attempts: []int{0, 3, 6}, end: 8},
		{name: "a last attempt after the deadline", limits: retries{pause: fixed}, deadline: 6, attempts: []int{0, 3, 6}, end: 8},
		{name: "none after it", limits: retries{pause: fixed, pausesFirst: true}, deadline: 6, attempts: []int{0, 3}, end: 6},
		{name: "pauses grow", limits: retries{pause: growing}, deadline: 10, attempts: []int{0, 4, 12}, end: 14},
		{name: "from the start", limits: retries{pause: growing, pauseFromStart: true}, deadline: 10, attempts: []int{0, 3, 8}, end: 10},
		{
			name: "timeouts double", limits: retries{pause: fixed, timeout: time.Second, maxTimeout: 3 * time.Second},
			deadline: 10, attempts: []int{0, 2, 5, 9}, end: 12,
		},
		{name: "a stop", limits: retries{pause: growing}, deadline: 99, attempts: []int{0, 4, 12, 28, 60}, end: 60, err: ErrStopped},
	} {
		t.Run(c.name, func(t *testing.T) {
			d := newEmpty(fakeWorld{sim: sim.New(sim.Config{Link: sim.LocalLink})}, nil, nil)
			now := func() int { return int(d.now().Sub(0).Seconds()) }
			c.limits.exhausted = func(clock.Instant) bool { return now() >= c.deadline }
			var attempts []int
			succeeded, err := d.retry(c.limits, func(timeout time.Duration) (attemptResult, error) {
				attempts = append(attempts, now())
				if timeout > 0 {
					return attemptTimedOut, d.world.Pass(timeout)
				}
				return succeededIf(c.readyAt > 0 && now() >= c.readyAt), d.world.Pass(2 * time.Second)
			})
			assert.Equal(t, c.err, err)
			assert.Equal(t, c.readyAt > 0, succeeded)
			assert.Equal(t, c.attempts, attempts)
			assert.Equal(t, c.end, now())
		})
	}
}

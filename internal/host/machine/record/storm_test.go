package record

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/private"
)

func TestARetryStorm(t *testing.T) {
	repeat := func(every, during time.Duration, lines ...string) []history.Warning {
		r := &Recorder{cfg: Config{Log: &history.Log{}, Client: 1, Name: "worker1"}}
		for at := time.Duration(0); at < during; at += every {
			for _, line := range lines {
				r.watchForStorm(fmt.Sprintf(line, at.Milliseconds()), clock.Instant(at))
			}
		}
		return private.Of(r.cfg.Log).Warnings
	}
	const fast, long, refused = 40 * time.Millisecond, 10 * time.Second, "WARNING job %d failed: connection refused"

	storm := repeat(fast, long, "Traceback (most recent call last): %d", "  File \"errors.py\", line %d", refused, "OSError: %d attempts failed")
	require.Len(t, storm, 1)
	require.Regexp(t, `^worker1 repeated one error 25 times a second, .*"job 3000 failed: connection refused"$`, storm[0].Message)
	require.Len(t, repeat(50*time.Microsecond, 4*time.Second, refused), 1, "a loop without a sleep")

	require.Empty(t, repeat(100*time.Millisecond, long, refused, refused, refused), "it tries three addresses, and sleeps")
	require.Empty(t, repeat(fast, 2*time.Second, refused), "a burst")
	require.Empty(t, repeat(fast, long, "job %d is done", "INFO job %d has 0 errors"))
}

func TestAServerThatRefusesItsCallersIsNotRetrying(t *testing.T) {
	warnings := func(process int, answer string) []history.Warning {
		log := &history.Log{}
		r := &Recorder{cfg: Config{Log: log, Client: process}}
		for at := clock.Instant(0); at < clock.Instant(10*time.Second); at = at.Add(25 * time.Millisecond) {
			r.watchForStorm("FATAL: still starting up", at)
			log.Ops = append(log.Ops, history.Op{Client: 1, ReturnAt: at, Error: answer})
		}
		return private.Of(log).Warnings
	}
	const refusal = "connection failed: FATAL: still starting up"
	require.Empty(t, warnings(history.ServerAsClient(1), refusal))
	require.Len(t, warnings(history.ServerAsClient(1), "timeout"), 1)
	require.Len(t, warnings(1, refusal), 1, "the caller itself retries")
}

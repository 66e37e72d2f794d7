package record

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/net"
)

func TestARetryStorm(t *testing.T) {
	repeat := func(every, during time.Duration, lines ...string) []*recorded.RepeatedError {
		r := &Recorder{cfg: Config{Log: &history.Log{}, Client: 1, Name: "worker1"}}
		for at := time.Duration(0); at < during; at += every {
			for _, line := range lines {
				r.watchForStorm(fmt.Sprintf(line, at.Milliseconds()), clock.Instant(at))
			}
		}
		return r.cfg.Log.RepeatedErrors
	}
	const fast, long, refused = 40 * time.Millisecond, 10 * time.Second, "WARNING job %d failed: connection refused"

	storm := repeat(fast, long, "Traceback (most recent call last): %d", "  File \"errors.py\", line %d", refused, "OSError: %d attempts failed")
	require.Len(t, storm, 2, "two errors, each noted once")
	require.Equal(t, "job 3000 failed: connection refused", storm[0].Message)
	require.Equal(t, []int{76, 75, 0}, []int{storm[0].Lines, storm[0].Rounds, storm[0].Prompted})
	require.Equal(t, clock.Instant(long-fast), storm[0].Until)
	require.Len(t, repeat(50*time.Microsecond, 4*time.Second, refused), 1, "a loop without a sleep")

	require.Empty(t, repeat(100*time.Millisecond, long, refused, refused, refused), "it tries three addresses, and sleeps")
	require.Empty(t, repeat(fast, 2*time.Second, refused), "a burst")
	require.Empty(t, repeat(fast, long, "job %d is done", "INFO job %d has 0 errors"))
}

func TestRoundsThatCallersPromptAreCounted(t *testing.T) {
	const called, dialed net.Conn = 1, 2
	prompted := func(process int, answer string, conn net.Conn) bool {
		log := &history.Log{}
		r := &Recorder{cfg: Config{Log: log, Client: process}}
		r.storms.countRequest(net.Event{Kind: net.Accepted, Conn: called})
		for at := clock.Instant(0); at < clock.Instant(10*time.Second); at = at.Add(25 * time.Millisecond) {
			r.storms.countRequest(net.Event{Kind: net.Received, Conn: conn})
			r.watchForStorm("FATAL: still starting up", at)
			log.Ops = append(log.Ops, history.Op{Client: 1, ReturnAt: at, Error: answer})
		}
		storm := log.RepeatedErrors[0]
		return storm.Prompted >= storm.Rounds
	}
	const refusal = "connection failed: FATAL: still starting up"
	require.True(t, prompted(history.ServerAsClient(1), refusal, dialed))
	require.True(t, prompted(1, "", called), "a client can have callers too")
	require.False(t, prompted(history.ServerAsClient(1), "timeout", dialed))
	require.False(t, prompted(1, refusal, dialed), "the caller itself retries")
}

package node

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
)

// The server that a client has left reports it once more, with the timeout that it had there.
func TestALateReportDoesNotShortenARenegotiatedTimeout(t *testing.T) {
	n := &Node{cfg: Config{Tick: time.Second}}
	s := noSessions(&n.cfg)
	s.add(n, 7, 6_000)
	s.heard(n, 7, 6_000, source{learner: 1})
	require.True(t, s.attach(n, 7, 60_000, source{learner: 2}))
	for _, stale := range []source{{learner: 1}, {client: 5}} {
		s.heard(n, 7, 6_000, stale)
		require.Equal(t, clock.Instant(61*time.Second), s.due())
	}
	s.heard(n, 7, 10_000, source{learner: 2})
	require.Equal(t, clock.Instant(11*time.Second), s.due(), "the client's present server knows its timeout")
}

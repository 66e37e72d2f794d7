package zootest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/zootest"
)

func TestASlowProcessAnswersLate(t *testing.T) {
	servers := redis(t, "no").Servers
	if !netns.Enter(t) {
		return
	}
	const cost = 50 * time.Millisecond
	for engine, want := range map[int][]time.Duration{
		8: {0, 2 * cost, 0}, // a read and a write
		7: {0, 0, 0},
	} {
		var took []time.Duration // before, during and after the fault
		ping := func(p *zootest.Process) {
			for i := range time.Duration(3) {
				time.Sleep((i+1)*time.Second - p.Elapsed())
				conn, err := p.Dial("tcp", "redis1:6379", time.Second)
				if err != nil {
					return
				}
				began := time.Now()
				if _, err := ask(p.Context(), conn, "PING"); err == nil {
					took = append(took, time.Since(began).Round(cost))
				}
				conn.Close()
			}
		}
		c := zootest.Cluster{Servers: servers, Clients: []zootest.Role{{Name: "user", Count: 1, Run: ping}}, Duration: 4 * time.Second}
		runWithFault(t, c, "at 1.5s for 1s slowcpu server 1 by 50ms", engine)
		require.Equal(t, want, took, "engine %d", engine)
	}
}

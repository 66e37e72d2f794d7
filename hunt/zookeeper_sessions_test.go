package hunt_test

import (
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// expectsExpiry has a client fall silent in a session of 30 s, and expects its node to be gone within a limit.
func expectsExpiry(limit time.Duration) *scenarios.Scenario {
	return scenarios.Guests(fmt.Sprint("expiry-", limit), 1, 2, 4*time.Second, 2*time.Second, func(p *guest.Process, _ []workloads.Op) {
		var socket net.Conn
		dialOnce := func(network, address string, timeout time.Duration) (c net.Conn, err error) {
			if socket != nil {
				<-p.Context().Done()
			}
			socket, err = p.Dial(network, address, timeout)
			return socket, err
		}
		conn, _, _ := zk.Connect(p.Servers(), 30*time.Second, zk.WithDialer(dialOnce), zk.WithLogger(p))
		defer conn.Close()
		if p.Index() == 1 {
			conn.Create("/old", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
			socket.Close()
		} else {
			time.Sleep(time.Second)
			p.Within("gone", "old", limit)
			_, _, deleted, _ := conn.ExistsW("/old")
			<-deleted
			p.Happened("gone", "old")
		}
		<-p.Context().Done()
	}).WithoutFaults()
}

func TestAReportSaysIfItsFindingNeedsALongSession(t *testing.T) {
	for limit, needs := range map[time.Duration]bool{15 * time.Second: true, 5 * time.Second: false} {
		s := expectsExpiry(limit)
		f, err := hunt.Triage(newPool(t, 1), s, s.Draw(1), "within: gone", 0, 1)
		require.NoError(t, err)
		require.Equal(t, 1, f.Reproduced)
		require.Equal(t, needs, strings.Contains(strings.Join(f.Notes, " "), "this plan does not show the finding, but another may"), limit)
	}
}

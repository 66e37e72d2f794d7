//go:build zoobreak_exact

package vitess

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/zootest"
	"vitess.io/vitess/go/vt/topo/zk2topo"
)

// A Vitess component polls its topology server.
func TestPoll(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		conn := zk2topo.Connect(strings.Join(p.Servers(), ","))
		defer conn.Close()
		for ; p.Running(); time.Sleep(100 * time.Millisecond) {
			conn.Get(p.Context(), "/")
		}
	})
}

// Candidates campaign in a loop until they are stopped, as topo.LeaderParticipation describes.
func TestElection(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		server := zk2topo.NewServer(strings.Join(p.Servers(), ","), "/")
		defer server.Close()
		candidate, err := server.NewLeaderParticipation("vtctld", p.Name())
		if err != nil {
			return
		}
		context.AfterFunc(p.Context(), candidate.Stop)
		for ; p.Running(); time.Sleep(100 * time.Millisecond) {
			if term, err := candidate.WaitForLeadership(); err == nil {
				p.Leading("/elections/vtctld")
				<-term.Done()
				p.NotLeading("/elections/vtctld")
			}
		}
	}, zootest.Accept("leader-notified: it is partitioned", "the library reports no disconnect; see the case isolated-leader"))
}

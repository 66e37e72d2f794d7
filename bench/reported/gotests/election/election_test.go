//go:build zoobreak_exact

package election

import (
	"testing"
	"time"

	"github.com/samuel/go-zookeeper/zk"
	"github.com/zoobreak/zoobreak/zootest"
)

// session is longer than the 40 s that a stock server grants.
const session = 90 * time.Second

// The owner of an ephemeral node leads, and steps down when it is disconnected. Each term has a session of its own.
func TestElection(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		for ; p.Running(); time.Sleep(time.Second) {
			campaign(p)
		}
	})
}

func campaign(p *zootest.Process) {
	conn, events, err := zk.Connect(p.Servers(), session)
	if err != nil {
		return
	}
	defer conn.Close()
	for ; p.Running(); time.Sleep(time.Second) {
		_, err := conn.Create("/leader", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
		if err == nil {
			lead(p, events)
		}
		if err != zk.ErrNodeExists {
			return
		}
	}
}

func lead(p *zootest.Process, events <-chan zk.Event) {
	p.Leading("/leader")
	defer p.NotLeading("/leader")
	for {
		select {
		case e := <-events:
			if e.State == zk.StateDisconnected || e.State == zk.StateExpired {
				return
			}
		case <-p.Context().Done():
			return
		}
	}
}

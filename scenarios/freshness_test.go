package scenarios

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// A follower that is cut off must stop answering raw clients too. One with far too long a sync limit does not.
func TestReadsOfRawClientsMustBeFresh(t *testing.T) {
	t.Parallel()
	for limit, stale := range map[int]bool{SyncLimit: false, 1000: true} {
		s := Wire().WithoutFaults()
		s.Modes = false
		s.Service = RawZooKeeper(func(c *node.Config) { c.SyncLimit = limit })
		found := false
		for seed := uint64(1); seed <= 4 && !found; seed++ { // the seed picks the clients' servers
			p := s.Draw(seed)
			p.Ops = nil
			for at := time.Second; at < time.Duration(p.Duration); at += 500 * time.Millisecond {
				for client := 1; client <= p.Clients; client++ {
					p.Ops = append(p.Ops, workloads.Op{Client: client, At: clock.Span(at), Do: "send", Send: []workloads.Send{
						[]workloads.Send{{Op: "setData", Path: "/", Version: -1}, {Op: "exists", Path: "/"}}[(client+int(seed))%2],
					}})
				}
			}
			for _, link := range []string{"server 1 - server 2", "server 1 - server 3"} {
				cut, err := fault.Parse("at 2s for 17s cut link " + link)
				require.NoError(t, err)
				p.Faults = append(p.Faults, cut)
			}
			require.NoError(t, s.Admit(p))
			out, _ := Run(s, p, Options{CrossCheck: 1})
			_, found = out.Find("R7-timely: too old")
		}
		require.Equal(t, stale, found, "sync limit %d", limit)
	}
}

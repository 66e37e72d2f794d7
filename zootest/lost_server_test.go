package zootest_test

import (
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/zootest"
)

// lostStore has a server that cannot restart, and one client that holds a lock whenever it can connect.
func lostStore() zootest.Cluster {
	const startsOnce = "mkdir /simdisk/used || exit 3; sync; exec redis-server --protected-mode no --hz 1"
	worker := func(p *zootest.Process) {
		for ; p.Running(); time.Sleep(time.Second) {
			p.Acquiring("job")
			conn, err := p.Dial("tcp", "store1:6379", time.Second)
			if err != nil {
				p.AcquireFailed(err)
				continue
			}
			p.Acquired(0)
			p.Released()
			conn.Close()
		}
	}
	return zootest.Cluster{
		Servers: []zootest.Role{{Name: "store", Count: 1, Disk: true, Command: &zootest.Command{Args: []string{"sh", "-c", startsOnce}}}},
		Clients: []zootest.Role{{Name: "worker", Count: 1, Run: worker}},
	}
}

func TestAcceptingALostServerAcceptsItsOutage(t *testing.T) {
	slowtest.EndToEnd(t)
	realproc.Need(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	inScratchDir(t)
	accept := zootest.Accept("process-crash: exit code 3; role store", "it cannot restart")
	t.Run("passes", func(t *testing.T) { zootest.HuntCluster(t, lostStore(), zootest.Seeds(6), accept) })
	t.Run("had an outage", func(t *testing.T) {
		zootest.HuntCluster(t, lostStore(), zootest.Seeds(6), accept, zootest.Expect("lock-granted"))
	})
}

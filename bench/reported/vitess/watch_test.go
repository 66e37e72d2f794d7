package vitess_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/youtube/vitess/go/vt/topo"
	_ "github.com/youtube/vitess/go/vt/topo/zk2topo"

	"github.com/zoobreak/zoobreak/zootest"
)

// Each client follows a file of the topology, and watches again after an error, as Watch asks.
// Vitess registers its backends in init, and glog starts a goroutine there.
func TestWatch(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		server, err := topo.OpenServer("zk2", strings.Join(p.Servers(), ","), "/")
		if err != nil {
			t.Error(err)
			return
		}
		defer server.Close()
		for ; p.Running(); time.Sleep(time.Second) {
			current, changes, cancel := server.Watch(p.Context(), topo.GlobalCell, "config")
			if current.Err != nil {
				continue
			}
			p.View("/config", current.Contents)
			stop := context.AfterFunc(p.Context(), cancel)
			for change := range changes {
				if change.Err == nil {
					p.View("/config", change.Contents)
				}
			}
			stop()
		}
	}, zootest.Writes("/config"), zootest.Setting("processes", "true"))
}

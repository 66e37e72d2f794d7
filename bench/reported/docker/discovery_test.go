package docker_test

import (
	"strings"
	"testing"
	"time"

	"github.com/docker/docker/pkg/discovery"
	_ "github.com/docker/docker/pkg/discovery/kv"

	"github.com/zoobreak/zoobreak/zootest"
)

// Two nodes join one after the other, and a manager follows the list.
// discovery.New returns the same package-level backend to every caller.
func TestNodesJoin(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 3}, func(p *zootest.Process) {
		backend, err := discovery.New("zk://"+strings.Join(p.Servers(), ","), time.Second, time.Minute, nil)
		if err != nil {
			t.Error(err)
			return
		}
		if p.Index() > 1 {
			time.Sleep(time.Duration(p.Index()-1) * 2 * time.Second)
			for p.Registered("/docker/nodes"); p.Running(); time.Sleep(time.Second) {
				backend.Register(p.Host() + ":2375") // the next heartbeat is the retry
			}
			return
		}
		lists, errs := backend.Watch(p.Context().Done())
		for p.Running() {
			select {
			case entries := <-lists:
				var nodes []string
				for _, e := range entries {
					nodes = append(nodes, e.String())
				}
				p.ViewChildren("/docker/nodes", nodes)
			case err := <-errs:
				p.Printf("watch: %v", err)
			case <-p.Context().Done():
			}
		}
	}, zootest.Setting("processes", "true"))
}

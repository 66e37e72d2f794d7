//go:build zoobreak_exact

package gost

import (
	"testing"
	"time"

	gxzookeeper "github.com/dubbogo/gost/database/kv/zk"
	"github.com/zoobreak/zoobreak/zootest"
)

// A provider registers, serves for a while and closes its client. The process lives on.
func TestClose(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		client, err := gxzookeeper.NewZookeeperClient("registry", p.Servers(), false, gxzookeeper.WithZkTimeOut(4*time.Second))
		if err != nil {
			return
		}
		client.CreateTempWithValue("/dubbo/providers/"+p.Host(), nil)
		time.Sleep(5 * time.Second)
		client.Close()
		<-p.Context().Done()
	})
}

//go:build zoobreak_exact

package dubbogo

import (
	"sync"
	"testing"
	"time"

	"github.com/dubbogo/go-zookeeper/zk"
	"github.com/zoobreak/zoobreak/zootest"
)

// A service closes its connection while a poller is still running, and waits for the poller.
func TestShutdownWithPoller(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		var poller sync.WaitGroup
		poller.Go(func() {
			for ; p.Running(); time.Sleep(250 * time.Millisecond) {
				conn.Children("/")
			}
		})
		time.Sleep(5 * time.Second)
		conn.Close()
		poller.Wait()
	})
}

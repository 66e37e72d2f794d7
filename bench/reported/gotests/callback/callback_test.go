//go:build zoobreak_exact

package callback

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/zoobreak/zoobreak/zootest"
)

// A service follows a node through the connection's callback. It reads the node again after each event about it.
func TestCallback(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		for p.ViewMissing("/config"); p.Running(); time.Sleep(time.Second) {
			follow(p)
		}
	}, zootest.Writes("/config"))
}

func follow(p *zootest.Process) {
	changed := make(chan struct{}, 1)
	conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithEventCallback(func(e zk.Event) {
		if e.Path == "/config" {
			select {
			case changed <- struct{}{}:
			default:
			}
		}
	}))
	if err != nil {
		return
	}
	defer conn.Close()
	for p.Running() {
		data, _, _, err := conn.GetW("/config")
		if err != nil {
			time.Sleep(250 * time.Millisecond)
			continue
		}
		p.View("/config", data)
		select {
		case <-changed:
		case <-p.Context().Done():
		}
	}
}

//go:build zoobreak_exact

package libkv

import (
	"testing"
	"time"

	"github.com/docker/libkv/store"
	"github.com/docker/libkv/store/zookeeper"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// A service follows one key. Its session outlasts every fault, so only the way the watch is set can lose a change.
func TestWatch(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1, Duration: 5 * time.Second}, func(p *zootest.Process) {
		kv, err := zookeeper.New(p.Servers(), &store.Config{ConnectionTimeout: 10 * time.Second})
		if err != nil {
			return
		}
		defer kv.Close()
		for p.ViewMissing("/config"); p.Running(); time.Sleep(250 * time.Millisecond) {
			if values, err := kv.Watch("config", p.Context().Done()); err == nil {
				for v := range values {
					p.View("/config", v.Value)
				}
			}
		}
	}, zootest.Writes("/config"), zootest.Without(fault.Expire), zootest.LongestOutage(5*time.Second))
}

// A candidate leads until the lock says that it is lost. Each term has a session of its own.
func TestElection(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		for ; p.Running(); time.Sleep(250 * time.Millisecond) {
			kv, err := zookeeper.New(p.Servers(), &store.Config{ConnectionTimeout: 4 * time.Second})
			if err != nil {
				return
			}
			lock, _ := kv.NewLock("leader", nil)
			if lost, err := lock.Lock(nil); err == nil {
				p.Leading("/leader")
				select {
				case <-lost:
				case <-p.Context().Done():
				}
				p.NotLeading("/leader")
			}
			kv.Close()
		}
	}, zootest.Accept("leader-notified: it is partitioned", "the library reports no disconnect; see the case isolated-leader"))
}

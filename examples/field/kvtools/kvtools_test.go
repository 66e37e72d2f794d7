//go:build zoobreak_exact

package kvtools

import (
	"testing"
	"time"

	"github.com/kvtools/zookeeper"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// A service follows one key. The faults that could end its session are left out, so only the way the watch is set can lose a change.
func TestWatch(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1, Duration: 5 * time.Second}, func(p *zootest.Process) {
		kv, err := zookeeper.New(p.Context(), p.Servers(), &zookeeper.Config{ConnectionTimeout: 10 * time.Second})
		if err != nil {
			return
		}
		defer kv.Close()
		for p.ViewMissing("/config"); p.Running(); time.Sleep(250 * time.Millisecond) {
			if values, err := kv.Watch(p.Context(), "config", nil); err == nil {
				for v := range values {
					p.View("/config", v.Value)
				}
			}
		}
	}, zootest.Writes("/config"), zootest.Without(fault.Expire, fault.Cut, fault.OneWay, fault.Isolate, fault.Pause, fault.PowerLoss, fault.Scatter, fault.DNSFail, fault.DNSSlow))
}

// A service follows the values in a directory.
func TestWatchTree(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1, Duration: 5 * time.Second}, func(p *zootest.Process) {
		kv, err := zookeeper.New(p.Context(), p.Servers(), &zookeeper.Config{ConnectionTimeout: 10 * time.Second})
		if err != nil {
			return
		}
		defer kv.Close()
		for p.ViewMissing("/routes/web"); p.Running(); time.Sleep(250 * time.Millisecond) {
			if lists, err := kv.WatchTree(p.Context(), "routes", nil); err == nil {
				for routes := range lists {
					p.View("/routes/web", routes[0].Value)
				}
			}
		}
	}, zootest.Writes("/routes/web"), zootest.Without(fault.Expire), zootest.LongestOutage(5*time.Second))
}

// A candidate leads until the lock says that it is lost. Each term has a session of its own.
func TestElection(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		for ; p.Running(); time.Sleep(250 * time.Millisecond) {
			kv, err := zookeeper.New(p.Context(), p.Servers(), &zookeeper.Config{ConnectionTimeout: 4 * time.Second})
			if err != nil {
				return
			}
			lock, _ := kv.NewLock(p.Context(), "leader", nil)
			if lost, err := lock.Lock(p.Context()); err == nil {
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

// As TestWatch, with a session that may expire.
func TestWatchAcrossSessions(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		kv, err := zookeeper.New(p.Context(), p.Servers(), &zookeeper.Config{ConnectionTimeout: 4 * time.Second})
		if err != nil {
			return
		}
		defer kv.Close()
		for p.ViewMissing("/config"); p.Running(); time.Sleep(250 * time.Millisecond) {
			if values, err := kv.Watch(p.Context(), "config", nil); err == nil {
				for v := range values {
					p.View("/config", v.Value)
				}
			}
		}
	}, zootest.Writes("/config"))
}

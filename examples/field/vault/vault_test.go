//go:build zoobreak_exact

package vault

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/vault/physical/zookeeper"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// Each node becomes active and steps down again, with one call of Unlock as in Vault's core. The backend cannot be closed.
func TestStepDown(t *testing.T) {
	zootest.Hunt(t, zootest.World{Session: time.Second}, func(p *zootest.Process) {
		backend, err := zookeeper.NewZooKeeperBackend(map[string]string{"address": strings.Join(p.Servers(), ",")}, hclog.NewNullLogger())
		if err != nil {
			return
		}
		for ; p.Running(); time.Sleep(100 * time.Millisecond) {
			lock, _ := backend.(*zookeeper.ZooKeeperBackend).LockWith("core/lock", p.Name())
			lost, err := lock.Lock(nil)
			if err != nil {
				continue
			}
			p.Acquired(0)
			select {
			case <-lost:
			case <-time.After(500 * time.Millisecond):
			}
			p.Released()
			lock.Unlock()
		}
	}, zootest.Accept("ME-belief [limitation]", "true of every lock that is a lease"))
}

// One node is active again and again, and loses its session each time.
func TestRepeatedExpiry(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1, Session: time.Second}, func(p *zootest.Process) {
		backend, err := zookeeper.NewZooKeeperBackend(map[string]string{"address": strings.Join(p.Servers(), ",")}, hclog.NewNullLogger())
		for ; err == nil && p.Running(); time.Sleep(100 * time.Millisecond) {
			lock, _ := backend.(*zookeeper.ZooKeeperBackend).LockWith("core/lock", p.Name())
			if lost, err := lock.Lock(nil); err == nil {
				select {
				case <-lost:
				case <-p.Context().Done():
				}
				lock.Unlock()
			}
		}
	}, zootest.Faults(func(*rand.Rand) (expiries []fault.Clause) {
		for at := time.Second; at < 10*time.Second; at += 300 * time.Millisecond {
			expiries = append(expiries, fault.Clause{Kind: fault.Expire, Who: fault.Client(1), At: clock.Span(at)})
		}
		return expiries
	}))
}

package etcd_test

import (
	"context"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	"github.com/zoobreak/zoobreak/examples/etcd"
	"github.com/zoobreak/zoobreak/zootest"
)

const criticalSection = 200 * time.Millisecond

// locking returns a world whose clients call work under a concurrency.Mutex, and may be paused.
func locking(work func(p *zootest.Process, revision int64)) zootest.Cluster {
	c := etcd.Cluster(func(p *zootest.Process, client *clientv3.Client) {
		for ; p.Running(); time.Sleep(100 * time.Millisecond) {
			if err := withLock(p, client, work); err != nil {
				p.Printf("lock: %v", err)
			}
		}
	})
	c.ClientPauses = true
	return c
}

func withLock(p *zootest.Process, client *clientv3.Client, work func(*zootest.Process, int64)) error {
	ctx, cancel := context.WithTimeout(p.Context(), 10*time.Second)
	defer cancel()
	session, err := concurrency.NewSession(client, concurrency.WithTTL(2), concurrency.WithContext(ctx))
	if err != nil {
		return err
	}
	defer session.Close()
	mutex := concurrency.NewMutex(session, "/lock")
	if err := mutex.Lock(ctx); err != nil {
		return err
	}
	p.Acquired(mutex.Header().Revision)
	work(p, mutex.Header().Revision)
	p.Released()
	return mutex.Unlock(ctx)
}

// A holder that is paused or cut off loses its lease, and then overwrites the next holder's update.
func TestMutexWithoutFencingLosesUpdates(t *testing.T) {
	etcd.HuntCluster(t, locking(func(p *zootest.Process, _ int64) {
		counter := p.Counter("counter")
		n := counter.Read()
		time.Sleep(criticalSection)
		counter.Write(n + 1)
	}), zootest.Expect("ME-effect: update lost with a live session"))
}

func TestMutexFencedByRevision(t *testing.T) {
	etcd.HuntCluster(t, locking(func(p *zootest.Process, revision int64) {
		counter := p.FencedCounter("counter", revision)
		n, err := counter.Read()
		if err == nil {
			time.Sleep(criticalSection)
			err = counter.Write(n + 1)
		}
		if err != nil {
			p.Printf("counter: %v", err)
		}
	}), zootest.Seeds(10), zootest.Accept("ME-belief", "a lease can expire before its holder notices; the counter checks revisions"))
}

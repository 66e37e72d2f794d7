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

const (
	leaseSeconds    = 2
	criticalSection = 200 * time.Millisecond
)

// lock acquires a lock, and returns a revision that is higher than that of every earlier holder. Closing the session releases it.
type lock func(ctx context.Context, session *concurrency.Session) (revision int64, err error)

func TestMutex(t *testing.T) {
	huntLock(t, func(ctx context.Context, session *concurrency.Session) (int64, error) {
		mutex := concurrency.NewMutex(session, "/lock")
		err := mutex.Lock(ctx)
		return mutex.Header().GetRevision(), err
	})
}

func TestElection(t *testing.T) {
	huntLock(t, func(ctx context.Context, session *concurrency.Session) (int64, error) {
		election := concurrency.NewElection(session, "/leader")
		err := election.Campaign(ctx, "candidate")
		return election.Rev(), err
	})
}

func huntLock(t *testing.T, acquire lock) {
	// A holder that is paused or cut off loses its lease, and then overwrites the next holder's update.
	t.Run("unfenced", func(t *testing.T) {
		zootest.HuntCluster(t, locking(acquire, increment), zootest.Expect("ME-effect: update lost after lease expiry"))
	})
	t.Run("fenced", func(t *testing.T) {
		zootest.HuntCluster(t, locking(acquire, incrementFenced), zootest.Seeds(4),
			zootest.Accept("ME-belief: overlap after lease expiry", "a lease can expire before its holder notices; the counter checks revisions"))
	})
}

func increment(p *zootest.Process, _ int64) {
	counter := p.Counter("counter")
	n := counter.Read()
	time.Sleep(criticalSection)
	counter.Write(n + 1)
}

func incrementFenced(p *zootest.Process, revision int64) {
	counter := p.FencedCounter("counter", revision)
	n, err := counter.Read()
	if err == nil {
		time.Sleep(criticalSection)
		err = counter.Write(n + 1)
	}
	if err != nil {
		p.Printf("counter: %v", err)
	}
}

// locking returns a world whose clients call work under a lock, and may be paused.
func locking(acquire lock, work func(p *zootest.Process, revision int64)) zootest.Cluster {
	c := etcd.Cluster(func(p *zootest.Process, client *clientv3.Client) {
		for ; p.Running(); time.Sleep(100 * time.Millisecond) {
			withSession(p, client, func(ctx context.Context, session *concurrency.Session) error {
				revision, err := acquire(ctx, session)
				if err == nil {
					p.Acquired(revision)
					work(p, revision)
					p.Released()
				}
				return err
			})
		}
	})
	c.ClientPauses = true
	return c
}

// withSession calls use with a new session, and a context that ends with the session or the run. It logs errors.
func withSession(p *zootest.Process, client *clientv3.Client, use func(context.Context, *concurrency.Session) error) {
	ctx, cancel := context.WithCancel(p.Context())
	defer cancel()
	session, err := concurrency.NewSession(client, concurrency.WithTTL(leaseSeconds), concurrency.WithContext(ctx))
	if err == nil {
		defer session.Close()
		go func() {
			<-session.Done()
			cancel()
		}()
		err = use(ctx, session)
	}
	if err != nil {
		p.Printf("session: %v", err)
	}
}

package etcd_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	"github.com/zoobreak/zoobreak/examples/etcd"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/zootest"
)

// TestCorrectProgramsPass has the controls of the default world: a finding in any of these programs is a false positive. They
// share one cluster, because the members are most of the cost of a run.
func TestCorrectProgramsPass(t *testing.T) {
	needTierB(t)
	slowtest.Controls(t, 2)
	cluster := etcd.Cluster(nil)
	cluster.Clients = []zootest.Role{
		role("candidate", 2, repeat(leadIfStillFirst)),
		role("watcher", 1, repeat(watchConfig)),
		role("writer", 1, writeConfig),
		role("member", 1, repeat(register)),
		role("observer", 1, repeat(listServices)),
		role("locker", 2, repeat(incrementUnderMutex)),
	}
	zootest.HuntCluster(t, cluster,
		zootest.Accept("ME-belief: overlap after lease expiry", "a lease can expire before its holder notices; the counter checks revisions"))
}

func role(name string, count int, program etcd.Program) zootest.Role {
	return zootest.Role{Name: name, Count: count, Run: func(p *zootest.Process) {
		client := etcd.Connect(p, etcd.Endpoints(p)...)
		defer client.Close()
		program(p, client)
	}}
}

func writeConfig(p *zootest.Process, client *clientv3.Client) {
	for i := 0; p.Running(); i++ {
		client.Put(p.Context(), "/config", fmt.Sprint(i))
		time.Sleep(time.Second)
	}
}

// listServices returns at the first change after its read.
func listServices(p *zootest.Process, client *clientv3.Client) {
	ctx, cancel := context.WithCancel(p.Context())
	defer cancel()
	all, err := client.Get(ctx, "/services/", clientv3.WithPrefix())
	if err != nil {
		return
	}
	var keys []string
	for _, kv := range all.Kvs {
		keys = append(keys, string(kv.Key))
	}
	p.ViewChildren("/services", keys)
	<-client.Watch(ctx, "/services/", clientv3.WithPrefix(), clientv3.WithRev(all.Header.Revision+1))
}

// awaitRenewal makes Session.Done reliable. Until a keep-alive is answered, the client takes any lease to last for 5 s.
func awaitRenewal(ctx context.Context, session *concurrency.Session) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	renewals, err := session.Client().KeepAlive(ctx, session.Lease())
	if err == nil && <-renewals == nil {
		return errors.New("the lease was not renewed")
	}
	return err
}

// leadIfStillFirst reads its key after Campaign, which also succeeds if the lease ended while it waited.
func leadIfStillFirst(p *zootest.Process, client *clientv3.Client) {
	withSession(p, client, func(ctx context.Context, session *concurrency.Session) error {
		if err := awaitRenewal(ctx, session); err != nil {
			return err
		}
		election := concurrency.NewElection(session, "/leader")
		if err := election.Campaign(ctx, p.Host()); err != nil {
			return err
		}
		own, err := client.Get(ctx, election.Key())
		if err != nil || len(own.Kvs) == 0 {
			return errors.Join(err, errors.New("the key may be gone"))
		}
		p.Leading("/leader")
		<-client.Watch(ctx, election.Key(), clientv3.WithRev(own.Header.Revision+1))
		p.NotLeading("/leader")
		return nil
	})
}

func incrementUnderMutex(p *zootest.Process, client *clientv3.Client) {
	withSession(p, client, func(ctx context.Context, session *concurrency.Session) error {
		mutex := concurrency.NewMutex(session, "/lock")
		p.Acquiring("/lock")
		if err := mutex.Lock(ctx); err != nil {
			p.AcquireFailed(err)
			return err
		}
		p.Acquired(mutex.Header().GetRevision())
		incrementFenced(p, mutex.Header().GetRevision())
		p.Released()
		return nil
	})
}

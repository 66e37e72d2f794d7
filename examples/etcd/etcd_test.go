package etcd

import (
	"context"
	"fmt"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
	"github.com/zoobreak/zoobreak/zootest"
)

// TestEtcd checks etcd itself against its documented guarantees.
func TestEtcd(t *testing.T) {
	c := Cluster(workload)
	c.Clients[0].Count, c.Probe, c.ServerClocks = 3, recovered, true
	options := []zootest.Option{zootest.Seeds(5)}
	for _, checker := range guarantees.Checkers() {
		options = append(options, zootest.Judge(checker))
	}
	HuntCluster(t, c, options...)
}

// recovered requires every member to accept a write, deliver it to a watch, and answer a read and a request for its hash.
func recovered(p *zootest.Process) error {
	var revision int64
	err := eachMember(p, func(ctx context.Context, client *clientv3.Client) error {
		r := newRecorder(p, client)
		out, err := r.kv(ctx, guarantees.Put, request{Key: "probe", Value: fmt.Sprint("v", newID(p))})
		if revision = out.Revision; err == nil && r.watch(ctx, min(revision, covered(p).firstMissing()), revision) <= revision {
			return fmt.Errorf("a watch did not deliver revision %d", revision)
		}
		return err
	})
	if err != nil {
		return err
	}
	return eachMember(p, func(ctx context.Context, client *clientv3.Client) error {
		r := newRecorder(p, client)
		if _, err := r.kv(ctx, guarantees.Range, request{}); err != nil {
			return err
		}
		return r.hash(ctx, client.Endpoints()[0], revision)
	})
}

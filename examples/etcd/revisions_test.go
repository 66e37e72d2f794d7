package etcd_test

import (
	"context"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/zoobreak/zoobreak/examples/etcd"
	"github.com/zoobreak/zoobreak/zootest"
)

func TestRevisionsNeverGoBack(t *testing.T) {
	etcd.Hunt(t, func(p *zootest.Process, client *clientv3.Client) {
		var last int64
		for ; p.Running(); time.Sleep(100 * time.Millisecond) {
			ctx, cancel := context.WithTimeout(p.Context(), time.Second)
			if reply, err := client.Put(ctx, "key", p.Name()); err == nil {
				if reply.Header.Revision <= last {
					t.Errorf("revision %d after %d", reply.Header.Revision, last)
				}
				last = reply.Header.Revision
			}
			cancel()
		}
	}, zootest.Seeds(3))
}

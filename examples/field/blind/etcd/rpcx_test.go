//go:build zoobreak_exact

package etcd

import (
	"fmt"
	"testing"
	"time"

	"github.com/rpcxio/libkv/store"
	"github.com/rpcxio/rpcx-etcd/store/etcdv3"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/zoobreak/zoobreak/examples/etcd"
	"github.com/zoobreak/zoobreak/zootest"
)

// The store keeps a key alive for as long as it is open.
func TestRpcx(t *testing.T) {
	etcd.Hunt(t, func(p *zootest.Process, _ *clientv3.Client) {
		kv, err := etcdv3.New(etcd.Endpoints(p), &store.Config{ConnectionTimeout: 3 * time.Second})
		if err != nil {
			return
		}
		defer kv.Close()
		key := fmt.Sprintf("services/%d", p.Instance())
		for kv.Put(key, []byte(p.Host()), &store.WriteOptions{TTL: 5 * time.Second}) != nil {
			if time.Sleep(time.Second); !p.Running() {
				return
			}
		}
		p.Registered(key)
		<-p.Context().Done()
	}, zootest.Expect("registered-once: not registered"))
}

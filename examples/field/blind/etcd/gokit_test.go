//go:build zoobreak_exact

package etcd

import (
	"fmt"
	"testing"
	"time"

	"github.com/go-kit/kit/sd/etcdv3"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/zoobreak/zoobreak/examples/etcd"
	"github.com/zoobreak/zoobreak/zootest"
)

// A service stays registered until it deregisters.
func TestGoKit(t *testing.T) {
	etcd.Hunt(t, func(p *zootest.Process, _ *clientv3.Client) {
		client, err := etcdv3.NewClient(p.Context(), etcd.Endpoints(p), etcdv3.ClientOptions{})
		if err != nil {
			return
		}
		service := etcdv3.Service{Key: fmt.Sprintf("/services/%d", p.Instance()), Value: p.Host()}
		for client.Register(service) != nil {
			if time.Sleep(time.Second); !p.Running() {
				return
			}
		}
		defer client.Deregister(service)
		p.Registered(service.Key)
		<-p.Context().Done()
	}, zootest.Expect("registered-once: not registered"))
}

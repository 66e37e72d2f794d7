//go:build zoobreak_exact

package docker

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/docker/docker/pkg/discovery"
	_ "github.com/docker/docker/pkg/discovery/kv"
	"github.com/docker/libkv/store"
	"github.com/docker/libkv/store/zookeeper"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// Two nodes join, and a manager follows the list. The discovery backend is a package-level variable, so only the manager uses it.
func TestNodesJoin(t *testing.T) {
	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
		if p.Index() > 1 {
			kv, _ := zookeeper.New(p.Servers(), nil)
			defer kv.Close()
			address := p.Host() + ":2375"
			for p.Registered("/docker/nodes"); p.Running(); time.Sleep(time.Second) {
				kv.Put("docker/nodes/"+address, []byte(address), &store.WriteOptions{TTL: time.Minute})
			}
			return
		}
		backend, _ := discovery.New("zk://"+strings.Join(p.Servers(), ","), time.Second, time.Minute, nil)
		lists, errs := backend.Watch(p.Context().Done())
		go func() {
			for range errs {
			}
		}()
		for entries := range lists {
			var nodes []string
			for _, e := range entries {
				nodes = append(nodes, e.String())
			}
			p.ViewChildren("/docker/nodes", nodes)
		}
	}, withoutFaults())
}

// withoutFaults is for bugs that were reported on a healthy ensemble, so that another bug cannot be taken for them.
func withoutFaults() zootest.Option {
	var all []fault.Kind
	for _, info := range fault.Kinds() {
		all = append(all, info.Kind)
	}
	return zootest.Without(all...)
}

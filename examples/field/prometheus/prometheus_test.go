//go:build zoobreak_exact

package prometheus

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/discovery/targetgroup"
	"github.com/prometheus/prometheus/discovery/zookeeper"
	"github.com/prometheus/prometheus/util/treecache"
	"github.com/zoobreak/zoobreak/zootest"
)

// Prometheus replaces its service discovery at every reload of the configuration.
func TestReloads(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		config := &zookeeper.ServersetSDConfig{Servers: p.Servers(), Paths: []string{"/aurora"}, Timeout: model.Duration(4 * time.Second)}
		for p.Running() {
			discovery, err := zookeeper.NewServersetDiscovery(config, nil)
			if err != nil {
				return
			}
			untilReload, cancel := context.WithCancel(context.Background())
			go discovery.Run(untilReload, make(chan []*targetgroup.Group, 100))
			time.Sleep(time.Second)
			cancel()
		}
	}, zootest.Writes("/aurora"))
}

// Service discovery follows the members of a set through the tree cache.
func TestTreeCache(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second)
		if err != nil {
			return
		}
		defer conn.Close()
		members, events := map[string]bool{}, make(chan treecache.ZookeeperTreeCacheEvent)
		context.AfterFunc(p.Context(), treecache.NewZookeeperTreeCache(conn, "/members", events, p.Logger()).Stop)
		p.ViewChildren("/members", nil)
		for e := range events {
			if name, ok := strings.CutPrefix(e.Path, "/members/"); ok && e.Data != nil {
				members[name] = true
			} else {
				delete(members, name)
			}
			p.ViewChildren("/members", slices.Sorted(maps.Keys(members)))
		}
	}, zootest.WritesChildren("/members"))
}

//go:build zoobreak_exact

package prometheus2

import (
	"context"
	"testing"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/discovery/targetgroup"
	"github.com/prometheus/prometheus/discovery/zookeeper"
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

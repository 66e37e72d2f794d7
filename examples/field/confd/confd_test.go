//go:build zoobreak_exact

package confd

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/kelseyhightower/confd/backends/zookeeper"
	"github.com/samuel/go-zookeeper/zk"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// confd's watch mode waits for a change again and again. Its client cannot be closed.
func TestWatchMode(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1, Session: time.Second}, func(p *zootest.Process) {
		client, _ := zookeeper.NewZookeeperClient(p.Servers())
		stop := make(chan bool)
		context.AfterFunc(p.Context(), func() { close(stop) })
		for p.Running() {
			if _, err := client.WatchPrefix("/app", []string{"/app/port"}, 1, stop); err != nil {
				time.Sleep(2 * time.Second)
			}
		}
	}, zootest.Writes("/app/port"))
}

// In watch mode confd reads the values after each change, renders its template, and waits again.
func TestRenderedValue(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		client, _ := zookeeper.NewZookeeperClient(p.Servers())
		stop := make(chan bool)
		context.AfterFunc(p.Context(), func() { close(stop) })
		for keys := []string{"/app/port"}; p.Running(); client.WatchPrefix("/app", keys, 1, stop) {
			if values, err := client.GetValues(keys); err == nil {
				p.View("/app/port", []byte(values["/app/port"]))
			}
		}
	}, zootest.Writes("/app/port"), withoutFaults())
}

// An operator changes two watched keys in one transaction.
func TestTwoKeysChange(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 2}, func(p *zootest.Process) {
		if p.Index() == 1 {
			conn, _, _ := zk.Connect(p.Servers(), 4*time.Second)
			defer conn.Close()
			for _, path := range []string{"/db", "/db/user", "/db/password"} {
				conn.Create(path, nil, 0, zk.WorldACL(zk.PermAll))
			}
			for ; p.Running(); time.Sleep(250 * time.Millisecond) {
				conn.Multi(&zk.SetDataRequest{Path: "/db/user", Version: -1}, &zk.SetDataRequest{Path: "/db/password", Version: -1})
			}
			return
		}
		client, _ := zookeeper.NewZookeeperClient(p.Servers())
		stop := make(chan bool)
		context.AfterFunc(p.Context(), func() { close(stop) })
		for p.Running() {
			if _, err := client.WatchPrefix("/db", []string{"/db"}, 1, stop); err != nil {
				time.Sleep(2 * time.Second)
			}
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

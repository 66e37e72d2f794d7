package etcd

import (
	"context"
	"fmt"
	"net"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/zootest"
)

const (
	memberRole = "etcd"
	// requestTimeout is long enough for one election.
	requestTimeout = 3 * time.Second
)

// Program is the code of one client process. It returns soon after p.Running() is false.
// The client knows all members, and is closed when the program returns.
type Program func(p *zootest.Process, client *clientv3.Client)

// Hunt runs two processes of the program against three members, under faults.
func Hunt(t *testing.T, program Program, options ...zootest.Option) {
	t.Helper()
	HuntCluster(t, Cluster(program), options...)
}

// HuntCluster is Hunt for a Cluster that you have changed.
func HuntCluster(t *testing.T, c zootest.Cluster, options ...zootest.Option) {
	t.Helper()
	if !guest.Exact {
		t.Skip("etcd needs the simulated sockets and disk of tier B: run this test with: go tool zoobreak test")
	}
	zootest.HuntCluster(t, c, options...)
}

// Cluster returns the world of Hunt. After the faults, every member must answer a linearizable read.
func Cluster(program Program) zootest.Cluster {
	return zootest.Cluster{
		// etcd does not sync the directory of every file that it creates, so it gets the semantics of ext4.
		Servers: []zootest.Role{{Name: memberRole, Count: 3, Disk: true, SyncCommitsName: true, Run: member}},
		Clients: []zootest.Role{{Name: "client", Count: 2, Run: func(p *zootest.Process) {
			client := Connect(p, Endpoints(p)...)
			defer client.Close()
			program(p, client)
		}}},
		Probe: func(p *zootest.Process) error {
			return eachMember(p, func(ctx context.Context, client *clientv3.Client) error {
				_, err := client.Get(ctx, "probe")
				return err
			})
		},
		Timeout: 2 * time.Second, Duration: 15 * time.Second, Settle: time.Minute,
	}
}

// Endpoints returns the client addresses of the members.
func Endpoints(p *zootest.Process) (endpoints []string) {
	for _, host := range p.HostsOf(memberRole) {
		endpoints = append(endpoints, net.JoinHostPort(host, clientPort))
	}
	return endpoints
}

// Connect returns a client that logs to the history. It does not wait for a connection, and panics without endpoints.
func Connect(p *zootest.Process, endpoints ...string) *clientv3.Client {
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: logger(p)})
	if err != nil {
		panic(fmt.Errorf("etcd: connect to %q: %w", endpoints, err))
	}
	return client
}

// eachMember calls use with a new client of each member, until one call fails.
func eachMember(p *zootest.Process, use func(context.Context, *clientv3.Client) error) error {
	for i, endpoint := range Endpoints(p) {
		ctx, cancel := context.WithTimeout(p.Context(), requestTimeout)
		client := Connect(p, endpoint)
		err := use(ctx, client)
		cancel()
		client.Close()
		if err != nil {
			return fmt.Errorf("server %d: %w", i+1, err)
		}
	}
	return nil
}

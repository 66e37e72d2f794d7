package member

import (
	"fmt"
	"math/rand/v2"
	"net"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"go.etcd.io/etcd/server/v3/embed"

	"github.com/zoobreak/zoobreak/zootest"
)

const (
	clientPort = "2379"
	peerPort   = "2380"

	progressInterval = 500 * time.Millisecond
)

// Endpoints returns the client addresses of the members.
func Endpoints(p *zootest.Process) (endpoints []string) {
	for _, host := range p.HostsOf(RoleName) {
		endpoints = append(endpoints, net.JoinHostPort(host, clientPort))
	}
	return endpoints
}

// PeerURL returns the peer address of a server, counted from 1.
func PeerURL(p *zootest.Process, server int) string {
	return urls(p.HostsOf(RoleName)[server-1], peerPort)[0].String()
}

// newConfig keeps etcd's timing. Each member draws low thresholds for snapshots and compaction batches, so that a run
// of a few hundred writes reaches them. A generation after the first joins the cluster with an empty directory. An attempt
// after the first forms another cluster.
func newConfig(p *zootest.Process, generation int, attempt int32) *embed.Config {
	c := embed.NewConfig()
	c.Name, c.Dir = name(p.Instance()), filepath.Join(p.Dir(), fmt.Sprint("data", generation))
	var peers []string
	for i := range p.HostsOf(RoleName) {
		peers = append(peers, name(i+1)+"="+PeerURL(p, i+1))
	}
	c.InitialCluster = strings.Join(peers, ",")
	if attempt > 0 {
		c.Dir, c.InitialClusterToken = fmt.Sprint(c.Dir, "-", attempt), fmt.Sprint("attempt-", attempt)
	}
	if generation > 0 {
		c.ClusterState = embed.ClusterStateFlagExisting
	}
	r := rand.New(rand.NewPCG(p.Seed().Of("thresholds").Uint64(), 0))
	c.SnapshotCount = []uint64{25, 50, 200}[r.IntN(3)]
	c.SnapshotCatchUpEntries = []uint64{2, 20}[r.IntN(2)]
	c.QuotaBackendBytes = 64 << 20 // it is also the size of the memory map, which is 10 GB without a quota
	c.EnableGRPCGateway = false
	configureRelease(c, urls(p.Host(), peerPort), urls(p.Host(), clientPort), []int{4, 16, 1000}[r.IntN(3)])
	return c
}

func name(instance int) string { return fmt.Sprint(RoleName, instance) }

func urls(host, port string) []url.URL {
	return []url.URL{{Scheme: "http", Host: net.JoinHostPort(host, port)}}
}

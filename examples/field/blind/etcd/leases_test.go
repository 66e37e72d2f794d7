//go:build zoobreak_exact

package etcd

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/zoobreak/zoobreak/examples/etcd"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/zootest"
)

const ttl = 5 * time.Second

var lasts = zootest.Promise{ID: "lease-lasts", Quote: "A lease lasts for its TTL after each renewal.", Class: outcome.Bug}

const member = `etcd --name etcd${ZOOBREAK_INSTANCE} --data-dir /simdisk/data --logger zap
	--listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd${ZOOBREAK_INSTANCE}:2379
	--listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://etcd${ZOOBREAK_INSTANCE}:2380
	--initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380`

// No hunt has found this bug, so a few seeds only show that the test still runs.
func TestLeases(t *testing.T) {
	zootest.HuntCluster(t, zootest.Cluster{
		Servers: []zootest.Role{{Name: "etcd", Count: 3, Disk: true, SyncCommitsName: true, Command: &zootest.Command{
			Args:     strings.Fields(member),
			Patterns: []scenarios.Pattern{{Match: `became leader at term (\d+)`, Declare: "leads $1"}, {Match: `became follower`, Declare: "follows"}},
		}}},
		Clients: []zootest.Role{{Name: "holder", Count: 3, Run: hold}},
	}, zootest.Judge(lasts.Checker()), zootest.Seeds(12))
}

// hold renews a lease at one member, and takes a new one when it is gone.
func hold(p *zootest.Process) {
	client := etcd.Connect(p, fmt.Sprintf("etcd%d:2379", p.Instance()))
	defer client.Close()
	var lease clientv3.LeaseID
	var renewed time.Time
	for ; p.Running(); time.Sleep(500 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(p.Context(), time.Second)
		if sent := time.Now(); lease == clientv3.NoLease {
			if reply, err := client.Grant(ctx, int64(ttl.Seconds())); err == nil {
				lease, renewed = reply.ID, sent
			}
		} else if _, err := client.KeepAliveOnce(ctx, lease); err == nil {
			renewed = sent
			lasts.Looked(p, "")
		} else if errors.Is(err, rpctypes.ErrLeaseNotFound) {
			if age := time.Since(renewed); age < ttl {
				lasts.Looked(p, fmt.Sprintf("lease %x is gone %v after its renewal", lease, age))
			}
			lease = clientv3.NoLease
		}
		cancel()
	}
}

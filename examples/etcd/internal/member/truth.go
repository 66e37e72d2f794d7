package member

import (
	"context"
	"maps"
	"net"
	"slices"
	"sync"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3client"
	"google.golang.org/grpc"
	"google.golang.org/grpc/peer"

	"github.com/zoobreak/zoobreak/zootest"
)

// truth records the changes of keys in the history, as the state against which declarations are checked.
// Every member watches its own store, and the first to see a revision reports it.
type truth struct {
	revision int64            // the last that was reported
	leases   map[string]int64 // of the keys that exist; 0 is none
	owners   map[int64]int    // the client that was granted each lease
}

// truthMu guards every truth. No fault stops a goroutine at a package-level mutex, and its holder does not block.
var truthMu sync.Mutex

func truthOf(p *zootest.Process) *truth {
	t := zootest.Shared[truth](p)
	truthMu.Lock()
	defer truthMu.Unlock()
	if t.leases == nil {
		*t = truth{revision: 1, leases: map[string]int64{}, owners: map[int64]int{}}
	}
	return t
}

// leaseOwners notes to which client each lease is granted. It runs in the server, so that it sees clients that
// a library has made, too.
func (t *truth) leaseOwners(p *zootest.Process) grpc.UnaryServerInterceptor {
	return func(ctx context.Context, request any, _ *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
		response, err := handle(ctx, request)
		if grant, ok := response.(*pb.LeaseGrantResponse); ok && err == nil {
			from, _ := peer.FromContext(ctx)
			host, _, _ := net.SplitHostPort(from.Addr.String())
			truthMu.Lock()
			defer truthMu.Unlock()
			t.owners[grant.ID] = slices.Index(p.Hosts(), host) + 1
		}
		return response, err
	}
}

// follow reports changes until the member stops.
func (t *truth) follow(p *zootest.Process, e *embed.Etcd) {
	client := v3client.New(e.Server)
	defer client.Close()
	ctx, cancel := context.WithCancel(p.Context())
	go func() {
		<-e.Server.StopNotify()
		cancel()
	}()
	for ctx.Err() == nil {
		for response := range client.Watch(ctx, "", clientv3.WithPrefix(), clientv3.WithRev(t.next())) {
			t.reportEvents(p, response.Events)
			if response.CompactRevision < t.next() {
				continue
			}
			// No member saw the compacted revisions in time.
			if all, err := client.Get(ctx, "", clientv3.WithPrefix(), clientv3.WithSerializable()); err == nil {
				t.reportState(p, all)
			}
		}
	}
}

func (t *truth) next() int64 {
	truthMu.Lock()
	defer truthMu.Unlock()
	return t.revision + 1
}

func (t *truth) reportEvents(p *zootest.Process, events []*clientv3.Event) {
	truthMu.Lock()
	defer truthMu.Unlock()
	reported := t.revision
	for _, e := range events {
		switch {
		case e.Kv.ModRevision <= reported:
			continue
		case e.Type == clientv3.EventTypeDelete:
			t.reportDelete(p, string(e.Kv.Key))
		default:
			t.reportPut(p, e.Kv)
		}
		t.revision = e.Kv.ModRevision
	}
}

func (t *truth) reportState(p *zootest.Process, all *clientv3.GetResponse) {
	truthMu.Lock()
	defer truthMu.Unlock()
	if all.Header.Revision <= t.revision {
		return
	}
	gone := maps.Clone(t.leases)
	for _, kv := range all.Kvs {
		if delete(gone, string(kv.Key)); kv.ModRevision > t.revision {
			t.reportPut(p, kv)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(gone)) {
		t.reportDelete(p, key)
	}
	t.revision = all.Header.Revision
}

func (t *truth) reportPut(p *zootest.Process, kv *mvccpb.KeyValue) {
	t.leases[string(kv.Key)] = kv.Lease
	p.ReportNode(string(kv.Key), kv.Value, kv.Lease, t.owners[kv.Lease])
}

func (t *truth) reportDelete(p *zootest.Process, key string) {
	p.ReportDeleted(key, t.leases[key], t.owners[t.leases[key]])
	delete(t.leases, key)
}

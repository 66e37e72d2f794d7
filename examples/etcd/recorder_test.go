package etcd

import (
	"context"
	"sync"
	"sync/atomic"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/zootest"
)

type (
	request  = guarantees.Request
	response = guarantees.Response
)

// Operations that are recorded for the report, and that no checker reads.
const (
	grant      = "grant"
	compact    = "compact"
	defragment = "defragment"
)

// recorder sends requests and records them in the history. One goroutine uses it at a time.
type recorder struct {
	p       *zootest.Process
	client  *clientv3.Client
	process int
}

// ids hands out numbers that are unique in a run.
type ids struct{ atomic.Int64 }

func newID(p *zootest.Process) int { return int(zootest.Shared[ids](p).Add(1)) }

// coverage is the set of revisions whose events are in the history. The workload compacts only those, and the probe
// watches the others. That tells the checker which writes without a response took effect, and keeps its search short.
type coverage struct {
	mu   sync.Mutex
	seen map[int64]bool
}

// firstChange is the revision of a cluster's first write.
const firstChange = 2

func (c *coverage) add(events []guarantees.Event) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.seen == nil {
		c.seen = map[int64]bool{}
	}
	for _, e := range events {
		c.seen[e.Revision] = true
	}
}

func (c *coverage) firstMissing() int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	revision := int64(firstChange)
	for c.seen[revision] {
		revision++
	}
	return revision
}

func covered(p *zootest.Process) *coverage { return zootest.Shared[coverage](p) }

func newRecorder(p *zootest.Process, client *clientv3.Client) *recorder {
	return &recorder{p, client, newID(p)}
}

// record treats every error as an unknown outcome: clientv3 may have retried a request that took effect.
func (r *recorder) record(name string, in request, call func() (response, error)) (response, error) {
	end := r.p.Invoke(history.Op{Name: name, Args: toJSON(in), Process: r.process})
	out, err := call()
	if err != nil {
		end(history.Unknown, "", err)
		r.process = newID(r.p)
		return response{}, err
	}
	end(history.OK, toJSON(out), nil)
	covered(r.p).add(out.Events)
	return out, nil
}

func toJSON[T request | response](v T) history.JSON {
	text, err := history.ToJSON(v)
	if err != nil {
		panic(err)
	}
	return text
}

// kv does an operation of the key-value API.
func (r *recorder) kv(ctx context.Context, name string, in request) (response, error) {
	return r.record(name, in, func() (response, error) {
		reply, err := r.client.Do(ctx, operation(name, in))
		if err != nil {
			return response{}, err
		}
		return decode(in, reply), nil
	})
}

func operation(name string, in request) clientv3.Op {
	put := clientv3.OpPut(in.Key, in.Value, clientv3.WithLease(clientv3.LeaseID(in.Lease)))
	switch name {
	case guarantees.Put:
		return put
	case guarantees.Get:
		return clientv3.OpGet(in.Key)
	case guarantees.Range:
		return clientv3.OpGet("", clientv3.WithPrefix())
	case guarantees.Delete:
		return clientv3.OpDelete(in.Key)
	case guarantees.Txn:
		unchanged := clientv3.Compare(clientv3.ModRevision(in.Key), "=", in.ModRevision)
		return clientv3.OpTxn([]clientv3.Cmp{unchanged}, []clientv3.Op{put, clientv3.OpDelete(in.Other)}, []clientv3.Op{clientv3.OpGet(in.Key)})
	}
	panic("not an operation of the key-value API: " + name)
}

func decode(in request, reply clientv3.OpResponse) (out response) {
	put := func() {
		out.Events = append(out.Events, guarantees.Event{Revision: out.Revision, Key: in.Key, Value: in.Value})
	}
	deleted := func(key string, count int64) {
		for range count {
			out.Events = append(out.Events, guarantees.Event{Revision: out.Revision, Key: key, Deleted: true})
		}
	}
	switch txn := reply.Txn(); {
	case reply.Get() != nil:
		out.Revision, out.KVs = reply.Get().Header.Revision, keyValues(reply.Get().Kvs)
	case reply.Put() != nil:
		out.Revision = reply.Put().Header.Revision
		put()
	case reply.Del() != nil:
		out.Revision = reply.Del().Header.Revision
		deleted(in.Key, reply.Del().Deleted)
	case txn.Succeeded:
		out.Revision, out.Succeeded = txn.Header.Revision, true
		put()
		deleted(in.Other, txn.Responses[1].GetResponseDeleteRange().Deleted)
	default:
		out.Revision, out.KVs = txn.Header.Revision, keyValues(txn.Responses[0].GetResponseRange().Kvs)
	}
	return out
}

func keyValues(kvs []*mvccpb.KeyValue) (out []guarantees.KeyValue) {
	for _, kv := range kvs {
		out = append(out, guarantees.KeyValue{
			Key: string(kv.Key), Value: string(kv.Value), Create: kv.CreateRevision, Mod: kv.ModRevision, Version: kv.Version, Lease: kv.Lease,
		})
	}
	return out
}

func (r *recorder) hash(ctx context.Context, endpoint string, revision int64) error {
	_, err := r.record(guarantees.Hash, request{Member: endpoint}, func() (response, error) {
		reply, err := r.client.HashKV(ctx, endpoint, revision)
		if err != nil {
			return response{}, err
		}
		return response{Revision: revision, Hash: reply.Hash, Compacted: reply.CompactRevision}, nil
	})
	return err
}

// watch records the responses of a watch of all keys, until it ends or has delivered the revision last.
// It returns the revision from which to resume.
func (r *recorder) watch(ctx context.Context, from, last int64) (next int64) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	in, next := request{WatchID: newID(r.p), From: from}, from
	for reply := range r.client.Watch(ctx, "", clientv3.WithPrefix(), clientv3.WithRev(from), clientv3.WithProgressNotify()) {
		if reply.Err() != nil {
			return max(next, reply.CompactRevision)
		}
		out := response{Revision: reply.Header.GetRevision()}
		for _, e := range reply.Events {
			out.Events = append(out.Events, guarantees.Event{
				Revision: e.Kv.ModRevision, Key: string(e.Kv.Key), Value: string(e.Kv.Value), Deleted: e.Type == clientv3.EventTypeDelete,
			})
			next = e.Kv.ModRevision + 1
		}
		r.p.Invoke(history.Op{Name: guarantees.Watch, Args: toJSON(in), Process: r.process})(history.OK, toJSON(out), nil)
		covered(r.p).add(out.Events)
		if next > last {
			break
		}
	}
	return next
}

package workload

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
)

// padding is appended to values, and is not recorded.
const padding = "."

func valueOf(kv *mvccpb.KeyValue) string {
	value, _, _ := strings.Cut(string(kv.Value[:min(len(kv.Value), 32)]), padding)
	return value
}

// kv does an operation of the key-value API.
func (c *client) kv(o operation) { c.send(o.Do, o.args) }

func (c *client) send(name string, a args) (response, error) {
	in := request{Key: a.Key, Other: a.Other, Revision: c.known.revision(a), Serializable: a.Serializable && !writes(name)}
	if name == guarantees.Put || name == guarantees.Txn {
		in.Value = fmt.Sprint("v", c.known.newID())
	}
	c.known.locked(func() {
		if name == guarantees.Txn {
			in.IfMod = c.known.mods[in.Key]
		}
		if a.Leased {
			in.Lease = c.known.lease
		}
	})
	return c.record(name, in, func(ctx context.Context) (response, error) {
		reply, err := c.to(a.Server).Do(ctx, toOp(name, in, a.Padding))
		if errors.Is(err, rpctypes.ErrLeaseNotFound) {
			c.known.forgetLease(in.Lease)
		}
		if err != nil {
			return response{}, err
		}
		return c.toResponse(in, reply), nil
	})
}

func writes(name string) bool { return name != guarantees.Get && name != guarantees.Range }

// keyOptions makes the empty key mean all keys.
func keyOptions(key string, options ...clientv3.OpOption) []clientv3.OpOption {
	if key == "" {
		return append(options, clientv3.WithPrefix())
	}
	return options
}

func toOp(name string, in request, padded int) clientv3.Op {
	put := func() clientv3.Op {
		return clientv3.OpPut(in.Key, in.Value+strings.Repeat(padding, padded), clientv3.WithLease(clientv3.LeaseID(in.Lease)))
	}
	remove := func(key string) clientv3.Op { return clientv3.OpDelete(key, keyOptions(key, clientv3.WithPrevKV())...) }
	get := func() clientv3.Op {
		options := keyOptions(in.Key, clientv3.WithRev(in.Revision))
		if in.Serializable {
			options = append(options, clientv3.WithSerializable())
		}
		return clientv3.OpGet(in.Key, options...)
	}
	switch name {
	case guarantees.Put:
		return put()
	case guarantees.Delete:
		return remove(in.Key)
	case guarantees.Txn:
		then := []clientv3.Op{put(), remove(in.Other)}
		if in.Revision != 0 {
			then = append(then, get())
		}
		return clientv3.OpTxn([]clientv3.Cmp{clientv3.Compare(clientv3.ModRevision(in.Key), "=", in.IfMod)}, then, []clientv3.Op{clientv3.OpGet(in.Key)})
	}
	return get()
}

func (c *client) toResponse(in request, reply clientv3.OpResponse) (out response) {
	header := func(revision int64, member uint64) { out.Revision, out.Server = revision, c.server(member) }
	put := func() {
		out.Events = append(out.Events, guarantees.Event{Revision: out.Revision, Key: in.Key, Value: in.Value})
	}
	deleted := func(kvs []*mvccpb.KeyValue) {
		for _, kv := range kvs {
			out.Events = append(out.Events, guarantees.Event{Revision: out.Revision, Key: string(kv.Key), Deleted: true})
		}
	}
	switch txn := reply.Txn(); {
	case reply.Get() != nil:
		header(reply.Get().Header.Revision, reply.Get().Header.MemberId)
		out.KVs = keyValues(reply.Get().Kvs)
	case reply.Put() != nil:
		header(reply.Put().Header.Revision, reply.Put().Header.MemberId)
		put()
	case reply.Del() != nil:
		header(reply.Del().Header.Revision, reply.Del().Header.MemberId)
		deleted(reply.Del().PrevKvs)
	default:
		header(txn.Header.Revision, txn.Header.MemberId)
		if out.Succeeded = txn.Succeeded; out.Succeeded {
			put()
			deleted(txn.Responses[1].GetResponseDeleteRange().PrevKvs)
		}
		out.KVs = keyValues(txn.Responses[len(txn.Responses)-1].GetResponseRange().GetKvs())
	}
	return out
}

func keyValues(kvs []*mvccpb.KeyValue) (out []guarantees.KeyValue) {
	for _, kv := range kvs {
		out = append(out, guarantees.KeyValue{
			Key: string(kv.Key), Value: valueOf(kv), Create: kv.CreateRevision, Mod: kv.ModRevision, Version: kv.Version, Lease: kv.Lease,
		})
	}
	return out
}

func (c *client) grant(o operation) {
	c.record(o.Do, request{TTL: o.TTL}, func(ctx context.Context) (response, error) {
		reply, err := c.to(o.Server).Grant(ctx, o.TTL)
		if err != nil {
			return response{}, err
		}
		return response{Lease: int64(reply.ID)}, nil
	})
}

// revoke revokes the latest lease, if there is one. Earlier ones expire.
func (c *client) revoke(o operation) {
	var lease int64
	c.known.locked(func() { lease, c.known.lease = c.known.lease, 0 })
	if lease == 0 {
		return
	}
	c.record(o.Do, request{Lease: lease}, func(ctx context.Context) (response, error) {
		reply, err := c.to(o.Server).Revoke(ctx, clientv3.LeaseID(lease))
		if err != nil {
			return response{}, err
		}
		return response{Revision: reply.Header.Revision, Server: c.server(reply.Header.MemberId)}, nil
	})
}

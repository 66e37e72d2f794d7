package workload

import (
	"context"
	"math"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
)

func (c *client) watchFor(o operation) {
	ctx, cancel := context.WithTimeout(c.p.Context(), time.Duration(o.For))
	defer cancel()
	c.watch(ctx, o.Server, request{Key: o.Key, Revision: c.known.revision(o.args)}, math.MaxInt64)
}

// watch records the responses of a watch until it has delivered the revision last, and reports whether it has.
func (c *client) watch(ctx context.Context, server int, in request, last int64) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	in.WatchID, in.Opened = c.known.newID(), clock.Span(c.p.Elapsed())
	options := keyOptions(in.Key, clientv3.WithRev(in.Revision), clientv3.WithProgressNotify(), clientv3.WithCreatedNotify())
	for reply := range c.to(server).Watch(ctx, in.Key, options...) {
		switch {
		case reply.Err() != nil && reply.CompactRevision == 0:
			return false
		case reply.Created && in.Revision == 0:
			in.Revision, in.Current = reply.Header.Revision+1, true
		case !reply.Created:
			out := response{Revision: reply.Header.GetRevision(), Server: c.server(reply.Header.GetMemberId()), Compacted: reply.CompactRevision}
			for _, e := range reply.Events {
				out.Events = append(out.Events, toEvent((*mvccpb.Event)(e)))
			}
			if c.recordWatch(in, out); len(out.Events) > 0 && out.Events[len(out.Events)-1].Revision >= last {
				return true
			}
		}
	}
	return false
}

func toEvent(e *mvccpb.Event) guarantees.Event {
	return guarantees.Event{Revision: e.Kv.ModRevision, Key: string(e.Kv.Key), Value: valueOf(e.Kv), Deleted: e.Type == clientv3.EventTypeDelete}
}

func (c *client) recordWatch(in request, out response) {
	c.record(guarantees.Watch, in, func(context.Context) (response, error) { return out, nil })
}

func (c *client) requestProgress(o operation) {
	c.record(o.Do, request{}, func(ctx context.Context) (response, error) {
		// The context also limits the stream, if the client has none yet.
		return response{}, c.to(o.Server).RequestProgress(ctx)
	})
}

// watchSlowly opens watches of all keys on one stream. It reads nothing for half of its time, and then with pauses.
// It uses gRPC directly, because clientv3 buffers without limit, so that the member would not notice.
func (c *client) watchSlowly(o operation) {
	const pause = 5 * time.Millisecond
	ctx, cancel := context.WithTimeout(c.p.Context(), time.Duration(o.For))
	defer cancel()
	stream, err := pb.NewWatchClient(c.to(o.Server).ActiveConnection()).Watch(ctx, grpc.WaitForReady(true))
	from, all := c.known.revision(args{Base: latest}), []byte{0}
	for i := 0; i < o.Copies && err == nil; i++ {
		create := &pb.WatchCreateRequest{Key: all, RangeEnd: all, StartRevision: from, WatchId: int64(c.known.newID())}
		err = stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}})
	}
	for time.Sleep(time.Duration(o.For) / 2); err == nil; time.Sleep(pause) {
		var reply *pb.WatchResponse
		if reply, err = stream.Recv(); err != nil || reply.Created {
			continue
		}
		out := response{Revision: reply.Header.Revision, Server: c.server(reply.Header.MemberId), Compacted: reply.CompactRevision}
		for _, e := range reply.Events {
			out.Events = append(out.Events, toEvent(e))
		}
		c.recordWatch(request{WatchID: int(reply.WatchId), Revision: from}, out)
	}
}

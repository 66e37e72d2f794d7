package etcd

import (
	"context"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"

	"github.com/zoobreak/zoobreak/zootest"
)

// leases passes the grant and the renewals of a client's latest lease to Process.Lease. The lock checkers then
// distinguish a holder whose lease ran out from one that lost its lock for no reason.
type leases struct {
	p *zootest.Process

	mu  sync.Mutex
	id  int64
	ttl time.Duration
}

func reportLeases(p *zootest.Process) []grpc.DialOption {
	l := &leases{p: p}
	return []grpc.DialOption{grpc.WithChainUnaryInterceptor(l.unary), grpc.WithChainStreamInterceptor(l.stream)}
}

func (l *leases) unary(ctx context.Context, method string, request, reply any, conn *grpc.ClientConn, invoke grpc.UnaryInvoker, options ...grpc.CallOption) error {
	grant, ok := request.(*pb.LeaseGrantRequest)
	if !ok {
		return invoke(ctx, method, request, reply, conn, options...)
	}
	ttl := time.Duration(grant.TTL) * time.Second
	granted := l.p.Lease(ttl)
	if err := invoke(ctx, method, request, reply, conn, options...); err != nil {
		return err
	}
	granted()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.id, l.ttl = reply.(*pb.LeaseGrantResponse).ID, ttl
	return nil
}

func (l *leases) stream(ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string, open grpc.Streamer, options ...grpc.CallOption) (grpc.ClientStream, error) {
	s, err := open(ctx, desc, conn, method, options...)
	if err != nil || desc.StreamName != "LeaseKeepAlive" {
		return s, err
	}
	return &renewals{ClientStream: s, leases: l}, nil
}

// renewals is a stream of keep-alives. etcd answers them in order.
type renewals struct {
	grpc.ClientStream
	*leases
	pending []func() // for each request without a response, what reports its success
}

func (r *renewals) SendMsg(m any) error {
	r.mu.Lock()
	granted := func() {}
	if m.(*pb.LeaseKeepAliveRequest).ID == r.id {
		granted = r.p.Lease(r.ttl)
	}
	r.pending = append(r.pending, granted)
	r.mu.Unlock()
	return r.ClientStream.SendMsg(m)
}

func (r *renewals) RecvMsg(m any) error {
	if err := r.ClientStream.RecvMsg(m); err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if m.(*pb.LeaseKeepAliveResponse).TTL > 0 {
		r.pending[0]()
	}
	r.pending = r.pending[1:]
	return nil
}

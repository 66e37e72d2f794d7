package grpcseam

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/health"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/keepalive"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/zootest"
)

var current = zootest.Promise{ID: "WATCH-current", Class: outcome.Misuse, Quote: "Who watches a server that can be reached hears of it within 15 seconds."}

// serve changes its health twice a second.
func serve(p *zootest.Process) {
	listener, err := p.Listen("tcp", ":80")
	if err != nil {
		panic(err)
	}
	server, state := grpc.NewServer(), health.NewServer()
	healthpb.RegisterHealthServer(server, state)
	go server.Serve(listener)
	defer server.Stop()
	for p.Running() {
		for _, change := range []func(){state.Shutdown, state.Resume} {
			change()
			time.Sleep(500 * time.Millisecond)
		}
	}
}

// watch follows that, on one stream after the other, and says in the end how old its news are.
func watch(p *zootest.Process, options []grpc.DialOption) {
	dial := func(ctx context.Context, address string) (net.Conn, error) { return p.DialContext(ctx, "tcp", address) }
	conn, err := grpc.NewClient("passthrough:///client1:80", append(options, grpc.WithContextDialer(dial), grpc.WithTransportCredentials(insecure.NewCredentials()))...)
	if err != nil {
		panic(err)
	}
	defer conn.Close()
	var heard time.Time
	for ; p.Running(); time.Sleep(100 * time.Millisecond) {
		p.Logger().Info("the stream has ended", "why", follow(p.Context(), conn, &heard))
	}
	switch age := time.Since(heard); {
	case heard.IsZero(): // there was no server: the run says nothing
	case age > 15*time.Second:
		current.Looked(p, fmt.Sprintf("it has heard nothing for %v", age.Round(time.Second)))
	default:
		current.Looked(p, "")
	}
}

func follow(ctx context.Context, conn *grpc.ClientConn, heard *time.Time) error {
	stream, err := healthpb.NewHealthClient(conn).Watch(ctx, &healthpb.HealthCheckRequest{})
	for err == nil {
		if _, err = stream.Recv(); err == nil {
			*heard = time.Now()
		}
	}
	return err
}

// pair is the world. It has a ZooKeeper, too, which nobody uses.
func pair(options ...grpc.DialOption) *scenarios.Scenario {
	return scenarios.Guests("", 1, 2, 4*time.Second, 25*time.Second, func(p *zootest.Process, _ []workloads.Op) {
		if p.Host() == p.Hosts()[0] {
			serve(p)
		} else {
			watch(p, options)
		}
	}).WithoutFaults()
}

// forgotten is what a firewall does that drops a connection from its table.
func forgotten(r *rand.Rand) []fault.Clause {
	return []fault.Clause{{Kind: fault.HalfOpen, Who: fault.Client(2), At: clock.Span(time.Duration(1000+r.IntN(4000)) * time.Millisecond)}}
}

func TestAStreamWithKeepalive(t *testing.T) {
	pings := grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second, Timeout: 2 * time.Second})
	zootest.HuntScenario(t, pair(pings), zootest.Judge(current.Checker()), zootest.Faults(forgotten))
}

func TestAStreamWithoutKeepalive(t *testing.T) {
	zootest.HuntScenario(t, pair(), zootest.Judge(current.Checker()), zootest.Faults(forgotten), zootest.Expect("WATCH-current: seen by a program"))
}

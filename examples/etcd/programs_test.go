package etcd_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/examples/etcd"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// TestPrograms has a common mistake of clientv3 programs for each check that needs no assertion, and the fixed programs.
func TestPrograms(t *testing.T) {
	for _, c := range []struct {
		name    string
		program etcd.Program
		finding string
	}{
		{"watch", repeat(watchConfig), ""},
		{"watch-once", once(watchConfig), "view-converges"},
		{"register", repeat(register), ""},
		{"register-once", once(register), "registered-once"},
		{"lead", repeat(lead(func(_ *zootest.Process, session context.Context) { <-session.Done() })), ""},
		{"lead-forever", repeat(lead(func(p *zootest.Process, _ context.Context) { <-p.Context().Done() })), "leader-notified"},
		{"unclosed-clients", repeat(leakClient), "connection-leak"},
		{"unread-results", repeat(leakGoroutine), "goroutine-leak"},
		{"closed-channel", spinOnClosedWatch, "busy-loop"},
	} {
		t.Run(c.name, func(t *testing.T) {
			needTierB(t)
			cluster := etcd.Cluster(c.program)
			cluster.Duration = 8 * time.Second
			cluster.Clients = append(cluster.Clients, zootest.Role{Name: "writer", Count: 1, Run: writeAndCompact})
			switch c.finding {
			case "":
				zootest.HuntCluster(t, cluster, zootest.Faults(outage), zootest.Seeds(3))
			case "connection-leak": // the outage would close the leaked connections
				zootest.HuntScenario(t, cluster.Scenario().WithoutFaults(), zootest.Seeds(1), zootest.Expect(c.finding))
			default:
				zootest.HuntScenario(t, cluster.Scenario().WithoutFaults(), zootest.Faults(outage), zootest.Seeds(1), zootest.Expect(c.finding))
			}
		})
	}
}

// outage disconnects both programs for longer than a lease lasts.
func outage(*rand.Rand) (faults []fault.Clause) {
	for client := 1; client <= 2; client++ {
		faults = append(faults,
			fault.Clause{Kind: fault.Cut, Who: fault.Client(client), At: clock.Span(3 * time.Second), For: clock.Span(4 * time.Second)},
			fault.Clause{Kind: fault.Reset, Who: fault.Client(client), At: clock.Span(3100 * time.Millisecond)})
	}
	return faults
}

// writeAndCompact changes /config for the first seconds, so that the watchers can catch up in the end.
func writeAndCompact(p *zootest.Process) {
	client := etcd.Connect(p, etcd.Endpoints(p)...)
	defer client.Close()
	for i := 0; i < 16 && p.Running(); i++ {
		time.Sleep(400 * time.Millisecond)
		if reply, err := client.Put(p.Context(), "/config", fmt.Sprint(i)); err == nil {
			client.Compact(p.Context(), reply.Header.Revision)
		}
	}
}

func repeat(program etcd.Program) etcd.Program {
	return func(p *zootest.Process, client *clientv3.Client) {
		for ; p.Running(); time.Sleep(300 * time.Millisecond) {
			program(p, client)
		}
	}
}

func once(program etcd.Program) etcd.Program {
	return func(p *zootest.Process, client *clientv3.Client) {
		program(p, client)
		<-p.Context().Done()
	}
}

// watchConfig returns when its watch ends, as it does if its next revision has been compacted.
func watchConfig(p *zootest.Process, client *clientv3.Client) {
	first, err := client.Get(p.Context(), "/config")
	if err != nil {
		return
	}
	if len(first.Kvs) == 0 {
		p.ViewMissing("/config")
	} else {
		p.View("/config", first.Kvs[0].Value)
	}
	for reply := range client.Watch(p.Context(), "/config", clientv3.WithRev(first.Header.Revision+1)) {
		for _, e := range reply.Events {
			p.View("/config", e.Kv.Value)
		}
	}
}

// register returns when its lease has expired.
func register(p *zootest.Process, client *clientv3.Client) {
	p.Registered("/services")
	withSession(p, client, func(ctx context.Context, session *concurrency.Session) error {
		_, err := client.Put(ctx, fmt.Sprintf("/services/%x", session.Lease()), p.Host(), clientv3.WithLease(session.Lease()))
		if err == nil {
			<-ctx.Done()
		}
		return err
	})
}

// lead campaigns, and then leads until serve returns.
func lead(serve func(p *zootest.Process, session context.Context)) etcd.Program {
	return func(p *zootest.Process, client *clientv3.Client) {
		withSession(p, client, func(ctx context.Context, session *concurrency.Session) error {
			err := concurrency.NewElection(session, "/leader").Campaign(ctx, p.Host())
			if err == nil {
				p.Leading("/leader")
				serve(p, ctx)
				p.NotLeading("/leader")
			}
			return err
		})
	}
}

func leakClient(p *zootest.Process, _ *clientv3.Client) {
	etcd.Connect(p, etcd.Endpoints(p)[0]).Get(p.Context(), "/config")
}

// leakGoroutine gives up on a read, whose goroutine then cannot deliver its result.
func leakGoroutine(p *zootest.Process, client *clientv3.Client) {
	result := make(chan error)
	go func() {
		_, err := client.Get(p.Context(), "/config")
		result <- err
	}()
	select {
	case <-result:
	case <-time.After(200 * time.Millisecond):
	}
}

// spinOnClosedWatch does not notice that a compaction has closed its channel.
func spinOnClosedWatch(p *zootest.Process, client *clientv3.Client) {
	replies := client.Watch(p.Context(), "/config")
	for p.Running() {
		p.Printf("%d changes", len((<-replies).Events))
	}
}

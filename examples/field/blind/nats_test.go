//go:build zoobreak_exact

package blind

import (
	"fmt"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

var delivers = zootest.Promise{ID: "delivers", Quote: "What is written after an outage reaches a reader that began before it.", Class: outcome.Bug}

func huntJetStream(t *testing.T, client func(*zootest.Process, nats.JetStreamContext), options ...zootest.Option) {
	zootest.HuntCluster(t, zootest.Cluster{
		Servers: []zootest.Role{{Name: "nats", Count: 1, Disk: true, SyncCommitsName: true,
			Command: &zootest.Command{Args: []string{"/usr/sbin/nats-server", "-js", "-sd", "/simdisk"}}}},
		Clients: []zootest.Role{{Name: "client", Count: 1, Run: func(p *zootest.Process) {
			conn, err := nats.Connect("nats1", nats.MaxReconnects(-1), nats.PingInterval(5*time.Second),
				nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) { p.Printf("error: %v", err) }))
			if err != nil {
				return
			}
			defer conn.Close()
			js, _ := conn.JetStream()
			client(p, js)
		}}},
		Settle: 2 * time.Minute,
	}, append(options, zootest.Judge(delivers.Checker()), zootest.Expect("delivers"))...)
}

// JetStream does not sync each write, so the bucket itself need not survive a power loss.
func TestNatsWatch(t *testing.T) { huntJetStream(t, watchBucket, zootest.Without(fault.PowerLoss)) }

func watchBucket(p *zootest.Process, js nats.JetStreamContext) {
	bucket, err := js.CreateKeyValue(&nats.KeyValueConfig{Bucket: "config"})
	if err != nil {
		return
	}
	watcher, err := bucket.WatchAll()
	if err != nil {
		return
	}
	defer watcher.Stop()
	var sawLast atomic.Bool
	go func() {
		for entry := range watcher.Updates() {
			if entry != nil && string(entry.Value()) == "last" {
				sawLast.Store(true)
			}
		}
	}()
	for n := 0; p.Running(); n++ {
		bucket.PutString("key", strconv.Itoa(n))
		time.Sleep(200 * time.Millisecond)
	}
	for start := time.Now(); time.Since(start) < time.Minute; time.Sleep(time.Second) {
		if _, err = bucket.PutString("key", "last"); sawLast.Load() {
			delivers.Looked(p, "")
			return
		}
	}
	delivers.Looked(p, fmt.Sprintf("the watcher saw no update in the minute after the faults; the last put returned %v", err))
}

func TestNatsServer(t *testing.T) { huntJetStream(t, consumeStream) }

// consumeStream creates the stream and its consumer in each round, because a power loss may have removed them.
func consumeStream(p *zootest.Process, js nats.JetStreamContext) {
	var sub *nats.Subscription
	var lastRound time.Time // when the faults were over
	for ; lastRound.IsZero() || time.Since(lastRound) < time.Minute; time.Sleep(200 * time.Millisecond) {
		if !p.Running() && lastRound.IsZero() {
			lastRound = time.Now()
		}
		js.AddStream(&nats.StreamConfig{Name: "jobs"})
		js.AddConsumer("jobs", &nats.ConsumerConfig{Durable: "worker", AckPolicy: nats.AckExplicitPolicy})
		if sub == nil {
			sub, _ = js.PullSubscribe("", "worker", nats.Bind("jobs", "worker"))
			continue
		}
		ack, err := js.Publish("jobs", []byte("job"))
		switch {
		case err == nil && lastRound.IsZero():
			consume(sub, ack.Sequence, time.Second)
		case err == nil && consume(sub, ack.Sequence, time.Minute):
			delivers.Looked(p, "")
			return
		case err == nil:
			delivers.Looked(p, fmt.Sprintf("message %d was acknowledged after the faults, and the consumer did not get it in a minute", ack.Sequence))
			return
		default:
			p.Printf("publish: %v", err)
		}
	}
}

// consume acknowledges messages until it gets the one with a sequence number, and reports whether it did.
func consume(sub *nats.Subscription, sequence uint64, within time.Duration) bool {
	for start := time.Now(); time.Since(start) < within; time.Sleep(10 * time.Millisecond) {
		messages, _ := sub.Fetch(1, nats.MaxWait(time.Second))
		for _, m := range messages {
			m.Ack()
			if about, err := m.Metadata(); err == nil && about.Sequence.Stream == sequence {
				return true
			}
		}
	}
	return false
}

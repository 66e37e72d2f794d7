//go:build zoobreak_exact

package redsync

import (
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"
	redsyncredis "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"

	"github.com/zoobreak/zoobreak/zootest"
)

const (
	expiry          = 2 * time.Second
	criticalSection = 500 * time.Millisecond
)

// A holder that is paused for longer than the expiry wakes up and overwrites the next holder's update.
func TestAPausedHolderLosesAnUpdate(t *testing.T) {
	hunt(t, expiry, unfenced, zootest.Expect("ME-effect: update lost after lease expiry"))
}

// A Redis that restarts at once has forgotten its keys, and grants a lock that has not expired.
func TestRestartsWithoutADelay(t *testing.T) {
	hunt(t, 0, fenced, acceptExpiry, zootest.Expect("ME-belief: overlap with a live lease"))
}

func TestFencingAndDelayedRestarts(t *testing.T) {
	hunt(t, expiry, fenced, acceptExpiry, zootest.Seeds(50))
}

var acceptExpiry = zootest.Accept("ME-belief: overlap after lease expiry", "a paused holder cannot notice in time; the counter checks tokens")

func hunt(t *testing.T, restartDelay time.Duration, work func(*zootest.Process), options ...zootest.Option) {
	zootest.HuntCluster(t, zootest.Cluster{
		Servers: []zootest.Role{{Name: "redis", Count: 3, Run: func(p *zootest.Process) { serveRedis(p, restartDelay) }}},
		Clients: []zootest.Role{{Name: "worker", Count: 2, Run: func(p *zootest.Process) { underLock(p, work) }}},
		Timeout: expiry, Settle: 5 * time.Second, ClientPauses: true,
	}, options...)
}

func underLock(p *zootest.Process, work func(*zootest.Process)) {
	var pools []redsyncredis.Pool
	for _, host := range p.HostsOf("redis") {
		client := redis.NewClient(&redis.Options{Addr: host + ":6379", ContextTimeoutEnabled: true})
		defer client.Close()
		pools = append(pools, goredis.NewPool(client))
	}
	mutex := redsync.New(pools...).NewMutex("lock", redsync.WithExpiry(expiry))
	for ; p.Running(); time.Sleep(100 * time.Millisecond) {
		granted := p.Lease(expiry)
		if mutex.TryLockContext(p.Context()) != nil {
			continue
		}
		granted()
		p.Acquired(0)
		work(p)
		p.Released()
		if _, err := mutex.UnlockContext(p.Context()); err != nil {
			p.Printf("unlock: %v", err)
		}
	}
}

func unfenced(p *zootest.Process) {
	counter := p.Counter("counter")
	n := counter.Read()
	time.Sleep(criticalSection)
	counter.Write(n + 1)
}

// fenced takes its token from a sequence in the database, because Redlock has no number that grows with each grant.
func fenced(p *zootest.Process) {
	type sequence int64
	var token int64
	if p.Query("sequence", func() error {
		s := zootest.Shared[sequence](p)
		*s++
		token = int64(*s)
		return nil
	}) != nil {
		return
	}
	counter := p.FencedCounter("counter", token)
	n, err := counter.Read()
	if err == nil {
		time.Sleep(criticalSection)
		err = counter.Write(n + 1)
	}
	if err != nil {
		p.Printf("counter: %v", err)
	}
}

package coord

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/zootest"
)

const workTime = 100 * time.Millisecond

func TestElection(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		c.Campaign(p.Context(), "/election", func(term context.Context) {
			p.Leading("/election")
			<-term.Done()
			p.NotLeading("/election")
		})
		<-p.Context().Done()
	})
}

func TestGroup(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		p.Registered("/group")
		p.ViewChildren("/group", nil)
		var tasks sync.WaitGroup
		tasks.Go(func() { c.Join(p.Context(), "/group") })
		c.Members(p.Context(), "/group", func(names []string) { p.ViewChildren("/group", names) })
		<-p.Context().Done()
		tasks.Wait()
	})
}

func TestWatcher(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		p.ViewMissing("/config")
		c.Watch(p.Context(), "/config", func(data []byte) { p.View("/config", data) })
		<-p.Context().Done()
	}, zootest.Writes("/config"))
}

func TestLock(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		for turn := 1; p.Running(); turn++ {
			grant, err := c.Lock(p.Context(), "/lock", timeoutOf(turn))
			if err != nil {
				continue
			}
			p.Acquired(grant.Token)
			increment(p, c, grant)
			p.Released()
			grant.Unlock(p.Context())
		}
	}, zootest.Accept("ME-belief [limitation]", "the database checks tokens"))
}

// timeoutOf makes every third attempt impatient, so that giving up is tested too.
func timeoutOf(turn int) time.Duration {
	if turn%3 == 0 {
		return workTime / 2
	}
	return 0
}

func increment(p *zootest.Process, c *Client, grant *Grant) {
	if c.mistake == lockLacksFencing {
		db := p.Counter("db")
		if n := db.Read(); work(grant) {
			db.Write(n + 1)
		}
		return
	}
	db := p.FencedCounter("db", grant.Token)
	if n, err := db.Read(); err == nil && work(grant) {
		db.Write(n + 1)
	}
}

// work reports whether it finished before the lock was in doubt.
func work(grant *Grant) bool {
	select {
	case <-time.After(workTime):
		return true
	case <-grant.Lost:
		return false
	}
}

func TestReadWriteLock(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		for turn := p.Index(); p.Running(); turn++ {
			lock, acquired := c.RLock, p.AcquiredShared
			if turn%3 == 0 {
				lock, acquired = c.Lock, p.AcquiredAs
			}
			grant, err := lock(p.Context(), "/rwlock", 0)
			if err != nil {
				return
			}
			acquired("/rwlock", 0, 0)
			work(grant)
			p.ReleasedAs("/rwlock")
			grant.Unlock(p.Context())
		}
	}, zootest.Accept("ME-belief [limitation]", "no client can foresee that an operator ends its session"))
}

func TestBarrier(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		for round := range 10 {
			time.Sleep(time.Duration((p.Index()+round)%3) * 400 * time.Millisecond)
			p.Arrived("step", 3)
			if c.Barrier(p.Context(), "/barrier", round, 3) != nil {
				return
			}
			p.Passed("step")
		}
	})
}

func TestQueue(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		p.AtMostOnce("jobs")
		q, err := c.Queue(p.Context(), "/jobs")
		if err != nil {
			return
		}
		var tasks sync.WaitGroup
		tasks.Go(func() { consume(p, q) })
		for i := 0; i < 20 && p.Running(); i++ {
			item := fmt.Sprint(p.Index(), "-", p.Life(), "-", i)
			p.Enqueuing("jobs", item)
			if q.Put(p.Context(), item) == nil {
				p.Enqueued("jobs", item)
			}
			time.Sleep(400 * time.Millisecond)
		}
		tasks.Wait()
	})
}

func consume(p *zootest.Process, q *Queue) {
	for {
		item, err := q.Take(p.Context())
		if err != nil {
			return
		}
		time.Sleep(400 * time.Millisecond)
		p.Processed("jobs", item)
	}
}

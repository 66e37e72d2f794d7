package coord

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/zootest"
)

// The rivals in these tests never stop, so their next turn wakes a client that has missed a change.

// turns yields the numbers from 0, each after a pause, until the process must stop.
func turns(p *zootest.Process) iter.Seq[int] {
	random := rand.New(rand.NewPCG(p.Seed().Uint64(), 0))
	return func(yield func(int) bool) {
		for turn := 0; ; turn++ {
			time.Sleep(time.Duration(50+random.IntN(350)) * time.Millisecond)
			if !p.Running() || !yield(turn) {
				return
			}
		}
	}
}

func prepare(p *zootest.Process, c *Client, node string) {
	retry(p.Context(), func() error { return c.ensure(node, 0) })
}

var unfenced = zootest.Accept("ME-belief [limitation]", "the holder does not watch its session")

func TestHerdLock(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		for range turns(p) {
			unlock, err := c.HerdLock(p.Context(), "/herd")
			if err != nil {
				return
			}
			p.AcquiredAs("/herd", 0, 0)
			time.Sleep(workTime)
			p.ReleasedAs("/herd")
			unlock()
		}
	}, unfenced)
}

func TestBusyLock(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		for turn := range turns(p) {
			lock, acquired := c.Lock, p.AcquiredAs
			if (turn+p.Index())%2 == 0 {
				lock, acquired = c.RLock, p.AcquiredShared
			}
			grant, err := lock(p.Context(), "/busy", 0)
			if err != nil {
				return
			}
			acquired("/busy", 0, 0)
			work(grant)
			p.ReleasedAs("/busy")
			grant.Unlock(p.Context())
		}
	}, unfenced)
}

func TestPublisher(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		prepare(p, c, "/release")
		if p.Index() > 1 {
			c.Watch(p.Context(), "/release", func(data []byte) { p.View("/release", data) })
			return
		}
		for range turns(p) {
			c.Increment(p.Context(), "/release")
		}
	})
}

func TestInbox(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		prepare(p, c, "/inbox")
		if p.Index() == 1 {
			c.Drain(p.Context(), "/inbox", func(item string) { p.Processed("mail", item) })
			return
		}
		for turn := range turns(p) {
			item := fmt.Sprint(p.Index(), "-", p.Life(), "-", turn) // a restarted program counts its turns anew
			p.Enqueuing("mail", item)
			if c.ensure("/inbox/"+item, 0) == nil {
				p.Enqueued("mail", item)
			}
		}
	})
}

func TestReadyBarrier(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		for round := range turns(p) {
			p.Arrived("step", 3)
			if c.ReadyBarrier(p.Context(), "/barrier", round, 3) != nil {
				return
			}
			p.Passed("step")
		}
	})
}

// orderBook is a database in which each order has a number from the counter.
type orderBook struct {
	numbers []int
	highest int
}

func TestCounter(t *testing.T) {
	hunt(t, func(p *zootest.Process, c *Client) {
		prepare(p, c, "/orders")
		book := zootest.Shared[orderBook](p)
		for range turns(p) {
			var highest int
			p.Query("highest", func() error { highest = book.highest; return nil })
			if count, err := c.Count("/orders"); err == nil {
				assert.GreaterOrEqual(t, count, highest)
			}
			number, err := c.Increment(p.Context(), "/orders")
			if err != nil {
				return
			}
			p.Effect("insert", func() error {
				assert.NotContains(t, book.numbers, number)
				book.numbers, book.highest = append(book.numbers, number), max(book.highest, number)
				return nil
			})
		}
	})
}
